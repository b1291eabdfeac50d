using System.Text.Json;
using Blockchain.Benchmarks.Network;
using Blockchain.Host;
using Blockchain.Host.Terminal;
using Blockchain.Simulator.Overload;

namespace Blockchain.Benchmarks.Classes;

/// <summary>Runs and reports the class scenarios. They fail unless every client pays.</summary>
internal static class ClassCommand
{
    private const int SimulatedCores = 2;

    private static readonly (string Title, Func<ClassResult, double> Read)[] Rows =
    [
        ("all joined, s", result => result.JoinSeconds),
        ("cores busy when idle", result => result.IdleCores),
        ("memory of an idle client, MiB", result => result.ClientMiB),
        ("clients that paid", result => result.Paid),
        ("all pay at once, p50, ms", result => result.P50Ms),
        ("all pay at once, p99, ms", result => result.P99Ms),
        ("views", result => result.Views),
        ("one-shot transfer, ms", result => result.OneShotMs),
    ];

    public static async Task<int> RunAsync(
        BenchOptions options, int clients, Checkout? other, bool asJson, CancellationToken cancel)
    {
        ClassResult here = await ClassRun.RunAsync(Checkout.Own, options, clients, cancel);
        ClassResult? there = other is null ? null : await ClassRun.RunAsync(other, options, clients, cancel);
        string[] header = [$"{clients} clients", ">here", ">there", ">ratio"];
        TextTable table = new(there is null ? header[..2] : header);
        foreach ((string title, Func<ClassResult, double> read) in Rows)
        {
            double[] values = there is null ? [read(here)] : [read(here), read(there), read(here) / read(there)];
            table.Add([title, .. values.Select(value => FormattableString.Invariant($"{value:0.##}"))]);
        }

        Console.Out.WriteLine(asJson ? ToJson(new { here, there }) : string.Join(Environment.NewLine, table.Lines()));
        return here.Paid == clients ? ExitCode.Done : ExitCode.Failed;
    }

    public static int Simulate(int clients, int slowdown, bool asJson)
    {
        ClassOutcome outcome = ClassSimulation.Run(seed: 1, clients, SimulatedCores, slowdown);
        Console.Out.WriteLine(asJson
            ? ToJson(outcome)
            : $"{outcome.Paid} of {clients} paid; {outcome.Views} views, {outcome.Evictions} evictions; "
                + $"virtual time: {outcome.JoinMs} ms to join, {outcome.PayMs} ms to pay");
        return outcome.Paid == clients && outcome.Agreeing == clients ? ExitCode.Done : ExitCode.Failed;
    }

    private static string ToJson<T>(T value) => JsonSerializer.Serialize(value, JsonSerializerOptions.Web);
}
