using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Blockchain.Benchmarks.Peers;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Benchmarks.Recovery;

/// <summary>How long users wait after something has died.</summary>
/// <param name="Fault">What has happened.</param>
/// <param name="Aim">The longest wait that is wanted, in whole seconds.</param>
/// <param name="Seconds">The longest wait for a settled payment in each run.</param>
/// <param name="Views">The most views that a run has taken.</param>
internal sealed record RecoveryResult(string Fault, int Aim, IReadOnlyList<double> Seconds, int Views)
{
    /// <summary>For people: medians in whole seconds.</summary>
    public static IEnumerable<string> Lines(IEnumerable<RecoveryResult> results)
    {
        TextTable table = new("longest wait for a settled payment", ">median", ">aim", ">views", "runs");
        foreach (RecoveryResult result in results)
        {
            table.Add(
                result.Fault, Text($"{Stats.Median(result.Seconds):0} s"), Text($"{result.Aim} s"),
                Text($"{result.Views}"), string.Join("  ", result.Seconds.Order().Select(run => Text($"{run:0.0}"))));
        }

        return table.Lines();
    }

    /// <summary>One object on one line, for programs.</summary>
    public string ToJson() => JsonSerializer.Serialize(this, JsonSerializerOptions.Web);

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}

/// <summary>Makes each fault happen to real processes that pay, several times, and measures the waits.</summary>
/// <param name="data">A folder for all that runs.</param>
/// <param name="runs">How often each fault happens.</param>
/// <param name="tell">Takes what is being done, for people.</param>
internal sealed class RecoveryRun(string data, int runs, Action<string> tell)
{
    // As long as the wait that a cut or a stranger may cause begins late.
    private static readonly TimeSpan Watch = TimeSpan.FromSeconds(2);

    private static readonly Fault[] Faults =
    [
        new("a client is killed", 1, async (network, _) =>
        {
            long now = Stopwatch.GetTimestamp();
            await network.Victim.KillAsync();
            return now;
        }, StartVictimAsync),
        new("a client stands still", 3, async (network, _) =>
        {
            await network.Victim.Process.PauseAsync();
            return Stopwatch.GetTimestamp();
        }, static (network, _) => network.Victim.Process.ResumeAsync()),
        new("a stranger joins and opens no link", 0, async (network, cancel) =>
        {
            long now = Stopwatch.GetTimestamp();
            await network.SendStrangerAsync(cancel);
            return now;
        }),
        new("all links of a client are cut for half a second", 1, async (network, cancel) =>
        {
            long now = Stopwatch.GetTimestamp();
            await network.CutAsync(cancel);
            return now;
        }),
        new("the bank is killed and started again, from when it listens", 1, async (network, cancel) =>
        {
            await network.RestartBankAsync(cancel);
            return Stopwatch.GetTimestamp();
        }),
        new("the bank and a client are killed, and the bank started again", 2, async (network, cancel) =>
        {
            long now = Stopwatch.GetTimestamp();
            await network.Victim.KillAsync();
            await network.RestartBankAsync(cancel);
            return now;
        }, StartVictimAsync),
        new("the bank's machine falls silent, and another bank takes over", 2, async (network, _) =>
        {
            await network.HangBankAsync();
            return Stopwatch.GetTimestamp();
        }, static (network, cancel) => network.WakeBankAsync(cancel), NeedsStore: true),
    ];

    /// <summary>Measures all faults. What needs PostgreSQL is left out where there is none.</summary>
    public async Task<IReadOnlyList<RecoveryResult>> RunAsync(CancellationToken cancellation)
    {
        List<RecoveryResult> results = [];
        foreach (Fault fault in Faults)
        {
            if (fault.NeedsStore && !PostgresServer.IsInstalled)
            {
                tell($"{fault.What}: left out, since no PostgreSQL server is on this machine (Debian: postgresql)");
                continue;
            }

            tell($"{fault.What}, {runs} times");
            string folder = Path.Combine(data, string.Create(CultureInfo.InvariantCulture, $"{results.Count}"));
            await using PostgresServer? server = fault.NeedsStore
                ? await PostgresServer.StartAsync(Path.Combine(folder, "server"), cancellation)
                : null;
            await using RecoveryNetwork network = new(folder, server?.ConnectionString);
            await network.StartAsync(cancellation);
            results.Add(await RunAsync(network, fault, cancellation));

            // What was measured is kept when a later fault ends the run.
            RecoveryResult.Lines([results[^1]]).Skip(1).ToList().ForEach(tell);
        }

        return results;
    }

    private async Task<RecoveryResult> RunAsync(
        RecoveryNetwork network, Fault fault, CancellationToken cancellation)
    {
        List<double> seconds = [];
        int views = 0;
        for (int run = 0; run < runs; run++)
        {
            await WaitAsync(Stopwatch.GetTimestamp(), network.Others.Append(network.Victim));
            int epoch = await network.ReadEpochAsync(cancellation);
            seconds.Add((await WaitAsync(await fault.StrikeAsync(network, cancellation), network.Others)).TotalSeconds);
            views = Math.Max(views, await network.ReadEpochAsync(cancellation) - epoch);
            await (fault.MendAsync?.Invoke(network, cancellation) ?? Task.CompletedTask);
        }

        return new RecoveryResult(fault.What, fault.Aim, seconds, views);

        async Task<TimeSpan> WaitAsync(long since, IEnumerable<Payer> payers) => (await Task.WhenAll(
            payers.Select(payer => payer.LongestWaitAsync(since, Watch, cancellation)))).Max();
    }

    private static Task StartVictimAsync(RecoveryNetwork network, CancellationToken cancellation)
    {
        network.Victim.Start();
        return Task.CompletedTask;
    }

    /// <param name="Aim">In whole seconds.</param>
    /// <param name="StrikeAsync">Makes it happen, and tells from when users wait.</param>
    /// <param name="MendAsync">Makes it good again.</param>
    /// <param name="NeedsStore">Whether a second bank is needed.</param>
    private sealed record Fault(
        string What, int Aim, Func<RecoveryNetwork, CancellationToken, Task<long>> StrikeAsync,
        Func<RecoveryNetwork, CancellationToken, Task>? MendAsync = null, bool NeedsStore = false);
}
