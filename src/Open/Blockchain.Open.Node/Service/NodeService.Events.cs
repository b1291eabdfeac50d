using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Loop;
using Blockchain.Open.Core;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Node;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;
using Microsoft.Extensions.Logging;

namespace Blockchain.Open.Node.Service;

/// <content>What the log, the counters and the listeners are told.</content>
public sealed partial class NodeService
{
    private const int SecondsPerHour = 3_600;
    private const int MinMedianLeadSeconds = 60;
    private const int ReorganizationBlockEvents = Broadcast<NodeEventDto>.Capacity / 2;
    private static readonly TimeSpan ClockWarningPause = TimeSpan.FromMinutes(1);
    private long? _clockWarnedAt;

    // Peers whose last block was hours away from this machine's clock.
    private readonly HashSet<PeerId> _otherClocks = [];
    private PeerId? _speaker;
    private bool _isMinerWaiting;
    private bool _isMedianAhead;
    private bool _isTakenOver;
    private NodeEvent.BlockRefused? _lastRefused;

    // The stored tip, until the first change of the tip is reported.
    private BlockHash? _restoredTip;

    /// <summary>Whether this machine's clock differs by hours from those of most peers: one that differs from a few
    /// is right, and they are not. Asked on the loop.</summary>
    internal bool HasWrongClock => _isMinerWaiting || _otherClocks.Count * 2 > _ready.Count;

    /// <summary>What to tell the operator when <see cref="HasWrongClock"/> is true. Read on the loop.</summary>
    internal string ClockAdvice => (_otherClocks.Count, _ready.Count) switch
    {
        (1, 1) => "the local clock differs from the only peer's clock by hours. Either may be wrong; check both.",
        var (differing, peers) when differing * 2 > peers =>
            "the local clock differs from the peers' clocks by hours. Correct it.",
        _ => "the local clock differs from the latest block times by hours. Check it and the miners' clocks.",
    };

    private void Tell(NodeOutput output)
    {
        switch (output)
        {
            case NodeOutput.TipChanged changed:
                Tell(changed);
                break;
            case NodeOutput.Noted noted:
                Tell(noted.Event);
                break;
        }
    }

    private void Tell(NodeOutput.TipChanged changed)
    {
        _isMinerWaiting = false;
        if (_speaker is { } speaker)
        {
            // If the block is old, that is told next.
            _otherClocks.Remove(speaker);
        }

        if (changed.Disconnected.Count > 0)
        {
            Counters.Count(NodeCounters.Reorganizations);
            LogReorganization(changed.OldTip, changed.NewTip, changed.Disconnected.Count, changed.Connected.Count);
            Events.Publish(new NodeEventDto("reorganization")
            {
                Hash = changed.NewTip.Hash.ToString(),
                Height = changed.NewTip.Height,
                PreviousHash = changed.OldTip.Hash.ToString(),
                Disconnected = changed.Disconnected.Count,
                Connected = changed.Connected.Count,
                CommonHeight = changed.Disconnected[^1].Height - 1,
            });
        }

        LogTip(changed.NewTip);
        WarnOfMedianTime();
        bool isReplay = changed.NewTip.Hash == _restoredTip;
        _restoredTip = null;
        if (isReplay || !Events.HasListeners)
        {
            return;
        }

        // Thousands of block events would disconnect listeners before they hear which transactions were dropped.
        int skipped = changed.Disconnected.Count > 0 ? changed.Connected.Count - ReorganizationBlockEvents : 0;
        foreach (BlockPlace place in changed.Connected.Skip(skipped))
        {
            Block block = _writer.Read(place.Hash);
            Events.Publish(new NodeEventDto("block")
            {
                Hash = place.Hash.ToString(),
                Height = place.Height,
                PreviousHash = block.Header.Previous.ToString(),
                Transactions = block.Transactions.Count,
                Time = block.Header.Time,
                Reward = NodeConvert.SumOf(block.Transactions[0].Outputs),
                Own = _found.Contains(place.Hash) ? true : null,
            });
        }

        // Their other transactions are reported as returned or dropped.
        foreach (BlockPlace lost in changed.Disconnected.Reverse())
        {
            TellStale(lost.Hash, transaction => _node.Chain.TryFind(transaction.Id, out _));
        }
    }

    /// <summary>Names the transactions of a losing block, if it was mined here.</summary>
    private void TellStale(BlockHash hash, Func<Transaction, bool> isWanted)
    {
        if (Events.HasListeners && _found.Contains(hash))
        {
            foreach (Transaction transaction in _writer.Read(hash).Transactions.Skip(1).Where(isWanted))
            {
                Events.Publish(new NodeEventDto("stale")
                {
                    Txid = transaction.Id.ToString(),
                    Reason = TransactionFate.Describe(transaction, _node),
                });
            }
        }
    }

