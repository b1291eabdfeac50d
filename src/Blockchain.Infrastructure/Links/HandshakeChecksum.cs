using System.Buffers.Binary;
using Blockchain.Core.Bytes;

namespace Blockchain.Infrastructure.Links;

/// <summary>Protects the handshake's own messages (FORMAT.md, "Checksums"). The first one's checksum is part
/// of the caller's nonce, which both sides sign.</summary>
internal static class HandshakeChecksum
{
    private const int Bytes = sizeof(uint);

    private static ReadOnlySpan<byte> Offer => "crc32c/1"u8;

    /// <summary>Replaces the end of a hello, which is the end of its nonce, with the offer and a checksum.</summary>
    public static void WriteOffer(Span<byte> hello)
    {
        int start = hello.Length - Offer.Length - Bytes;
        Offer.CopyTo(hello[start..]);
        BinaryPrimitives.WriteUInt32BigEndian(hello[^Bytes..], Crc32C.Of(hello[..start]));
    }

    /// <summary>Whether a hello offers checksums. One damaged byte cannot hide both signs of an offer.</summary>
    /// <exception cref="LinkFaultException">It has only one of them.</exception>
    public static bool ReadOffer(ReadOnlySpan<byte> hello)
    {
        int start = hello.Length - Offer.Length - Bytes;
        if (start < 0)
        {
            return false;
        }

        bool isOffered = hello[start..].StartsWith(Offer);
        if (isOffered != (BinaryPrimitives.ReadUInt32BigEndian(hello[^Bytes..]) == Crc32C.Of(hello[..start])))
        {
            throw Mismatch();
        }

        return isOffered;
    }

    /// <summary>Appends the checksum to a later message of the handshake.</summary>
    public static byte[] Append(ReadOnlySpan<byte> message)
    {
        byte[] whole = new byte[message.Length + Bytes];
        message.CopyTo(whole);
        BinaryPrimitives.WriteUInt32BigEndian(whole.AsSpan(message.Length), Crc32C.Of(message));
        return whole;
    }

    /// <summary>Checks such a message, and returns it without its checksum.</summary>
    /// <exception cref="LinkFaultException">It is damaged.</exception>
    public static byte[] Remove(ReadOnlySpan<byte> message)
    {
        if (message.Length < Bytes
            || BinaryPrimitives.ReadUInt32BigEndian(message[^Bytes..]) != Crc32C.Of(message[..^Bytes]))
        {
            throw Mismatch();
        }

        return message[..^Bytes].ToArray();
    }

    private static LinkFaultException Mismatch() =>
        LinkFaultException.Damaged("a checksum in the handshake does not match");
}
