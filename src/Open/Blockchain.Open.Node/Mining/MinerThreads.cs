using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Pool;
using Blockchain.Open.Core.Proof;

namespace Blockchain.Open.Node.Mining;

/// <summary>
/// Looks for blocks on threads of low priority, a range of nonces at a time. A new template counts from the next range
/// on, that is within a fraction of a second. Each search has a random extra nonce, so that threads and
/// nodes with the same reward address do distinct work.
/// </summary>
/// <param name="slow">How long a block that was found is held back, to show forks.</param>
/// <param name="found">Gets every block and what it was found on, on any thread.</param>
internal sealed class MinerThreads(
    int threads, TimeSpan slow, Action<BlockTemplate, Block> found, NodeCounters counters, TimeProvider time)
    : IDisposable
{
    private const double MaxJitter = 0.25;
    private const uint Range = 1 << 18;
    private const uint FirstRange = 1 << 10;
    // A monitor and no Lock: threads wait on it.
    private readonly object _gate = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly List<Thread> _threads = [];
    private Job? _job;
    private BlockTemplate? _last;
    private Task _held = Task.CompletedTask;

    /// <summary>Mines on this instead of what was mined before.</summary>
    public void Mine(BlockTemplate template)
    {
        lock (_gate)
        {
            _job = new Job(template);
            _last = template;
            Monitor.PulseAll(_gate);
            while (_threads.Count < threads && !_stop.IsCancellationRequested)
            {
                int index = _threads.Count;
                Thread thread = new(Run)
                {
                    IsBackground = true,
                    Name = $"miner {index}",
                    Priority = ThreadPriority.BelowNormal,
                };
                _threads.Add(thread);
                thread.Start();
            }
        }
    }

    /// <summary>Looks for another block on the last template, unless there is a newer one: the one that was found was
    /// not taken.</summary>
    /// <param name="template">The template that it was found on.</param>
    public void Retry(BlockTemplate template)
    {
        lock (_gate)
        {
            if (_job is null && ReferenceEquals(_last, template))
            {
                _job = new Job(template);
                Monitor.PulseAll(_gate);
            }
        }
    }

    /// <summary>Mines nothing until the next template.</summary>
    public void Pause()
    {
        lock (_gate)
        {
            _job = null;
            _last = null;
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        lock (_gate)
        {
            _stop.Cancel();
            _job = null;
            Monitor.PulseAll(_gate);
        }

        _threads.ForEach(static thread => thread.Join());
        _stop.Dispose();
    }

    private void Run()
    {
        while (WaitForJob() is { } job)
        {
            while (ReferenceEquals(Volatile.Read(ref _job), job))
            {
                ulong extra = (ulong)Random.Shared.NextInt64();
                if (Search(job, extra) is { } header)
                {
                    Found(job, header, extra);
                }
            }
        }
    }

    private Job? WaitForJob()
    {
        lock (_gate)
        {
            while (_job is null && !_stop.IsCancellationRequested)
            {
                Monitor.Wait(_gate);
            }

            return _stop.IsCancellationRequested ? null : _job;
        }
    }

    private Header? Search(Job job, ulong extra)
    {
        Header header = job.Template.HeaderWith(extra);
        uint range = FirstRange;
        for (ulong nonce = 0; nonce <= uint.MaxValue; nonce += range)
        {
            if (!ReferenceEquals(Volatile.Read(ref _job), job))
            {
                return null;
            }

            range = nonce == 0 ? FirstRange : Range;
            range = (uint)Math.Min(range, (ulong)uint.MaxValue - nonce + 1);
            uint? hit = FastestMiner.Search(header, (uint)nonce, range);
            counters.Count(NodeCounters.Hashes, string.Empty, hit is { } at ? at - (uint)nonce + 1 : range);
            if (hit is { } value)
            {
                return header with { Nonce = value };
            }
        }

        return null;
    }

    // One block a template: the threads wait for the next one while it is held back and judged.
    private void Found(Job job, Header header, ulong extra)
    {
        lock (_gate)
        {
            if (!ReferenceEquals(_job, job))
            {
                return;
            }

            _job = null;
        }

        counters.Count(NodeCounters.BlocksMined);
        Block block = job.Template.ToBlock(header, extra);
        if (slow == TimeSpan.Zero)
        {
            found(job.Template, block);
        }
        else
        {
            lock (_gate)
            {
                _held = HoldBackAsync(job.Template, block, _held);
            }
        }
    }

    private async Task HoldBackAsync(BlockTemplate template, Block block, Task previous)
    {
        // With easy blocks and equal delays, rival miners would otherwise stay tied forever.
        TimeSpan delay = slow * (1 + (Random.Shared.NextDouble() * MaxJitter));

        // Blocks are announced in the order in which they were mined, and never under the caller's lock.
        await Task.WhenAll(Task.Delay(delay, time, _stop.Token), previous)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ForceYielding);
        if (!_stop.IsCancellationRequested)
        {
            found(template, block);
        }
    }

    private sealed record Job(BlockTemplate Template);
}
