using Blockchain.Bank.Store;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Bank.Service;

/// <summary>
/// Group commit: one transaction covers whatever was ordered since the last. The disk sets the pace, and the loop never
/// waits for it.
/// </summary>
/// <remarks>While clients pay in turns, a commit waits a moment for the next of them, as with PostgreSQL's
/// <c>commit_delay</c>: with one transfer in each critical section that makes a seventh more of them. Who pays alone
/// never waits.</remarks>
/// <param name="persisted">Told of every durable batch, on the writer's own thread.</param>
/// <param name="moment">How long a commit waits; <see cref="Moment"/> outside of tests.</param>
internal sealed class LedgerWriter(ILedgerStore store, Action<LedgerBatch> persisted, TimeSpan moment)
{
    /// <summary>What a critical section takes. On Windows the shortest wait is many times as long.</summary>
    public static readonly TimeSpan Moment = OperatingSystem.IsWindows() ? TimeSpan.Zero : TimeSpan.FromMilliseconds(1);

    // Blocks that are worth a commit without company.
    private const int LongBatch = 64;

    private readonly object _gate = new();
    private List<Block> _blocks = [];
    private List<Hash> _hashes = [];
    private Checkpoint? _checkpoint;
    private int _lastPayer;
    private bool _completed;

    // Who pays last of those that wait; while nobody does, who did in the commit before.
    private int Payer => _blocks is [.., Block.Payment last] ? last.Key.Token.Client : _lastPayer;

    /// <summary>Transactions committed so far.</summary>
    public long Commits { get; private set; }

    /// <summary>How many commits have begun to wait for another payer.</summary>
    public long Delays { get; private set; }

    /// <summary>Blocks handed over and not yet taken up.</summary>
    public int Waiting
    {
        get
        {
            lock (_gate)
            {
                return _blocks.Count;
            }
        }
    }

    /// <summary>Hands the blocks of a request over.</summary>
    public void Add(BankOutput.Persist output)
    {
        lock (_gate)
        {
            _blocks.AddRange(output.Blocks);
            _hashes.AddRange(output.Hashes);
            Monitor.Pulse(_gate);
        }
    }

    /// <summary>Hands a checkpoint over; a newer one replaces it while it waits.</summary>
    public void Add(Checkpoint checkpoint)
    {
        lock (_gate)
        {
            _checkpoint = checkpoint;
            Monitor.Pulse(_gate);
        }
    }

    /// <summary>Says that nothing more comes.</summary>
    public void Complete()
    {
        lock (_gate)
        {
            _completed = true;
            Monitor.Pulse(_gate);
        }
    }

    /// <summary>Says that nothing more comes, and that what waits must not be written: the loop has failed.</summary>
    public void Abandon()
    {
        lock (_gate)
        {
            (_blocks, _hashes, _checkpoint) = ([], [], null);
            _completed = true;
            Monitor.Pulse(_gate);
        }
    }

    /// <summary>Commits until <see cref="Complete"/> was called and everything is durable. On a thread of its own,
    /// since a flush blocks.</summary>
    /// <exception cref="StoreFaultException">A commit failed; it is not tried again.</exception>
    public Task RunAsync() => Task.Factory.StartNew(
        Run, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    private void Run()
    {
        while (Take() is { } batch)
        {
            store.Append(batch);
            Commits++;
            persisted(batch);
        }
    }

    /// <summary>Waits until there is something to write.</summary>
    /// <returns>Null when nothing waits and nothing more comes.</returns>
    private LedgerBatch? Take()
    {
        lock (_gate)
        {
            while (_blocks.Count == 0 && _checkpoint is null)
            {
                if (_completed)
                {
                    return null;
                }

                Monitor.Wait(_gate);
            }

            if (_lastPayer > 0 && Payer != _lastPayer && _blocks.Count < LongBatch && !_completed)
            {
                Delays++;
                Monitor.Wait(_gate, moment);
                if (_blocks.Count == 0 && _checkpoint is null)
                {
                    return null;
                }
            }

            _lastPayer = Payer;
            LedgerBatch batch = new(store.Count, _blocks, _hashes, _checkpoint);
            (_blocks, _hashes, _checkpoint) = ([], [], null);
            return batch;
        }
    }
}
