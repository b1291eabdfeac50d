using System.Threading.Channels;
using Blockchain.Client.Links;
using Blockchain.Core.Tracing;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.Lectures;

/// <summary>Sends the steps of a phone on the stage to the bank, for the projector. The client's loop never waits for
/// it: if the bank is slow, steps are dropped, and their missing numbers tell the projector so.</summary>
internal sealed class StepReporter(IClassApi bank, BankClock clock, TimeProvider time)
{
    public const int Capacity = 256;

    private static readonly TimeSpan BatchDelay = TimeSpan.FromMilliseconds(150);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(5);

    private readonly Channel<(long Number, ClientStep Step)> _steps =
        Channel.CreateBounded<(long, ClientStep)>(Capacity);

    // Random, so that the steps after a reload or a pause do not seem to continue the earlier ones.
    private long _next = Random.Shared.NextInt64(long.MaxValue / 2);
    private volatile bool _isStopped;

    /// <summary>Called on the client's loop.</summary>
    public void Record(ClientStep step)
    {
        long number = _next++;
        if (!clock.IsStale)
        {
            _steps.Writer.TryWrite((number, step with { TimeMs = clock.NowMs }));
        }
    }

    public void Stop()
    {
        _isStopped = true;
        _steps.Writer.TryComplete();
    }

    public async Task RunAsync()
    {
        while (await _steps.Reader.WaitToReadAsync())
        {
            await Task.Delay(BatchDelay, time);
            StepBatch batch = TakeBatch();
            while (!_isStopped && !await TrySendAsync(batch))
            {
                await Task.Delay(RetryDelay, time);
            }
        }
    }

    private StepBatch TakeBatch()
    {
        _steps.Reader.TryRead(out (long Number, ClientStep Step) first);
        StepBatch batch = new(first.Number, [TraceJson.Write(first.Step)]);
        while (_steps.Reader.TryPeek(out (long Number, ClientStep Step) next)
            && next.Number == batch.First + batch.Lines.Length
            && batch with { Lines = [.. batch.Lines, TraceJson.Write(next.Step)] } is var longer && longer.Fits())
        {
            batch = longer;
            _steps.Reader.TryRead(out _);
        }

        return batch;
    }

    /// <returns>False if a retry may succeed.</returns>
    private async Task<bool> TrySendAsync(StepBatch batch)
    {
        using CancellationTokenSource timeout = new(CallTimeout, time);
        try
        {
            await bank.ReportAsync(batch, timeout.Token);
            return true;
        }
        catch (Exception fault) when (BankCalls.IsExpected(fault))
        {
            return fault is ApiException { Status: >= 400 and < 500 and not 429 };
        }
    }
}
