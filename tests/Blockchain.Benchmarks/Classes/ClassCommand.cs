using System.Globalization;
using System.Text.Json;
using Blockchain.Benchmarks.Network;
using Blockchain.Benchmarks.Peers;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;
using Blockchain.Tests.Overload;

namespace Blockchain.Benchmarks.Classes;

/// <summary>Runs and reports the class scenarios. They fail unless every client pays.</summary>
internal static class ClassCommand
{
    private const int SimulatedCores = 2;
    private const int SimulatedPayers = 100;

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

    private static readonly (string Title, Func<FollowerResult, double> Read)[] FollowerRows =
    [
        ("transfer beside 2 idle, ms", result => result.BesideTwoMs),
        ("transfer beside all, ms", result => result.BesideAllMs),
        ("ratio of these", result => result.BesideAllMs / result.BesideTwoMs),
        ("cores busy when idle", result => result.IdleCores),
        ("an idle client's own transfer, ms", result => result.FirstMs),
        ("all pay: at a time", result => result.AtATime),
        ("first time: paid", result => result.Cold.Paid),
        ("first time: 99% done after, ms", result => result.Cold.P99Ms),
        ("second time: paid", result => result.Warm.Paid),
        ("second time: 99% done after, ms", result => result.Warm.P99Ms),
        ("transfer after one freezes, ms", result => result.FrozenMs),
        ("transfer after one is killed, ms", result => result.KilledMs),
        ("views that these two caused", result => result.Views),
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
        Console.Out.WriteLine(
            asJson ? ToJson(new { here, there, postgres }) : Table(clients, Rows, here, there, "there"));
        if (postgres is not null && !asJson)
        {
            Console.Out.WriteLine(
                Environment.NewLine + Table(clients, BurstRows, here.Warm, postgres, "PostgreSQL"));
        }

        return here.Paid == clients ? ExitCode.Done : ExitCode.Failed;
    }

    /// <summary>Measures idle followers, with another checkout's idle members as the baseline if one is given.
    /// </summary>
    public static async Task<int> RunFollowersAsync(
        BenchOptions options, int clients, Checkout? other, bool asJson, CancellationToken cancel)
    {
        double? postgresMs = options.Postgres ? (await MeasurePostgresAsync(options, 1, cancel)).P50Ms : null;
        Environment.SetEnvironmentVariable("TMPDIR", options.Data);
        Console.Error.WriteLine($"bench: one member pays beside 2 idle clients, and then beside {clients}");
        FollowerResult here = await FollowerRun.RunAsync(Checkout.Own, options, clients, follow: true, cancel);
        FollowerResult? there =
            other is null ? null : await FollowerRun.RunAsync(other, options, clients, follow: false, cancel);
        Console.Out.WriteLine(
            asJson ? ToJson(new { here, there, postgresMs }) : Table(clients, FollowerRows, here, there, "there"));
        if (postgresMs is { } lone && !asJson)
        {
            Console.Out.WriteLine($"{Environment.NewLine}a lone payer in PostgreSQL: {Format(lone)} ms");
        }

        bool havePaid = here.Cold.Paid == clients && here.Warm.Paid == clients;
        return havePaid && here.Views == 0 ? ExitCode.Done : ExitCode.Failed;
    }

    public static int Simulate(int clients, int slowdown, bool follow, bool asJson)
    {
        int payers = follow ? Math.Min(clients, SimulatedPayers) : clients;
        ClassOutcome outcome = follow
            ? ClassSimulation.RunFollowers(seed: 1, clients, SimulatedCores, slowdown, payers, atOnce: 5)
            : ClassSimulation.Run(seed: 1, clients, SimulatedCores, slowdown);
        Console.Out.WriteLine(asJson
            ? ToJson(outcome)
            : $"{outcome.Paid} of {payers} paid; {outcome.Views} views, {outcome.Evictions} evictions; "
                + $"virtual time: {outcome.JoinMs} ms to join, then {outcome.PayMs} ms to pay");
        return outcome.Paid == payers && outcome.Agreeing == clients ? ExitCode.Done : ExitCode.Failed;
    }

    private static async Task<Burst> MeasurePostgresAsync(BenchOptions options, int clients, CancellationToken cancel)
    {
        await using PostgresPeer peer = await PostgresPeer.StartAsync(Path.Combine(options.Data, "postgres"), cancel);
        return await peer.MeasureBurstsAsync(clients, options.Rounds, cancel);
    }

    private static string Table<T>(int clients, (string, Func<T, double>)[] rows, T own, T? baseline, string name)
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

    public static string Format(double value) =>
        double.IsFinite(value) ? value.ToString(value >= 99.5 ? "N0" : "G3", CultureInfo.InvariantCulture) : "-";

    private static string ToJson<T>(T value) => JsonSerializer.Serialize(value, JsonSerializerOptions.Web);
}