    private void TellFork(NodeEvent.ForkSeen fork)
    {
        Counters.Count(NodeCounters.Forks);
        LogFork(fork.Block, fork.Tip);
        Events.Publish(new NodeEventDto("fork")
        {
            Hash = fork.Block.Hash.ToString(),
            Height = fork.Block.Height,
            Own = _found.Contains(fork.Block.Hash) ? true : null,
        });
        TellStale(fork.Block.Hash, static _ => true);
    }

    private void TellDropped(NodeEvent.TransactionDropped dropped)
    {
        Counters.Count(
            NodeCounters.TransactionsDropped, dropped.Refusal == Refusal.None ? "Expired" : dropped.Refusal.ToString());
        string reason = TransactionFate.WhyDropped(dropped.Refusal);
        LogTransactionDropped(dropped.Id, reason);
        Events.Publish(new NodeEventDto("dropped") { Txid = dropped.Id.ToString(), Reason = reason });
    }

    private void Tell(NodeEvent happened)
    {
        switch (happened)
        {
            case NodeEvent.BlockRefused refused:
                TellRefused(refused);
                break;
            case NodeEvent.TransactionRefused refused:
                _refused++;
                Counters.Count(NodeCounters.TransactionsRefused, refused.Refusal.ToString());
                LogTransactionRefused(refused.Id, refused.From, refused.Refusal);
                Events.Publish(new NodeEventDto("refused")
                {
                    Txid = refused.Id.ToString(),
                    Reason = refused.Refusal.ToString(),
                });
                break;
            case NodeEvent.TransactionAccepted accepted:
                Counters.Count(NodeCounters.TransactionsAccepted);
                Events.Publish(new NodeEventDto("transaction")
                {
                    Txid = accepted.Transaction.Id.ToString(),
                    Kind = accepted.Transaction.Kind,
                    Transaction = Events.HasListeners ? NodeConvert.ToDto(accepted.Transaction) : null,
                });
                break;
            case NodeEvent.TransactionDropped dropped:
                TellDropped(dropped);
                break;
            case NodeEvent.TransactionsReturned returned:
                LogReturned(returned.Ids.Count);
                foreach (TransactionId id in returned.Ids)
                {
                    Events.Publish(new NodeEventDto("returned") { Txid = id.ToString() });
                }

                break;
            case NodeEvent.ForkSeen fork:
                TellFork(fork);
                break;
            case NodeEvent.OrphanKept orphan:
                LogOrphan(orphan.Hash, orphan.Previous);
                break;
            case NodeEvent.MinerWaits or NodeEvent.OldBlock:
                WarnOfClock(happened);
                break;
            case NodeEvent.PeerReady ready:
                LogReady(ready.Peer, ready.Address, ready.Height);
                _links.GetValueOrDefault(ready.Peer)?.Ready(ready.Address);
                TellReady(ready);
                break;
            default:
                throw new InvariantException("the events of a node are closed");
        }
    }

    private void TellRefused(NodeEvent.BlockRefused refused)
    {
        _refused++;
        _lastRefused = refused;
        if (refused is { From: not null, Refusal.Fault: BlockFault.TimeTooNew })
        {
            WarnOfClock(refused);
        }

        string reason = refused.Refusal.Describe();
        Counters.Count(NodeCounters.BlocksRefused, ReasonOf(refused.Refusal));
        LogBlockRefused(refused.Hash, refused.From, reason);
        Events.Publish(new NodeEventDto("refused") { Hash = refused.Hash.ToString(), Reason = reason });
    }

    /// <summary>When both dial each other at once, one of the two connections ends: that is no news.</summary>
    private bool IsConnectedWith(string address) => address.Length > 0 && _ready.ContainsValue(address);

    private void TellReady(NodeEvent.PeerReady ready)
    {
        if (!_isTakenOver && !IsConnectedWith(ready.Address))
        {
            Events.Publish(new NodeEventDto("peer") { Address = Shown(ready.Address), Height = ready.Height });
        }

        _isTakenOver = false;
        _ready[ready.Peer] = ready.Address;
    }

    private void TellGone(PeerId peer, string reason)
    {
        if (Forget(peer) is { } address && !IsConnectedWith(address))
        {
            Events.Publish(new NodeEventDto("gone") { Address = Shown(address), Reason = reason });
        }
    }

    /// <returns>Where the peer is reached; null when it had not introduced itself.</returns>
    private string? Forget(PeerId peer)
    {
        _otherClocks.Remove(peer);
        return _ready.Remove(peer, out string? address) ? address : null;
    }

    private static string? Shown(string address) => address.Length == 0 ? null : address;

