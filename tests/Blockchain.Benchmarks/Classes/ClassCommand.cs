using System.Globalization;
using System.Text.Json;
using Blockchain.Benchmarks.Network;
using Blockchain.Benchmarks.Peers;
using Blockchain.Host;
using Blockchain.Host.Terminal;
using Blockchain.Simulator.Overload;

namespace Blockchain.Benchmarks.Classes;

/// <summary>Runs and reports the class scenarios. They fail unless every client pays.</summary>
internal static class ClassCommand
{
    private const int SimulatedCores = 2;

    private static readonly (string Title, Func<Burst, double> Read)[] BurstRows =
    [
        ("later bursts, transfers/s", burst => burst.Tps),
        ("later bursts, p50, ms", burst => burst.P50Ms),
        ("later bursts, p99, ms", burst => burst.P99Ms),
    ];

    private static readonly (string Title, Func<ClassResult, double> Read)[] Rows =
    [
        ("all joined, s", result => result.JoinSeconds),
        ("cores busy when idle", result => result.IdleCores),
        ("memory of an idle client, MiB", result => result.ClientMiB),
        ("clients that paid", result => result.Paid),
        ("views (membership changes)", result => result.Views),
        ("client -c with one transfer, ms", result => result.OneShotMs),
        ("first burst, p50, ms", result => result.Cold.P50Ms),
        ("first burst, p99, ms", result => result.Cold.P99Ms),
        .. BurstRows.Select(row => (row.Title, (Func<ClassResult, double>)(result => row.Read(result.Warm)))),
    ];

    public static async Task<int> RunAsync(
        BenchOptions options, int clients, Checkout? other, bool asJson, CancellationToken cancel)
    {
        Burst? postgres = options.Postgres ? await MeasurePostgresAsync(options, clients, cancel) : null;

        // The processes are killed, so they leave their diagnostic sockets behind. This directory is deleted.
        Environment.SetEnvironmentVariable("TMPDIR", options.Data);
        Console.Error.WriteLine($"bench: starting {clients} clients; in each burst, all of them pay once");
        ClassResult here = await ClassRun.RunAsync(Checkout.Own, options, clients, cancel);
        ClassResult? there = other is null ? null : await ClassRun.RunAsync(other, options, clients, cancel);
        Console.Out.WriteLine(asJson ? ToJson(new { here, there, postgres }) : Table(Rows, here, there, "there"));
        if (postgres is not null && !asJson)
        {
            Console.Out.WriteLine(Environment.NewLine + Table(BurstRows, here.Warm, postgres, "PostgreSQL"));
        }

        return here.Paid == clients ? ExitCode.Done : ExitCode.Failed;

        string Table<T>((string, Func<T, double>)[] rows, T own, T? baseline, string name)
        {
            string[] header = [$"{clients} clients", ">here", $">{name}", $">here/{name}"];
            TextTable table = new(baseline is null ? header[..2] : header);
            foreach ((string title, Func<T, double> read) in rows)
            {
                double[] values = baseline is null ? [] : [read(baseline), read(own) / read(baseline)];
                table.Add([title, Format(read(own)), .. values.Select(Format)]);
            }

            return string.Join(Environment.NewLine, table.Lines());
        }
    }

    public static int Simulate(int clients, int slowdown, bool asJson)
    {
        ClassOutcome outcome = ClassSimulation.Run(seed: 1, clients, SimulatedCores, slowdown);
        Console.Out.WriteLine(asJson
            ? ToJson(outcome)
            : $"{outcome.Paid} of {clients} paid; {outcome.Views} views, {outcome.Evictions} evictions; "
                + $"virtual time: {outcome.JoinMs} ms to join, then {outcome.PayMs} ms to pay");
        return outcome.Paid == clients && outcome.Agreeing == clients ? ExitCode.Done : ExitCode.Failed;
    }

    private static async Task<Burst> MeasurePostgresAsync(BenchOptions options, int clients, CancellationToken cancel)
    {
        await using PostgresPeer peer = await PostgresPeer.StartAsync(Path.Combine(options.Data, "postgres"), cancel);
        return await peer.MeasureBurstsAsync(clients, options.Rounds, cancel);
    }

    private static string Format(double value) =>
        double.IsFinite(value) ? value.ToString(value >= 99.5 ? "N0" : "G3", CultureInfo.InvariantCulture) : "-";

    private static string ToJson<T>(T value) => JsonSerializer.Serialize(value, JsonSerializerOptions.Web);
}
