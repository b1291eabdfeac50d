using System.Buffers.Binary;
using System.Text;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Client.Files;

/// <summary>The bytes of chain.log (FORMAT.md, "Files of a client"): a header, then one record per settled
/// block.</summary>
public static class ChainFormat
{
    /// <summary>Bytes of the header: magic 8, version 4, ledger 32, checksum 4.</summary>
    public const int HeaderBytes = 8 + 4 + Hash.Size + 4;

    /// <summary>Bytes before a block: its length and the length's checksum.</summary>
    public const int PrefixBytes = 4 + 4;

    /// <summary>The longest block that a record may hold. The longest there is, a view of 256 members, has 1,125
    /// bytes.</summary>
    public const int MaxBlockBytes = 4_096;

    private const int Version = 2;
    private static readonly byte[] Magic = Encoding.ASCII.GetBytes("bankchn\n");

    /// <summary>The header of the file of one ledger.</summary>
    public static byte[] Header(Hash ledger)
    {
        CanonicalWriter writer = new();
        writer.Raw(Magic);
        writer.U32(Version);
        writer.Hash(ledger);
        AppendChecksum(writer);
        return writer.ToArray();
    }

    /// <summary>Reads a header.</summary>
    /// <returns>What is wrong with it, in words; null for nothing.</returns>
    public static string? TryReadHeader(ReadOnlySpan<byte> header, out Hash ledger)
    {
        ledger = default;
        if (!header[..Magic.Length].SequenceEqual(Magic))
        {
            return "it does not have a chain file header";
        }

        int version = BinaryPrimitives.ReadInt32BigEndian(header[Magic.Length..]);
        if (!ChecksumHolds(header))
        {
            return "its header is damaged";
        }

        ledger = new Hash(header.Slice(Magic.Length + 4, Hash.Size));
        return version is >= 1 and <= Version ? null : $"it has format {version}; this program reads {Version}";
    }

    /// <summary>The version in an intact header of a later release; null for any other header.</summary>
    internal static int? FindNewerVersion(ReadOnlySpan<byte> header) =>
        header.StartsWith(Magic) && ChecksumHolds(header)
        && BinaryPrimitives.ReadInt32BigEndian(header[Magic.Length..]) is > Version and var version ? version : null;

    /// <summary>Appends the record of a block.</summary>
    public static void WriteRecord(CanonicalWriter writer, Block block, Hash hash)
    {
        ReadOnlySpan<byte> canonical = block.Canonical.Span;
        Invariant.Holds(canonical.Length <= MaxBlockBytes, "a block fits a record");
        Span<byte> prefix = stackalloc byte[PrefixBytes];
        BinaryPrimitives.WriteInt32BigEndian(prefix, canonical.Length);
        BinaryPrimitives.WriteUInt32BigEndian(prefix[4..], Crc32C.Of(prefix[..4]));
        writer.Raw(prefix);
        writer.Raw(canonical);
        writer.Hash(hash);
    }

    /// <summary>Reads the length of a block from the bytes before it.</summary>
    /// <returns>False when they are damaged.</returns>
    public static bool TryReadPrefix(ReadOnlySpan<byte> prefix, out int length)
    {
        length = BinaryPrimitives.ReadInt32BigEndian(prefix);
        return Crc32C.Of(prefix[..4]) == BinaryPrimitives.ReadUInt32BigEndian(prefix[4..])
            && length is > 0 and <= MaxBlockBytes;
    }

    /// <summary>Appends the checksum of everything written so far.</summary>
    internal static void AppendChecksum(CanonicalWriter writer)
    {
        Span<byte> checksum = stackalloc byte[4];
        BinaryPrimitives.WriteUInt32BigEndian(checksum, Crc32C.Of(writer.Written));
        writer.Raw(checksum);
    }

    /// <summary>Whether the last four bytes are the checksum of those before.</summary>
    internal static bool ChecksumHolds(ReadOnlySpan<byte> bytes) =>
        Crc32C.Of(bytes[..^4]) == BinaryPrimitives.ReadUInt32BigEndian(bytes[^4..]);
}
