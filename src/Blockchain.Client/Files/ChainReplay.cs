using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Audit;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Client.Files;

/// <summary>Replays chain.log at startup, up to the last complete request.</summary>
/// <param name="required">The number of blocks that were flushed and must be intact.</param>
/// <param name="start">The state after the first blocks, which are then skipped; null to replay them all.</param>
internal sealed class ChainReplay(string path, long required, ChainSnapshot? start = null)
{
    private readonly List<(Block Block, Hash Hash, long End)> _group = [];
    private readonly EcdsaP256 _signatures = SharedKeyCache.Scheme;

    /// <summary>The blocks that count.</summary>
    public LedgerState Ledger { get; } = start?.Ledger ?? new();

    /// <summary>The file offset of each of them.</summary>
    public List<long> Offsets { get; } = start?.Offsets ?? [];

    /// <summary>Where the last of them ends. It is 0 if there are none, so that the header is written again.</summary>
    public long End { get; private set; } = start?.End ?? 0;

    /// <summary>Reads the file without changing it.</summary>
    /// <exception cref="IntegrityException">A required block is damaged or missing.</exception>
    /// <exception cref="StoreFaultException">The file is unreadable, or a later release wrote it.</exception>
    public void Run()
    {
        using ChainReader reader = ChainReader.Open(path);
        if (start is not null)
        {
            reader.Skip(Ledger.Count, End);
        }

        string? fault = null;
        while (fault is null && reader.Read())
        {
            fault = Add(reader);
        }

        long bad = Ledger.Count + _group.Count;
        fault ??= reader.Explanation;
        string? tailFault = _group is [{ Block.Format: 1 }, ..] ? CommitFormat1() : null;
        if (Ledger.Count < required)
        {
            bad = fault is null && tailFault is not null ? Ledger.Count : bad;
            throw new IntegrityException(
                bad,
                $"block {bad} of {path} is damaged: {fault ?? tailFault ?? "it is missing"}. Move this file and the "
                    + "checkpoint file aside, and keep them. The client then fetches its chain again, and keeps "
                    + "its key and pending transfers. Blocks that only this client had are lost.");
        }
    }

    /// <summary>Takes the current record, and returns what is wrong with it, or null.</summary>
    private string? Add(ChainReader reader)
    {
        Hash stored = reader.StoredHash;
        if (Ledger.Count == 0 && stored != reader.Ledger)
        {
            return "it is not the first block of the ledger that the file's header names";
        }

        if (stored != Hash.Link(_group.Count > 0 ? _group[^1].Hash : Ledger.Head, reader.Canonical))
        {
            return "its hash does not match its content";
        }

        Block block;
        try
        {
            block = Block.Decode(reader.Canonical);
        }
        catch (NewerFormatException)
        {
            throw StoreFaults.Newer(path, $"block format {reader.Canonical[0]}");
        }
        catch (Exception fault) when (fault is FormatFaultException or InvariantException)
        {
            return fault.Message;
        }

        if (_group is [{ Block: { Format: 1 } first }, ..] && !BlockGroup.Continues(first, block)
            && CommitFormat1() is { } invalid)
        {
            return invalid;
        }

        _group.Add((block, stored, reader.Offset));
        return BlockGroup.IsFull(_group[0].Block, _group.Count) ? Commit() : null;
    }

    // Signatures are slow, so they are checked only from the last flushed request on, where the chain may end.
    private string? CommitFormat1()
    {
        if (Ledger.Count + _group.Count < required
            || BlockGroup.Check([.. _group.Select(entry => entry.Block)], Ledger, _signatures) == LedgerFault.None)
        {
            return Commit();
        }

        _group.Clear();
        return "its request is truncated or unsigned";
    }

    private string? Commit()
    {
        LedgerFault fault = LedgerFault.None;
        foreach ((Block block, Hash hash, long end) in _group)
        {
            fault = Ledger.TryAppend(block, hash);
            if (fault != LedgerFault.None)
            {
                break;
            }

            Offsets.Add(Math.Max(End, ChainFormat.HeaderBytes));
            End = end;
        }

        _group.Clear();
        return fault == LedgerFault.None ? null : $"it is not allowed at this position: {fault.Describe()}";
    }
}
