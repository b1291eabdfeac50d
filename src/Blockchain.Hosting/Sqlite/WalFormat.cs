using System.Buffers.Binary;

namespace Blockchain.Hosting.Sqlite;

/// <summary>
/// Reads SQLite's write-ahead log format. A 32-byte header is followed by frames of one page each. A frame starts with
/// the page number, the database's size in pages (zero unless the frame ends a commit), the header's salt, and a
/// checksum that continues the previous one. A log that starts over gets a new salt, and keeps its stale frames.
/// </summary>
internal static class WalFormat
{
    private const int HeaderSize = 32;
    private const int FrameHeaderSize = 24;
    private const uint LittleEndianMagic = 0x377f0682;
    private const uint BigEndianMagic = 0x377f0683;
    private const int SectorSize = 512;

    /// <summary>Counts the commits that end at or after the first invalid frame, where SQLite's recovery stops. The
    /// count is zero if the header is invalid, and omits a commit whose last frame header was destroyed.</summary>
    public static int CountDiscardedCommits(Stream log)
    {
        byte[] header = new byte[HeaderSize];
        if (!TryFill(log, header) || ReadHeader(header) is not (int pageSize, Checksum chain))
        {
            return 0;
        }

        byte[] frame = new byte[FrameHeaderSize + pageSize];
        Checksum previous = chain;
        bool isValid = true;
        int commits = 0;
        uint erasedSize = 0, largestSize = 0;
        for (long offset = HeaderSize; TryFill(log, frame); offset += frame.Length)
        {
            Checksum stored = chain with { First = Field(frame, 16), Second = Field(frame, 20) };
            chain = AddFrame(chain, frame);
            bool hasSalt = frame.AsSpan(8, 8).SequenceEqual(header.AsSpan(16, 8));
            bool isFirstInvalid = isValid && !(hasSalt && chain == stored);
            isValid &= !isFirstInvalid;

            uint size = Field(frame, 4);
            (uint Page, uint Size)? written = isFirstInvalid ? InferStart(frame, previous, stored) : null;
            if (size == 0 && written?.Page == Field(frame, 0))
            {
                erasedSize = written.Value.Size;
            }
            else if (size != 0 && !isValid)
            {
                // If a sector ends between the size and the salt, a torn write can put a stale size before a new salt.
                bool mayBeStale = (offset + 8) % SectorSize == 0
                    && (written is { } start ? start.Size == 0 : AddFrame(previous, frame) != stored);
                if (chain == stored || (hasSalt && !mayBeStale))
                {
                    commits++;
                    largestSize = Math.Max(largestSize, size);
                }
            }

            previous = stored;
        }

        // These databases never shrink, so a larger value is the effect of damage elsewhere in the frame.
        return erasedSize > 0 && erasedSize <= largestSize ? commits + 1 : commits;
    }

    private static (int PageSize, Checksum Checksum)? ReadHeader(ReadOnlySpan<byte> header)
    {
        (uint magic, uint pageSize) = (Field(header, 0), Field(header, 8));
        Checksum checksum = new Checksum(0, 0, IsBigEndian: magic == BigEndianMagic).Add(header[..24]);
        bool isValid = magic is LittleEndianMagic or BigEndianMagic && pageSize is >= 512 and <= 65_536
            && uint.IsPow2(pageSize) && (checksum.First, checksum.Second) == (Field(header, 24), Field(header, 28));
        return isValid ? ((int)pageSize, checksum) : null;
    }

    private static Checksum AddFrame(Checksum previous, ReadOnlySpan<byte> frame) =>
        previous.Add(frame[..8]).Add(frame[FrameHeaderSize..]);

    /// <summary>The page number and size that SQLite wrote, provided that the page and its checksum are intact.
    /// </summary>
    private static (uint Page, uint Size) InferStart(ReadOnlySpan<byte> frame, Checksum previous, Checksum stored)
    {
        Checksum start = stored.Remove(frame[FrameHeaderSize..]);
        uint page = unchecked(start.First - previous.First - previous.Second);
        uint size = unchecked(start.Second - previous.Second - start.First);
        return stored.IsBigEndian
            ? (page, size)
            : (BinaryPrimitives.ReverseEndianness(page), BinaryPrimitives.ReverseEndianness(size));
    }

    private static uint Field(ReadOnlySpan<byte> bytes, int offset) =>
        BinaryPrimitives.ReadUInt32BigEndian(bytes[offset..]);

    private static bool TryFill(Stream log, byte[] buffer) =>
        log.ReadAtLeast(buffer, buffer.Length, throwOnEndOfStream: false) == buffer.Length;

    /// <summary>Two running sums over pairs of 32-bit words. Each step can be undone.</summary>
    private readonly record struct Checksum(uint First, uint Second, bool IsBigEndian)
    {
        public Checksum Add(ReadOnlySpan<byte> bytes)
        {
            (uint first, uint second) = (First, Second);
            for (int i = 0; i < bytes.Length; i += 8)
            {
                first = unchecked(first + Word(bytes[i..]) + second);
                second = unchecked(second + Word(bytes[(i + 4)..]) + first);
            }

            return this with { First = first, Second = second };
        }

        public Checksum Remove(ReadOnlySpan<byte> bytes)
        {
            (uint first, uint second) = (First, Second);
            for (int i = bytes.Length - 8; i >= 0; i -= 8)
            {
                second = unchecked(second - Word(bytes[(i + 4)..]) - first);
                first = unchecked(first - Word(bytes[i..]) - second);
            }

            return this with { First = first, Second = second };
        }

        private uint Word(ReadOnlySpan<byte> bytes) =>
            IsBigEndian ? BinaryPrimitives.ReadUInt32BigEndian(bytes) : BinaryPrimitives.ReadUInt32LittleEndian(bytes);
    }
}
