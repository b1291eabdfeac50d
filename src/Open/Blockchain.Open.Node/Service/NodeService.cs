using System.Security.Cryptography;
using System.Threading.Channels;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Loop;
using Blockchain.Open.Core;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Messages;
using Blockchain.Open.Core.Node;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Addresses;
using Blockchain.Open.Node.Http;
using Blockchain.Open.Node.Mining;
using Blockchain.Open.Node.Store;
using Microsoft.Extensions.Logging;

namespace Blockchain.Open.Node.Service;

/// <summary>
/// The one loop around <see cref="FullNode"/>. Everything that happens is put into the inbox and done by the loop, one
/// after the other; what the node wants done is handed to peers, writer and miner, which answer through the inbox.
/// </summary>
/// <remarks><see cref="Restore"/> comes before <see cref="RunAsync"/>. A fault of the store or a broken invariant
/// ends <see cref="RunAsync"/>, and with it the process.</remarks>
public sealed partial class NodeService
{
    private const int RememberedOwnBlocks = 100;
    private static readonly TimeSpan TickPeriod = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan RoomPeriod = TimeSpan.FromMilliseconds(5);
    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(1);

    private readonly Channel<Action> _inbox = Channel.CreateUnbounded<Action>();
    private readonly CancellationTokenSource _ended = new();
    private readonly NodeStart _start;
    private readonly Block _genesis;
    private FullNode _node = null!;
    private readonly INodeStore _store;
    private readonly StoreWriter _writer;
    private readonly MinerThreads? _miner;
    private readonly TimeProvider _time;
    private readonly ILogger<NodeService> _logger;
    private readonly Dictionary<PeerId, IPeerLink> _links = [];

    // Peers that have introduced themselves, and where they are reached.
    private readonly Dictionary<PeerId, string> _ready = [];
    private readonly Dictionary<long, TaskCompletionSource<SubmitResult>> _submits = [];
    private readonly Queue<(long Step, long Id, SubmitResult Result)> _answers = new();
    private long _lastSubmit;

    // The last blocks that the miner found.
    private readonly Queue<BlockHash> _found = new();
    private long _step;
    private long _persisted;
    private int _tickWaits;
    private int _refused;
    private volatile bool _stopping;

    /// <summary>Makes the service of a node.</summary>
    internal NodeService(NodeStart start, TimeProvider time, ILogger<NodeService> logger)
    {
        _store = start.Store;
        _time = time;
        _logger = logger;
        Parameters = start.Parameters;
        Reward = start.Reward;
        Book = start.Book;
        _writer = new StoreWriter(_store, OnPersisted);
        _miner = start.Threads == 0
            ? null
            : new MinerThreads(start.Threads, start.Slow, OnMined, Counters, time);
        _start = start;
        _genesis = Genesis.Of(start.Parameters);
    }

    /// <summary>What happens, for logs and screens.</summary>
    public Broadcast<NodeEventDto> Events { get; } = new();

    /// <summary>What is counted.</summary>
    public NodeCounters Counters { get; } = new();

    /// <summary>As of the last tick; from any thread.</summary>
    public NodeSize Size { get; private set; } = NodeSize.Zero;

    /// <summary>The numbers of the network.</summary>
    public NetworkParameters Parameters { get; }

    /// <summary>Who is paid for blocks that are mined here; null when none are.</summary>
    public Address? Reward { get; }

    /// <summary>The network's id.</summary>
    public BlockHash GenesisHash => _genesis.Hash;

    internal AddressBook Book { get; }

    /// <summary>Runs until told to stop, then makes durable what was taken and closes the store.</summary>
    /// <exception cref="StoreFaultException">The disk failed; the node cannot go on.</exception>
    /// <exception cref="InvariantException">The program contradicts itself; it must not go on.</exception>
    public async Task RunAsync(CancellationToken stop)
    {
        Post(Begin);
        Task writing = _writer.RunAsync();
        Task looping = LoopAsync();
        Task ticking = TickAsync(_ended.Token);
        await using CancellationTokenRegistration registration = stop.Register(() =>
        {
            SavePeers();
            Post(() => _stopping = true);
        });
        try
        {
            await await Task.WhenAny(writing, looping);
            _writer.Complete();
            await writing;

            // The loop has ended, and all that was taken is on disk.
            _persisted = _step;
            ReleaseAnswers();
            _store.Close();
        }
        finally
        {
            _stopping = true;
            await _ended.CancelAsync();
            await looping.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            _writer.Abandon();
            await writing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            _miner?.Dispose();
            foreach (IPeerLink link in _links.Values)
            {
                link.Close("the node is stopping", TimeSpan.Zero);
            }

            Events.Complete();
            await ticking;
        }
    }

    /// <summary>Port for signed messages over TCP; null when there is none.</summary>
    internal int? TcpPort { get; set; }

    /// <summary>Whether a peer or tracker has led to a node that this one cannot join.</summary>
    public bool HasMismatch { get; set; }

