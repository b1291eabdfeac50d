using System.Diagnostics;
using System.Net.Sockets;
using Blockchain.Infrastructure;
using Grpc.Core;

namespace Blockchain.Benchmarks.Callers;

/// <summary>Measures rounds of payments through one system, with a thread and a connection for each caller.</summary>
internal sealed class CallerLoad(string name, IPaymentSystem system)
{
    /// <summary>The baselines have an account for each caller, and one more.</summary>
    public const int MaxCallers = 255;

    private static readonly TimeSpan MeterInterval = TimeSpan.FromMilliseconds(500);

    private readonly long[] _paid = new long[MaxCallers];

    public string Name => name;

    /// <exception cref="CliException">A payment failed, or a balance is wrong afterward.</exception>
    public async Task<CallerFigures> RunAsync(int callers, TimeSpan duration, CancellationToken cancel)
    {
        List<ICaller> connections = [];
        try
        {
            for (int caller = 0; caller < callers; caller++)
            {
                connections.Add(system.Connect(caller));
            }

            for (int i = 0; i < system.WarmUpPayments; i++)
            {
                await PayAsync(connections, TimeSpan.Zero, cancel);
            }

            CallerFigures figures = await MeasureAsync(connections, duration, cancel);
            return await system.HasBalancesAsync(_paid, cancel)
                ? figures
                : throw new CliException(ExitCode.Integrity, $"the balances of {name} do not match its payments.");
        }
        catch (CliException) when (cancel.IsCancellationRequested)
        {
            // Ctrl-C also stops the servers.
            throw new OperationCanceledException(cancel);
        }
        catch (Exception fault) when (fault is SocketException or RpcException)
        {
            cancel.ThrowIfCancellationRequested();
            throw new CliException(ExitCode.Failed, $"a connection to {name} failed: {fault.Message}");
        }
        finally
        {
            connections.ForEach(connection => connection.Dispose());
        }
    }

    private async Task<CallerFigures> MeasureAsync(List<ICaller> callers, TimeSpan duration, CancellationToken cancel)
    {
        UsageMeter meter = new(system.ProcessIds);
        (double cpuBefore, long switchesBefore) = meter.Read();
        TimeSpan ownBefore = Environment.CpuUsage.TotalTime;
        Task<(long[], TimeSpan)> paying = PayAsync(callers, duration, cancel);
        while (await Task.WhenAny(paying, Task.Delay(MeterInterval, CancellationToken.None)) != paying)
        {
            meter.Read();
        }

        (long[] latencies, TimeSpan elapsed) = await paying;
        TimeSpan own = Environment.CpuUsage.TotalTime - ownBefore;
        (double cpu, long switches) = meter.Read();
        double count = latencies.Length;
        return new CallerFigures(
            count / elapsed.TotalSeconds, Stats.Percentile(latencies, 0.5) / 1e3,
            Stats.Percentile(latencies, 0.99) / 1e3, (cpu - cpuBefore) / count, (switches - switchesBefore) / count,
            own.TotalMilliseconds / count);
    }

    /// <summary>Every caller pays at least once, and finishes the payment that is open when the time is up.</summary>
    private async Task<(long[] Latencies, TimeSpan Elapsed)> PayAsync(
        List<ICaller> callers, TimeSpan duration, CancellationToken cancel)
    {
        Stopwatch watch = new();
        using Barrier ready = new(callers.Count, _ => watch.Start());
        List<long>[] all = await Task.WhenAll(callers.Select((_, caller) => Task.Factory.StartNew(
            () => Pay(caller), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)));
        watch.Stop();
        return ([.. all.SelectMany(latencies => latencies)], watch.Elapsed);

        List<long> Pay(int caller)
        {
            List<long> latencies = [];
            ready.SignalAndWait(cancel);
            do
            {
                cancel.ThrowIfCancellationRequested();
                long start = watch.ElapsedTicks;
                callers[caller].Pay();
                latencies.Add(watch.ElapsedTicks - start);
            }
            while (watch.Elapsed < duration);

            _paid[caller] += latencies.Count;
            return latencies;
        }
    }
}
