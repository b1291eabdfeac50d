using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using Blockchain.Benchmarks.Network;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.Infrastructure;

namespace Blockchain.Benchmarks.Groups;

/// <summary>How long the treasurer's commands take for a group, from the start of their processes.</summary>
internal sealed record GroupTimes(int Members, double ImportSeconds, double ReportSeconds);

/// <summary><c>scripts/bench --import</c>: imports a group and ten times that group, and reports on each.</summary>
internal static class ImportRun
{
    public const int Growth = 10;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(10);

    /// <returns>Failed if the smaller import takes a minute, or a command grows faster than the group.</returns>
    public static async Task<int> RunAsync(BenchOptions options, int members, bool asJson, CancellationToken cancel)
    {
        List<GroupTimes> rounds = [];
        for (int round = 0; round < 2 * options.Rounds; round++)
        {
            string data = Directory.CreateDirectory(Path.Combine(options.Data, $"{round}")).FullName;
            rounds.Add(await MeasureAsync(data, round % 2 == 0 ? members : Growth * members, cancel));
        }

        (GroupTimes small, GroupTimes large) = (Median(members), Median(Growth * members));
        (double import, double report) =
            (large.ImportSeconds / small.ImportSeconds, large.ReportSeconds / small.ReportSeconds);
        Console.Out.WriteLine(asJson
            ? new JsonObject
            {
                ["members"] = new JsonArray(small.Members, large.Members),
                ["import_s"] = new JsonArray(small.ImportSeconds, large.ImportSeconds),
                ["report_s"] = new JsonArray(small.ReportSeconds, large.ReportSeconds),
                ["import_ratio"] = import,
                ["report_ratio"] = report,
            }.ToJsonString()
            : string.Create(CultureInfo.InvariantCulture, $"""
                members  {small.Members,8}  {large.Members,8}  ratio ({Growth} is linear)
                import   {small.ImportSeconds,6:0.00} s  {large.ImportSeconds,6:0.00} s  {import,5:0.0}
                report   {small.ReportSeconds,6:0.00} s  {large.ReportSeconds,6:0.00} s  {report,5:0.0}
                """));
        return small.ImportSeconds < 60 && Math.Max(import, report) <= Growth ? ExitCode.Done : ExitCode.Failed;

        GroupTimes Median(int size) => new(
            size, Stats.Median(rounds.Where(each => each.Members == size).Select(each => each.ImportSeconds)),
            Stats.Median(rounds.Where(each => each.Members == size).Select(each => each.ReportSeconds)));
    }

    private static async Task<GroupTimes> MeasureAsync(string data, int members, CancellationToken cancel)
    {
        string list = Path.Combine(data, "members.csv");
        await File.WriteAllLinesAsync(
            list,
            [
                "name,display name,balance,limit,guardians,allowance", "club,The Club,0,,,",
                .. Enumerable.Range(1, members - 1).Select(i =>
                    $"m{i},Member {i},{(i % 5 == 0 ? -i : i)}.50,100,2 club m{(i % (members - 1)) + 1},club 300"),
            ],
            cancel);
        await using ChildProcess bank = Checkout.Own.Start(
            "a bank", ["bank", "--with-parent", "--json", "--listen", "127.0.0.1:0", "--data", data]);
        string address = (string)JsonNode.Parse(await bank.ReadAsync(Timeout, cancel))!["address"]!;
        return new GroupTimes(
            members,
            await TimeAsync(["admin", "import", list, "--data", data], $"{members} invitations", cancel),
            await TimeAsync(["report", address, "--data", data], $"m{members - 1} ", cancel));
    }

    /// <param name="last">Text near the end of the output. A process that ends without it fails the run.</param>
    private static async Task<double> TimeAsync(string[] arguments, string last, CancellationToken cancel)
    {
        long start = Stopwatch.GetTimestamp();
        await using ChildProcess command = Checkout.Own.Start(arguments[0], arguments);
        string line;
        do
        {
            line = await command.ReadAsync(Timeout, cancel);
        }
        while (!line.Contains(last, StringComparison.Ordinal));

        return Stopwatch.GetElapsedTime(start).TotalSeconds;
    }
}