    /// <summary>Reads the node's state on the loop.</summary>
    /// <param name="read">Takes a snapshot; must not keep what it was given.</param>
    /// <exception cref="NodeBusyException">The node stops or is overloaded.</exception>
    public Task<T> ReadAsync<T>(Func<FullNode, T> read, CancellationToken cancel)
    {
        TaskCompletionSource<T> result = new(TaskCreationOptions.RunContinuationsAsynchronously);
        bool taken = TryPost(() =>
        {
            try
            {
                result.TrySetResult(read(_node));
            }
            catch (Exception fault) when (fault is not InvariantException)
            {
                result.TrySetException(fault);
            }
        });
        return taken ? UntilEndAsync(result.Task, cancel) : Task.FromException<T>(new NodeBusyException());
    }

    /// <summary>A stored block, from any thread; null when it is not stored.</summary>
    /// <exception cref="NodeBusyException">The node stops.</exception>
    public Block? FindBlock(BlockHash hash)
    {
        try
        {
            return hash == _genesis.Hash ? _genesis : _writer.TryRead(hash);
        }
        catch (Exception fault) when (fault is ObjectDisposedException or StoreFaultException && _stopping)
        {
            throw new NodeBusyException();
        }
    }

    /// <summary>Makes the node from what is stored: replays the best chain. Before <see cref="RunAsync"/>.</summary>
    /// <param name="listen">Where other nodes reach this one; empty when they cannot.</param>
    /// <exception cref="IntegrityException">What is stored cannot be read as blocks.</exception>
    public void Restore(string listen)
    {
        StoredChain stored = _store.ReadChain();
        Book.Add(_store.ReadPeers());
        NodeState state = new()
        {
            NowUnixMs = _time.GetUtcNow().ToUnixTimeMilliseconds(),
            Agent = BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong))),
            Listen = listen,
            Blocks = stored.Blocks,
            Invalid = stored.Invalid,
            Pending = _store.ReadTransactions(),
            Addresses = Book.List(),
        };
        _node = new FullNode(Parameters, _start.Signatures, _writer, state);
        _restoredTip = _node.Chain.Tip;
        LogRestored(_node.Chain.Height, stored.Blocks.Count);
    }

    /// <summary>Hands a transaction in. Completes when it is on disk, or refused.</summary>
    /// <exception cref="NodeBusyException">The node stops or is overloaded.</exception>
    public async Task<SubmitResult> SubmitAsync(Transaction transaction, CancellationToken cancel)
    {
        if (!VotingNames.AreIn(transaction))
        {
            return new SubmitResult(TransactionId.Zero, Refusal.MalformedElection);
        }

        TaskCompletionSource<SubmitResult> result = new(TaskCreationOptions.RunContinuationsAsynchronously);
        long id = Interlocked.Increment(ref _lastSubmit);
        bool taken = TryPost(() =>
        {
            _submits[id] = result;
            Step(new NodeInput.Submit(id, transaction));
        });
        try
        {
            return taken ? await UntilEndAsync(result.Task, cancel) : throw new NodeBusyException();
        }
        catch (NodeBusyException) when (taken)
        {
            throw new NodeBusyException(
                $"the outcome is unknown: the node stopped after receiving transaction {transaction.Id}, which may "
                    + "still be mined. Only the same signed transaction is safe to submit again");
        }
    }

    /// <summary>Submits a block that was mined elsewhere. Completes when it is on disk, or refused.</summary>
    /// <returns>Null if the block was ignored because it would not become the tip.</returns>
    /// <exception cref="NodeBusyException">The node stops or is overloaded.</exception>
    internal async Task<BlockRefusal?> SubmitAsync(Block block, CancellationToken cancel)
    {
        // Before the header is stored, which would make the node look for the real body.
        BlockRefusal? refusal = BlockForm.Check(block, Parameters);
        if (refusal != BlockRefusal.None)
        {
            return refusal;
        }

        TaskCompletionSource<SubmitResult> stored = new(TaskCreationOptions.RunContinuationsAsynchronously);
        long id = Interlocked.Increment(ref _lastSubmit);
        bool taken = TryPost(() =>
        {
            refusal = Accept(block);
            _submits[id] = stored;
            _answers.Enqueue((_step, id, default));
            ReleaseAnswers();
        });
        await UntilEndAsync(taken ? stored.Task : throw new NodeBusyException(), cancel);
        return refusal;
    }

    /// <summary>A connection with another node is up.</summary>
    internal Task AttachAsync(PeerId peer, bool outgoing, string address, IPeerLink link) => DoAsync(() =>
    {
        _links[peer] = link;
        Step(new NodeInput.PeerConnected(peer, outgoing, address));
        return true;
    });

    /// <summary>It is down.</summary>
    internal void Detach(PeerId peer) => Post(() =>
    {
        if (_links.Remove(peer))
        {
            Step(new NodeInput.PeerDisconnected(peer));
            TellGone(peer, "the connection has ended");
        }
    });

    /// <summary>A message came. Completes when it was dealt with, so that one peer has one message in the
    /// inbox.</summary>
    internal Task<MessageCost> ReceiveAsync(PeerId peer, NodeMessage message) => DoAsync(() =>
    {
        if (!_links.ContainsKey(peer))
        {
            return default;
        }

        long startedAt = _time.GetTimestamp();
        _refused = 0;
        Count(message);
        _speaker = peer;
        Step(new NodeInput.FromPeer(peer, message));
        _speaker = null;
        return new MessageCost(_time.GetElapsedTime(startedAt), _refused);
    });

    /// <summary>Remembers addresses of nodes across restarts.</summary>
    internal void SavePeers() => Post(() =>
    {
        if (Book.TakeChanges() is { } addresses)
        {
            _writer.Add(++_step, [new StoreChange.PutPeers(addresses)]);
        }
    });

    private BlockRefusal? Accept(Block block)
    {
        // No orphan is kept: there is no peer to ask for its parent.
        BlockNode? parent = _node.Tree.Find(block.Header.Previous);
        if (parent is not ({ IsComplete: true } or { IsInvalid: true }))
        {
            return new BlockRefusal(BlockFault.UnknownParent);
        }

        // A block on a side branch would be stored before its transactions are validated.
        bool isOnChain = _node.Tree.Find(block.Hash) is { } known && _node.Chain.Contains(known);
        if (!isOnChain && !parent.IsInvalid
            && Target.FromCompact(block.Header.Bits, out Target target) == CompactFault.None
            && parent.Work + Work.Of(target) <= _node.Tip.Work)
        {
            return null;
        }

        _lastRefused = null;
        Step(new NodeInput.BlockMined(block));
        if (_node.Tree.Find(block.Hash) is { HasBody: true, IsInvalid: false })
        {
            return BlockRefusal.None;
        }

        return _lastRefused?.Hash == block.Hash ? _lastRefused.Refusal : new BlockRefusal(BlockFault.InvalidParent);
    }

    private Task<T> DoAsync<T>(Func<T> work)
    {
        if (_stopping)
        {
            return Task.FromException<T>(new NodeBusyException());
        }

        TaskCompletionSource<T> done = new(TaskCreationOptions.RunContinuationsAsynchronously);
        Post(() => done.TrySetResult(work()));
        return UntilEndAsync(done.Task, CancellationToken.None);
    }

    // What still waits when the loop has ended is never done.
    private async Task<T> UntilEndAsync<T>(Task<T> task, CancellationToken cancel)
    {
        using CancellationTokenSource ended = CancellationTokenSource.CreateLinkedTokenSource(cancel, _ended.Token);
        try
        {
            return await task.WaitAsync(ended.Token);
        }
        catch (OperationCanceledException) when (_ended.IsCancellationRequested)
        {
            throw new NodeBusyException();
        }
    }

    private async Task LoopAsync()
    {
        while (!_stopping)
        {
            Action work = await _inbox.Reader.ReadAsync(_ended.Token);
            work();
            while (_writer.WaitingBytes > NodeLimits.UnstoredBytes)
            {
                await Task.Delay(RoomPeriod, _time, _ended.Token);
            }
        }
    }

    private async Task TickAsync(CancellationToken stop)
    {
        using PeriodicTimer timer = new(TickPeriod, _time);
        try
        {
            while (await timer.WaitForNextTickAsync(stop))
            {
                if (Interlocked.Exchange(ref _tickWaits, 1) == 0)
                {
                    Post(Tick);
                }
            }
        }
        catch (OperationCanceledException)
        {
            // The service has ended.
        }
    }

    private void Tick()
    {
        Volatile.Write(ref _tickWaits, 0);
        Step(new NodeInput.Tick(_time.GetUtcNow().ToUnixTimeMilliseconds()));
        Size = NodeSize.Of(_node);
    }

    private void Begin()
    {
        Tick();
        if (_miner is not null)
        {
            Step(new NodeInput.MinerAddress(Reward));
        }
    }

    private bool TryPost(Action work)
    {
        if (_stopping || _inbox.Reader.Count >= NodeLimits.Inbox)
        {
            return false;
        }

        Post(work);
        return true;
    }

    // What peers and the node itself have under way is bounded by their number: it is never refused.
    private void Post(Action work) => _inbox.Writer.TryWrite(work);
}

/// <summary>What became of a transaction that was handed in.</summary>
/// <param name="Id">Its id; zero when it is too malformed to have one.</param>
/// <param name="Refusal"><see cref="Refusal.None"/> when it is on disk and waits for a block, or why not.</param>
public readonly record struct SubmitResult(TransactionId Id, Refusal Refusal);

/// <summary>What a message of a peer cost this node.</summary>
/// <param name="Worked">How long the loop worked for it.</param>
/// <param name="Refused">How many transactions and blocks in it were refused.</param>
internal readonly record struct MessageCost(TimeSpan Worked, int Refused);