    private void WarnOfClock(NodeEvent happened)
    {
        PeerId? from = happened switch
        {
            NodeEvent.BlockRefused refused => refused.From,
            NodeEvent.OldBlock old => old.From,
            _ => null,
        };
        _isMinerWaiting |= happened is NodeEvent.MinerWaits;
        if (from is { } peer && _ready.ContainsKey(peer))
        {
            _otherClocks.Add(peer);
        }

        if (_clockWarnedAt is { } at && _time.GetElapsedTime(at) < ClockWarningPause)
        {
            return;
        }

        _clockWarnedAt = _time.GetTimestamp();
        const int Hours = OpenLimits.FutureSeconds / SecondsPerHour;
        switch (happened)
        {
            case NodeEvent.MinerWaits waits:
                LogMinerWaits(Hours, DateTimeOffset.FromUnixTimeSeconds(waits.UntilUnixSeconds));
                break;
            case NodeEvent.BlockRefused refused:
                LogClock(refused.From, Hours);
                break;
            case NodeEvent.OldBlock old:
                LogOldBlock(old.From, Hours);
                break;
        }
    }

    // A block must be dated after the median time. While that is in the future, block times barely advance, and every
    // retarget raises the difficulty. A lead that is small compared with the window has little effect.
    private void WarnOfMedianTime()
    {
        if (!Parameters.Retargets)
        {
            return;
        }

        long median = BlockTree.MedianTimeOf(_node.Tip);
        long lead = median - _time.GetUtcNow().ToUnixTimeSeconds();
        if (lead <= 0)
        {
            _isMedianAhead = false;
        }
        else if (!_isMedianAhead && lead > Math.Max(MinMedianLeadSeconds, Parameters.WindowSeconds / 2))
        {
            _isMedianAhead = true;
            LogMedianAhead(lead);
        }
    }

    private static string ReasonOf(BlockRefusal refusal) => refusal.Fault == BlockFault.InvalidTransaction
        ? refusal.Transaction.ToString()
        : refusal.Fault.ToString();

    [LoggerMessage(Level = LogLevel.Warning,
        Message =
            "A block from {Peer} is more than {Hours} hours ahead of the local clock. One of the two clocks is wrong; "
                + "the block is rejected until that is corrected.")]
    private partial void LogClock(PeerId? peer, int hours);

    [LoggerMessage(Level = LogLevel.Warning,
        Message =
            "The local clock is more than {Hours} hours ahead of a block that {Peer} just mined. If the local clock is "
                + "wrong, peers will reject blocks mined here.")]
    private partial void LogOldBlock(PeerId peer, int hours);

    [LoggerMessage(Level = LogLevel.Warning,
        Message =
            "The next block would be more than {Hours} hours ahead of the local clock, and peers would reject it. "
                + "Blocks are coming too fast, or the clock is or was wrong. Mining resumes at {Until:u}.")]
    private partial void LogMinerWaits(int hours, DateTimeOffset until);

    [LoggerMessage(Level = LogLevel.Warning,
        Message =
            "The median time of the latest blocks is {Seconds} s ahead of the local clock. The difficulty can rise "
                + "sharply until the clock catches up. Check the clocks of this machine and of the miners.")]
    private partial void LogMedianAhead(long seconds);

    [LoggerMessage(Level = LogLevel.Information, Message = "Restored the chain up to {Height} from {Count} blocks")]
    private partial void LogRestored(int height, int count);

    [LoggerMessage(Level = LogLevel.Debug, Message = "The tip is {Tip}")]
    private partial void LogTip(BlockPlace tip);

    [LoggerMessage(Level = LogLevel.Information,
        Message = "Reorganization from {Old} to {New}: {Disconnected} blocks disconnected, {Connected} connected")]
    private partial void LogReorganization(BlockPlace old, BlockPlace @new, int disconnected, int connected);

    [LoggerMessage(Level = LogLevel.Information, Message = "Block {Hash} from {Peer} was rejected: {Reason}")]
    private partial void LogBlockRefused(BlockHash hash, PeerId? peer, string reason);

    [LoggerMessage(Level = LogLevel.Information, Message = "Transaction {Id} from {Peer} was rejected: {Reason}")]
    private partial void LogTransactionRefused(TransactionId id, PeerId? peer, Refusal reason);

    [LoggerMessage(Level = LogLevel.Information, Message =
        "{Count} transactions from stale blocks returned to the mempool")]
    private partial void LogReturned(int count);

    [LoggerMessage(Level = LogLevel.Information, Message = "Transaction {Id} was dropped: {Reason}")]
    private partial void LogTransactionDropped(TransactionId id, string reason);

    [LoggerMessage(Level = LogLevel.Information, Message = "Fork: {Block} competes with {Tip}")]
    private partial void LogFork(BlockPlace block, BlockPlace tip);

    [LoggerMessage(Level = LogLevel.Debug, Message = "Block {Hash} is waiting for its parent {Previous}")]
    private partial void LogOrphan(BlockHash hash, BlockHash previous);

    [LoggerMessage(Level = LogLevel.Information,
        Message = "{Peer} at '{Address}' is connected, its height is {Height}")]
    private partial void LogReady(PeerId peer, string address, int height);

    [LoggerMessage(Level = LogLevel.Information, Message = "{Peer} is dropped: {Reason}")]
    private partial void LogDropped(PeerId peer, string reason);
}
