using System.Buffers.Binary;
using Blockchain.Core.Bytes;

namespace Blockchain.Infrastructure.Links;

/// <summary>Writes or checks the headers of the WebSocket messages in one direction of a link (FORMAT.md, "Checksums").
/// Each checksum continues the previous one, so a missing message is detected too.</summary>
internal sealed class MessageChecksum
{
    /// <summary>The size of a header: a marker, the length of the frames that follow, and their checksum.</summary>
    public const int HeaderBytes = 12;

    // It gives the header the shape of a frame, and shows whether the WebSocket's own framing is still aligned.
    private const int Marker = HeaderBytes - LinkLimits.PrefixBytes;

    private uint _crc;

    /// <summary>Reads the length of a whole message from its header.</summary>
    /// <exception cref="LinkFaultException">The header is damaged.</exception>
    public static int ReadLength(ReadOnlySpan<byte> header)
    {
        int length = BinaryPrimitives.ReadInt32BigEndian(header[4..]);
        if (BinaryPrimitives.ReadInt32BigEndian(header) != Marker
            || length is <= 0 or > LinkLimits.MessageBytes - HeaderBytes)
        {
            throw LinkFaultException.Damaged("its header is invalid");
        }

        return HeaderBytes + length;
    }

    /// <summary>Fills in the header at the start of the next message.</summary>
    public void WriteHeader(Span<byte> message)
    {
        _crc = Crc32C.Of(message[HeaderBytes..], _crc);
        BinaryPrimitives.WriteInt32BigEndian(message, Marker);
        BinaryPrimitives.WriteInt32BigEndian(message[4..], message.Length - HeaderBytes);
        BinaryPrimitives.WriteUInt32BigEndian(message[8..], _crc);
    }

    /// <summary>Checks the next message against its header.</summary>
    /// <exception cref="LinkFaultException">The message is damaged.</exception>
    public void Verify(ReadOnlySpan<byte> message)
    {
        _crc = Crc32C.Of(message[HeaderBytes..], _crc);
        if (BinaryPrimitives.ReadUInt32BigEndian(message[8..]) != _crc)
        {
            throw LinkFaultException.Damaged("its checksum does not match");
        }
    }
}
