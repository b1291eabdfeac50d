using System.Runtime.InteropServices;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Client.Files;

/// <summary>
/// A cache of a client's own replay, for a browser tab, whose interpreter replays slowly. It is used only by the build
/// that wrote it, and only while it and the part of chain.log that it covers match their checksums. In every other case
/// the whole chain is replayed, which finds and reports any damage.
/// </summary>
/// <param name="build">Identifies this build of the program.</param>
internal sealed class SnapshotFile(string folder, string build)
{
    private const int BufferBytes = 1 << 18;

    // Writing takes time in proportion to the chain, so the gap between two snapshots grows with it.
    private const int MinNewBlocks = 1_024;
    private const int GrowthDivisor = 64;

    private readonly string _path = PathIn(folder);
    private readonly string _chain = ClientFolder.ChainPath(folder);

    /// <summary>The number of blocks in the snapshot that was last read or written.</summary>
    public long Count { get; private set; }

    /// <summary>tab/folder.js knows this name too.</summary>
    public static string PathIn(string folder) => Path.Combine(folder, "snapshot");

    /// <summary>Whether a chain of this length deserves a new snapshot. During a download it must have doubled.
    /// </summary>
    /// <param name="covered">The number of blocks in the last one.</param>
    public static bool IsDue(long covered, long count, bool isDownloading) =>
        count - covered >= Math.Max(MinNewBlocks, isDownloading ? covered : covered / GrowthDivisor);

    /// <returns>Null if there is no valid snapshot. An invalid one is deleted.</returns>
    public ChainSnapshot? Read()
    {
        if (!File.Exists(_path))
        {
            return null;
        }

        ChainSnapshot? snapshot = TryRead();
        if (snapshot is null)
        {
            FolderOwner.Delete(_path);
        }

        Count = snapshot?.Ledger.Count ?? 0;
        return snapshot;
    }

    /// <summary>Overwrites the file without flushing it, since a torn one fails its checksum.</summary>
    /// <exception cref="IOException">The disk is full or broken.</exception>
    public void Write(ChainSnapshot snapshot)
    {
        // A failed attempt counts too, so that it is not repeated at once.
        Count = snapshot.Ledger.Count;
        using FileStream chain = OpenChain();
        using FileStream file =
            FolderOwner.Open(_path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None, BufferBytes);
        SnapshotWriter writer = new(file.Write);
        writer.Text(build);
        writer.Value((snapshot.Ledger.Head, snapshot.End, Checksum(chain, snapshot.End)));
        writer.Values(snapshot.Offsets);
        snapshot.Ledger.Save(writer);
        writer.Value(Checksum(file, file.Position));
        if (file.Length > file.Position)
        {
            file.SetLength(file.Position);
        }
    }

    /// <summary>Reads the first bytes of a file. Each step is a bijection, so a change within one 8-byte word always
    /// shows. CRC-32C and SHA-256 would take seconds in a tab.</summary>
    private static ulong Checksum(FileStream file, long length)
    {
        const ulong OddMultiplier = 0x9e3779b97f4a7c15;
        ulong[] words = new ulong[BufferBytes / sizeof(ulong)];
        ulong sum = (ulong)length;
        file.Position = 0;
        for (long left = length; left > 0; left -= BufferBytes)
        {
            Array.Clear(words);
            file.ReadExactly(MemoryMarshal.AsBytes(words.AsSpan())[..(int)Math.Min(left, BufferBytes)]);
            foreach (ulong word in words)
            {
                // After one multiplication, a flipped top bit is still one bit, which the next word could cancel.
                sum = unchecked((sum ^ word) * OddMultiplier);
                sum = unchecked((sum ^ (sum >> 32)) * OddMultiplier);
            }
        }

        return sum;
    }

    private FileStream OpenChain() => new(_chain, FileMode.Open, FileAccess.Read, FileShare.ReadWrite, bufferSize: 0);

    private ChainSnapshot? TryRead()
    {
        try
        {
            using FileStream file = new(_path, FileMode.Open, FileAccess.Read, FileShare.Read, BufferBytes);
            SnapshotReader reader = new(file.ReadExactly);
            if (Checksum(file, file.Length - sizeof(ulong)) != reader.Value<ulong>())
            {
                return null;
            }

            file.Position = 0;
            return reader.Text() == build ? ReadContent(reader) : null;
        }
        catch (Exception)
        {
            // Whatever went wrong, a full replay does without this file.
            return null;
        }
    }

    private ChainSnapshot? ReadContent(SnapshotReader reader)
    {
        (Hash head, long end, ulong checksum) = reader.Value<(Hash, long, ulong)>();
        using FileStream chain = OpenChain();
        if (Checksum(chain, end) != checksum)
        {
            return null;
        }

        // A record ends with the hash of its block.
        chain.Position = end - Hash.Size;
        Span<byte> stored = stackalloc byte[Hash.Size];
        chain.ReadExactly(stored);
        ChainSnapshot snapshot = new(new LedgerState(), [], end);
        reader.Values(snapshot.Offsets);
        snapshot.Ledger.Load(reader);
        return new Hash(stored) == head && snapshot.Ledger.Head == head ? snapshot : null;
    }
}
