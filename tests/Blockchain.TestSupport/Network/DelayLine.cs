using System.Diagnostics;

namespace Blockchain.Benchmarks.Distance;

/// <summary>The timer that all proxies share. It has its own thread, because <see cref="Task.Delay(TimeSpan)"/> follows
/// a coarse clock and then waits for the thread pool.</summary>
internal sealed class DelayLine : IDisposable
{
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly PriorityQueue<TaskCompletionSource, TimeSpan> _waiting = new();
    private bool _isDisposed;

    public DelayLine(TimeSpan roundTrip)
    {
        RoundTrip = roundTrip;
        new Thread(Run) { IsBackground = true }.Start();
    }

    public TimeSpan RoundTrip { get; }

    public TimeSpan Now => _clock.Elapsed;

    /// <summary>Completes half a round trip after <paramref name="sent"/>. Continuations run on the timer's thread, and
    /// must not block.</summary>
    public Task ArrivalAsync(TimeSpan sent)
    {
        TaskCompletionSource arrival = new();
        lock (_waiting)
        {
            _waiting.Enqueue(arrival, sent + (RoundTrip / 2));
            if (_waiting.Peek() == arrival)
            {
                Monitor.Pulse(_waiting);
            }
        }

        return arrival.Task;
    }

    public void Dispose()
    {
        lock (_waiting)
        {
            _isDisposed = true;
            Monitor.Pulse(_waiting);
        }
    }

    private void Run()
    {
        while (WaitForNext() is { } arrival)
        {
            arrival.SetResult();
        }
    }

    private TaskCompletionSource? WaitForNext()
    {
        lock (_waiting)
        {
            while (!_isDisposed)
            {
                // A wait takes whole milliseconds. Rounding to the nearest one keeps the mean delay right.
                int waitMs = _waiting.TryPeek(out _, out TimeSpan due)
                    ? (int)Math.Max(0, Math.Round((due - Now).TotalMilliseconds))
                    : Timeout.Infinite;
                if (waitMs == 0)
                {
                    return _waiting.Dequeue();
                }

                Monitor.Wait(_waiting, waitMs);
            }

            return null;
        }
    }
}
