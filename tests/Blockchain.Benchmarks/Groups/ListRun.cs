using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using Blockchain.Benchmarks.Network;
using Blockchain.Commands.Processes;
using Blockchain.Host;

namespace Blockchain.Benchmarks.Groups;

/// <summary><c>scripts/bench --list</c>: checks one payment list with two checkouts in turn.</summary>
internal static class ListRun
{
    private const double MaxRatio = 1.2;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(10);
    private static readonly string[] Payees = ["ann", "bob"];
    private static readonly string[] Teams = ["red", "green", "blue"];

    /// <returns>Failed if this checkout takes more than <see cref="MaxRatio"/> times as long.</returns>
    public static async Task<int> RunAsync(
        BenchOptions options, int rows, Checkout other, bool asJson, CancellationToken cancel)
    {
        // The unused columns have one value, a few values, and a value for each row.
        string list = Path.Combine(options.Data, "list.csv");
        await File.WriteAllLinesAsync(
            list,
            Enumerable.Range(0, rows)
                .Select(i => $"{Payees[i % 2]},{1 + (i % 97)}.50,pay-{i},order {i},EUR,{Teams[i % 3]},m{i}@example.org")
                .Prepend("to,amount,key,memo,currency,team,email"),
            cancel);
        List<(double, double)> rounds = [];
        for (int round = 0; round < options.Rounds; round++)
        {
            bool isOwnFirst = round % 2 == 0;
            double first = await MeasureAsync(isOwnFirst ? Checkout.Own : other, list, rows, cancel);
            double second = await MeasureAsync(isOwnFirst ? other : Checkout.Own, list, rows, cancel);
            rounds.Add(isOwnFirst ? (first, second) : (second, first));
        }

        (double here, double there, double ratio) = Compared.Of(rounds);
        Console.Out.WriteLine(asJson
            ? new JsonObject { ["rows"] = rows, ["here_s"] = here, ["there_s"] = there, ["ratio"] = ratio }
                .ToJsonString()
            : string.Create(
                CultureInfo.InvariantCulture,
                $"{rows} rows: {here:0.00} s here, {there:0.00} s there, ratio {ratio:0.00} (at most {MaxRatio})"));
        return ratio <= MaxRatio ? ExitCode.Done : ExitCode.Failed;
    }

    /// <summary>The seconds from the command to the end of its table, in a client that has just started.</summary>
    private static async Task<double> MeasureAsync(Checkout checkout, string list, int rows, CancellationToken cancel)
    {
        string data = Path.Combine(Path.GetDirectoryName(list)!, Path.GetRandomFileName());
        await using ChildProcess bank = checkout.Start(
            "a bank", "bank", "--with-parent", "--json", "--listen", "127.0.0.1:0", "--deposit", "100000000",
            "--data", data);
        string address = (string)JsonNode.Parse(await bank.ReadAsync(Timeout, cancel))!["address"]!;
        foreach (string name in Payees)
        {
            await using ChildProcess payee = Start(name);
            await AskAsync(payee, "balance", ".00");
        }

        await using ChildProcess payer = Start("club");
        await AskAsync(payer, "balance", ".00");
        long start = Stopwatch.GetTimestamp();
        await AskAsync(payer, $"pay \"{list}\" --dry-run", $"in all: {rows} READY");
        return Stopwatch.GetElapsedTime(start).TotalSeconds;

        ChildProcess Start(string name) =>
            checkout.Start(name, "client", "--name", name, "--bank", address, "--data", data);

        async Task AskAsync(ChildProcess client, string command, string last)
        {
            await client.SendAsync(command);
            while (!(await client.ReadAsync(Timeout, cancel)).Contains(last, StringComparison.Ordinal))
            {
                // A refused command ends the client, which fails the run.
            }
        }
    }
}
