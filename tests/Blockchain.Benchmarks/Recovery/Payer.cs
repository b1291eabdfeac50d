using System.Diagnostics;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.Infrastructure;

namespace Blockchain.Benchmarks.Recovery;

/// <summary>A client whose user pays one cent after another, and notes how long each takes to settle.</summary>
/// <param name="start">Starts its process, for the first time or again.</param>
/// <param name="to">Whom it pays.</param>
internal sealed class Payer(Func<ChildProcess> start, string to) : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(10);
    private readonly List<(long Began, long Settled)> _paid = [];
    private Task _paying = Task.CompletedTask;

    /// <summary>Its process in this life.</summary>
    public ChildProcess Process { get; private set; } = null!;

    /// <summary>Starts it, and has it pay.</summary>
    public void Start()
    {
        Process = start();
        _paying = PayAsync(Process);
    }

    /// <summary>Ends it as a loss of power would.</summary>
    public async Task KillAsync()
    {
        await Process.KillAsync();
        await _paying;
        await Process.DisposeAsync();
    }

    /// <summary>The longest that a payment has waited since a moment.</summary>
    /// <param name="since">Time before it does not count.</param>
    /// <param name="watch">Waits until a payment has settled that was begun so long after that moment.</param>
    /// <exception cref="CliException">The client has ended, or does not answer.</exception>
    public async Task<TimeSpan> LongestWaitAsync(long since, TimeSpan watch, CancellationToken cancellation)
    {
        while (true)
        {
            lock (_paid)
            {
                if (_paid is [.., (var last, _)] && last >= since && Stopwatch.GetElapsedTime(since, last) >= watch)
                {
                    return _paid.Where(paid => paid.Settled > since)
                        .Max(paid => Stopwatch.GetElapsedTime(Math.Max(paid.Began, since), paid.Settled));
                }
            }

            if (_paying.IsCompleted)
            {
                await _paying;
                await Process.EnsureRunningAsync();
            }

            await Task.Delay(Pause, cancellation);
        }
    }

    /// <summary>The latencies, in ticks, of the settled payments that were under way between two moments.</summary>
    public long[] Latencies(long from, long to = long.MaxValue)
    {
        lock (_paid)
        {
            return [.. _paid.Where(paid => paid.Settled > from && paid.Began < to)
                .Select(paid => paid.Settled - paid.Began)];
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await Process.DisposeAsync();
        await _paying.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task PayAsync(ChildProcess process)
    {
        while (!process.HasEnded)
        {
            long began = Stopwatch.GetTimestamp();
            if (await AskAsync(process) is { } answer && answer.Contains("SUCCESS", StringComparison.Ordinal))
            {
                lock (_paid)
                {
                    _paid.Add((began, Stopwatch.GetTimestamp()));
                }
            }

            await Task.Delay(Pause);
        }
    }

    /// <returns>Null when the process was killed meanwhile.</returns>
    private async Task<string?> AskAsync(ChildProcess process)
    {
        try
        {
            await process.SendAsync($"transfer {to} 0.01");
            while (true)
            {
                // What became of payments of an earlier life is told, too.
                string line = await process.ReadAsync(Patience, CancellationToken.None);
                if (!line.Contains("\"earlier\"", StringComparison.Ordinal))
                {
                    return line;
                }
            }
        }
        catch (CliException) when (process.HasEnded)
        {
            return null;
        }
    }
}
