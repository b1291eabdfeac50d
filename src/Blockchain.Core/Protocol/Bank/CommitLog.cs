using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>Tracks how much of the bank's ledger is on disk, and tells the clients with DURABLE and signed checkpoints.
/// </summary>
internal sealed class CommitLog(BankContext context, Roster roster)
{
    private const long SignEveryMs = 500;

    private readonly Queue<Block> _undurable = new();
    private readonly Queue<Block> _recent = new();
    private readonly HashSet<int> _payers = [];
    private long _nextSignMs;
    private bool _isSigning;

    public long DurableCount { get; private set; } = context.Ledger.Count;

    /// <summary>The blocks that are durable or being written.</summary>
    public long Count => DurableCount + _undurable.Count;

    public DurableBalances Balances { get; } = new(context.Ledger.Accounts);

    public Checkpoint? Checkpoint { get; private set; }

    public bool IsViewDurable => Ledger.ViewIndex < DurableCount;

    private LedgerState Ledger => context.Ledger;

    /// <summary>Reads a block, durable or not.</summary>
    public Block Read(long index) =>
        index < DurableCount ? context.State.ReadBlock(index) : _undurable.ElementAt((int)(index - DurableCount));

    public void Persist(long from, IReadOnlyList<Block> blocks, IReadOnlyList<Hash> hashes)
    {
        Invariant.Holds(from == Count && blocks.Count == hashes.Count, "blocks are written in order, with no gap");
        foreach (Block block in blocks)
        {
            // A payment's transfer has been decoded already, from its request.
            Invariant.Holds(block is Block.Payment || IsReadable(block), "the bank writes only what it can read back");
            _undurable.Enqueue(block);
        }

        context.Emit(new BankOutput.Persist(from, blocks, hashes));
    }

    public void OnPersisted(long index)
    {
        Invariant.Holds(index < Ledger.Count, "the disk holds no more than was ordered");
        if (index < DurableCount)
        {
            return;
        }

        bool isChangingView = !IsViewDurable;
        _payers.Clear();
        for (; DurableCount <= index; DurableCount++)
        {
            Block block = _undurable.Dequeue();
            Balances.Add(block);
            Remember(block);
            if (block is Block.Payment payment)
            {
                _payers.Add(payment.Transfer.Signer);
            }
        }

        foreach (int client in FindWaiting(isChangingView))
        {
            SendBlocks(client);
        }

        FromBank.Durable durable = DurableAt(index);
        foreach (int client in roster.Active)
        {
            // Only clients that have paid wait for this. To the others it can go with the next message.
            context.Emit(new BankOutput.Send(client, durable, CanWait: _payers.Count > 0 && !_payers.Contains(client)));
        }

        context.Tell(new BankEvent.Durable(durable.Index, durable.Hash));
    }

    /// <summary>Asks for a signature on the durable head, if that is new.</summary>
    /// <param name="isUrgent">Whether to skip the usual interval.</param>
    public void SignIfDue(bool isUrgent = false)
    {
        _nextSignMs = isUrgent ? 0 : _nextSignMs;
        long index = DurableCount - 1;
        if (!_isSigning && index > (Checkpoint?.Index ?? -1) && context.NowMs >= _nextSignMs)
        {
            _isSigning = true;
            _nextSignMs = context.NowMs + SignEveryMs;
            Hash hash = Ledger.HashAt(index);
            context.Emit(new BankOutput.SignCheckpoint(index, hash, Checkpoint.Digest(Ledger.LedgerId, index, hash)));
        }
    }

    public void OnSigned(Checkpoint checkpoint)
    {
        (_isSigning, Checkpoint) = (false, checkpoint);
        foreach (int client in roster.Active)
        {
            context.Send(client, new FromBank.Signed(checkpoint));
        }
    }

    /// <summary>Sends the durable head and the latest checkpoint.</summary>
    public void SendHead(int client)
    {
        SendDurable(client, DurableCount);
        if (Checkpoint is { } checkpoint)
        {
            context.Send(client, new FromBank.Signed(checkpoint));
        }
    }

    /// <summary>Sends the durable blocks that a client lacks, if they are all recent. A DURABLE must follow.</summary>
    public void SendBlocks(int client)
    {
        Presence presence = roster[client];
        if (presence is { Version: not null, KnownBlocks: { } from }
            && from < DurableCount && DurableCount - from <= _recent.Count)
        {
            context.Send(client, new FromBank.NewBlocks(from, [.. _recent.TakeLast((int)(DurableCount - from))]));
            presence.KnownBlocks = DurableCount;
        }
    }

    /// <summary>Sends the hash of the first <paramref name="count"/> blocks.</summary>
    public void SendDurable(int client, long count)
    {
        if (count > 0)
        {
            context.Send(client, DurableAt(count - 1));
        }
    }

    private static bool IsReadable(Block block)
    {
        try
        {
            return Block.Decode(block.Canonical.Span).Canonical.Span.SequenceEqual(block.Canonical.Span);
        }
        catch (FormatFaultException)
        {
            return false;
        }
    }

    /// <summary>The clients whose wait for a commit's blocks would add a round trip to a follower's payment. Among
    /// ordinary members, a fetch is better: under overload, it lets them skip views that are already over.</summary>
    private IEnumerable<int> FindWaiting(bool isChangingView)
    {
        if (!isChangingView)
        {
            return _payers.Where(
                payer => roster[payer].Standing.Seat is { Pipelines: true } && roster.IsConnected(payer));
        }

        return Ledger.Members.Any(IsFollower) ? roster.Active : roster.Active.Where(IsFollower);

        bool IsFollower(int client) => roster[client].Standing.Seat is not null;
    }

    private void Remember(Block block)
    {
        if (_recent.Count == Limits.PushedBlocks)
        {
            _recent.Dequeue();
        }

        _recent.Enqueue(block);
    }

    private FromBank.Durable DurableAt(long index)
    {
        Invariant.Holds(index < DurableCount, "only a block on disk is reported as durable");
        return new FromBank.Durable(index, Ledger.HashAt(index));
    }
}
