using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Client.Files;

/// <summary>
/// The settled chain of a client on disk, append-only. What a stored mark covers was flushed before the mark was, so
/// it must be whole; behind it a stop in the middle of a write may have left rubbish, which is cut and fetched again.
/// One thread appends and flushes; any thread reads.
/// </summary>
public sealed class ChainFile : IDisposable
{
    private const int FlushBytes = 1 << 16;
    private readonly DurableFile _file;
    private readonly OpenFileGuard _guard = new(StorageAdvice.RestartClient);
    private readonly CanonicalWriter _pending = new();
    private readonly List<long> _written = [];
    private readonly Lock _gate = new();
    private readonly List<long> _offsets;

    private ChainFile(DurableFile file, List<long> offsets)
    {
        _file = file;
        _offsets = offsets;
        _guard.Watch(file.Path);
    }

    /// <summary>Number of stored blocks.</summary>
    public long Count
    {
        get
        {
            lock (_gate)
            {
                return _offsets.Count;
            }
        }
    }

    /// <summary>Opens the file, replays it and cuts a torn tail.</summary>
    /// <param name="mark">What must be there: null for nothing.</param>
    /// <exception cref="IntegrityException">A block that must be there is not as it was written.</exception>
    /// <exception cref="StoreFaultException">The file cannot be read or written.</exception>
    public static ChainFile Open(string path, StoredMark? mark, out LedgerState ledger) =>
        Open(path, mark, start: null, out ledger);

    /// <summary>The same, but replays only the blocks after a snapshot.</summary>
    internal static ChainFile Open(string path, StoredMark? mark, ChainSnapshot? start, out LedgerState ledger)
    {
        ChainReplay replay = new(path, mark?.Count ?? 0, start);
        replay.Run();
        ledger = replay.Ledger;
        if (mark is not null)
        {
            Compare(mark, ledger);
        }

        DurableFile file = DurableFile.Open(path);
        if (file.Length > replay.End)
        {
            file.Cut(replay.End);
            file.Flush();
        }

        return new ChainFile(file, replay.Offsets);
    }

    /// <summary>Appends settled blocks. They survive the end of the process, and that of the machine after
    /// <see cref="Flush"/>.</summary>
    /// <param name="from">Index of the first: the number of blocks that are stored.</param>
    /// <exception cref="StoreFaultException">The disk is full or broken.</exception>
    public void Append(long from, IReadOnlyList<Block> blocks, IReadOnlyList<Hash> hashes)
    {
        Invariant.Holds(from == Count, "blocks are stored in order");
        long start = _file.Length;
        if (start == 0 && blocks.Count > 0)
        {
            _pending.Raw(ChainFormat.Header(hashes[0]));
        }

        for (int i = 0; i < blocks.Count; i++)
        {
            _written.Add(start + _pending.Length);
            ChainFormat.WriteRecord(_pending, blocks[i], hashes[i]);
            if (_pending.Length >= FlushBytes)
            {
                WritePending();
                start = _file.Length;
            }
        }

        WritePending();
    }

    /// <summary>Waits until everything appended is on the disk.</summary>
    /// <exception cref="StoreFaultException">What was appended may be lost.</exception>
    public void Flush()
    {
        _file.Flush();

        // The checkpoint that follows is written by path, and must not describe another chain.log.
        _guard.Check();
    }

    /// <summary>Reads stored blocks.</summary>
    /// <returns>The blocks that there are.</returns>
    /// <exception cref="IntegrityException">A block is no longer as it was written.</exception>
    public IReadOnlyList<Block> Read(long from, int count)
    {
        List<long> offsets = OffsetsFrom(from, count);
        if (offsets.Count < 2)
        {
            return [];
        }

        byte[] bytes = new byte[offsets[^1] - offsets[0]];
        int got = _file.Read(offsets[0], bytes);
        Block[] blocks = new Block[offsets.Count - 1];
        for (int i = 0; i < blocks.Length; i++)
        {
            int start = (int)(offsets[i] - offsets[0]);
            int end = (int)(offsets[i + 1] - offsets[0]);
            blocks[i] = end <= got ? Decode(from + i, bytes.AsSpan(start, end - start))
                : throw new IntegrityException(from + i, $"block {from + i} of {_file.Path} is truncated");
        }

        return blocks;
    }

    /// <summary>A snapshot of all stored blocks, which <paramref name="ledger"/> must have replayed.</summary>
    internal ChainSnapshot SnapshotOf(LedgerState ledger)
    {
        lock (_gate)
        {
            Invariant.Holds(ledger.Count == _offsets.Count, "a snapshot covers the stored blocks");
            return new ChainSnapshot(ledger, [.. _offsets], EndOf(_offsets[^1]));
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _file.Dispose();

    /// <summary>Where the records begin, and behind them where the last one ends.</summary>
    private List<long> OffsetsFrom(long from, int count)
    {
        lock (_gate)
        {
            if (from < 0 || from >= _offsets.Count || count <= 0)
            {
                return [];
            }

            int number = (int)Math.Min(count, _offsets.Count - from);
            List<long> offsets = _offsets.GetRange((int)from, number);
            bool isLast = from + number == _offsets.Count;
            offsets.Add(isLast ? EndOf(offsets[^1]) : _offsets[(int)from + number]);
            return offsets;
        }
    }

    // The file's length will not do: the next blocks may be half written.
    private long EndOf(long offset)
    {
        Span<byte> prefix = stackalloc byte[ChainFormat.PrefixBytes];
        bool holds = _file.Read(offset, prefix) == prefix.Length & ChainFormat.TryReadPrefix(prefix, out int length);
        return holds ? offset + prefix.Length + length + Hash.Size
            : throw new IntegrityException(_offsets.Count - 1,
                $"block {_offsets.Count - 1} of {_file.Path} has changed");
    }

    private Block Decode(long index, ReadOnlySpan<byte> record)
    {
        if (!ChainFormat.TryReadPrefix(record, out int length)
            || length != record.Length - ChainFormat.PrefixBytes - Hash.Size)
        {
            throw new IntegrityException(index, $"block {index} of {_file.Path} has changed");
        }

        try
        {
            return Block.Decode(record.Slice(ChainFormat.PrefixBytes, length));
        }
        catch (Exception fault) when (fault is FormatFaultException or InvariantException)
        {
            throw new IntegrityException(index, $"block {index} of {_file.Path} has changed: {fault.Message}");
        }
    }

    private void WritePending()
    {
        _file.Append(_pending.Written);
        _pending.Clear();
        lock (_gate)
        {
            _offsets.AddRange(_written);
        }

        _written.Clear();
    }

    private static void Compare(StoredMark mark, LedgerState ledger)
    {
        if (mark.Count > 0 && ledger.HashAt(mark.Count - 1) != mark.Head)
        {
            throw new IntegrityException(
                mark.Count - 1, $"block {mark.Count - 1} is not the one that was stored: the chain was rewritten");
        }

        if (mark.Checkpoint is { } checkpoint && checkpoint.Index < ledger.Count
            && ledger.HashAt(checkpoint.Index) != checkpoint.Hash)
        {
            throw new IntegrityException(
                checkpoint.Index,
                $"block {checkpoint.Index} is not the one that the bank signed: the chain was rewritten");
        }
    }
}
