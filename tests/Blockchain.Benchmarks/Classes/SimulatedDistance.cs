using System.Text.Json;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;
using Blockchain.Tests.Overload;

namespace Blockchain.Benchmarks.Classes;

/// <summary>Runs and reports the simulated scenarios at a distance. They fail unless every payment settles once, all
/// chains agree, and no client reports a fault or an unreachable bank.</summary>
/// <param name="minutes">How long the followers pay and sleep; 0 for the three short scenarios instead.</param>
internal sealed class SimulatedDistance(TimeSpan roundTrip, int minutes)
{
    private static readonly (string Title, Func<DistanceOutcome, double> Read)[] Rows =
    [
        ("p50, round trips", outcome => outcome.P50),
        ("p99, round trips", outcome => outcome.P99),
        ("worst, round trips", outcome => outcome.Worst),
        ("lock messages per payment", outcome => outcome.LockMessages),
        ("views", outcome => outcome.Views),
        ("payments", outcome => outcome.Payments),
        ("settled exactly once", outcome => outcome.SettledOnce),
        ("interrupted by sleep, not timed", outcome => outcome.Interrupted),
        ("reports of an unreachable bank", outcome => outcome.Unreachable),
        ("other faults", outcome => outcome.Faults),
        ("chains that agree", outcome => outcome.Agreeing),
    ];

    public int Run(int followers, int slowdown, bool asJson)
    {
        DistanceSimulation simulation = new(seed: 1, followers, (int)roundTrip.TotalMilliseconds, slowdown);
        OrderedDictionary<string, DistanceOutcome> outcomes = minutes > 0
            ? new() { ["sleeping"] = simulation.PayAndSleep(minutes) }
            : new()
            {
                ["alone"] = simulation.PayAlone(),
                ["burst"] = simulation.PayAtOnce(),
                ["freezing"] = simulation.PayAndFreeze(),
            };
        TextTable table = new([$"{followers} simulated followers", .. outcomes.Keys.Select(name => $">{name}")]);
        foreach ((string title, Func<DistanceOutcome, double> read) in Rows)
        {
            table.Add([title, .. outcomes.Values.Select(read).Select(ClassCommand.Format)]);
        }

        Console.Out.WriteLine(asJson
            ? JsonSerializer.Serialize(outcomes, JsonSerializerOptions.Web)
            : string.Join(Environment.NewLine, table.Lines()));
        bool isSound = outcomes.Values.All(outcome => outcome is { Unreachable: 0, Faults: 0 }
            && outcome.SettledOnce == outcome.Payments && outcome.Agreeing == followers);
        return isSound ? ExitCode.Done : ExitCode.Failed;
    }
}
