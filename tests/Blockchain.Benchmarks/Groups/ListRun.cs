using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using Blockchain.Benchmarks.Network;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.Infrastructure;

namespace Blockchain.Benchmarks.Groups;

/// <summary><c>scripts/bench --list</c>: checks the same lists with two programs in turn.</summary>
internal static class ListRun
{
    private const double MaxRatio = 1.5;
    private const int Members = 200;
    private const string Deposit = "admin deposit";

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(10);
    private static readonly string[] Teams = ["red", "green", "blue"];

    // In deposits, a column with a few values is a question.
    private static readonly string[] Deposits = ["deposit", "--ignore", "team"];

    private static readonly ListCase[] Cases =
    [
        new("pay", [], "to,amount,key,memo", i => $"pay-{i},order {i}"),
        new("collect",
            [
                "--key", "week-12", "--column", "from=household", "--column", "amount=price",
                "--where", "status=delivered",
            ],
            "household,price,status,memo", i => $"{(i % 10 == 9 ? "returned" : "delivered")},order {i}")
        {
            Kept = rows => rows - (rows / 10),
        },
        new(Deposit, ["--key", "statement"], "to,amount,date,memo", i => Dated(2024, i)),
        new(Deposit, ["--key", "statement"], "to,amount,date,memo", i => Dated(2024, i)) { IsOnOldLedger = true },
        new(Deposit, [], "to,amount,date,memo,key", i => $"{Dated(2024, i)},TX{i}") { IsOnOldLedger = true },
    ];

    /// <param name="other">Null for the last release.</param>
    /// <returns>Failed if this checkout takes more than <see cref="MaxRatio"/> times as long for any list.</returns>
    public static async Task<int> RunAsync(
        BenchOptions options, int rows, Checkout? other, bool asJson, CancellationToken cancel)
    {
        (string where, Checkout baseline) =
            other is null ? ($"in {Checkout.ReleaseVersion}", Checkout.Release!) : ("there", other);
        bool isWithinTarget = true;
        foreach (ListCase list in Cases)
        {
            string file = Path.Combine(options.Data, "list.csv");
            await File.WriteAllLinesAsync(file, list.Lines(rows), cancel);
            string old = Path.Combine(options.Data, "old");
            if (list.IsOnOldLedger && !Directory.Exists(old))
            {
                await BuildOldLedgerAsync(baseline, old, rows, cancel);
            }

            List<(double, double)> rounds = [];
            for (int round = 0; round < options.Rounds; round++)
            {
                bool isOwnFirst = round % 2 == 0;
                double first = await MeasureAsync(isOwnFirst ? Checkout.Own : baseline, list, file, rows, cancel);
                double second = await MeasureAsync(isOwnFirst ? baseline : Checkout.Own, list, file, rows, cancel);
                rounds.Add(isOwnFirst ? (first, second) : (second, first));
            }

            (double here, double there, double ratio) = Compared.Of(rounds);
            isWithinTarget &= ratio <= MaxRatio;
            JsonObject json = new()
            {
                ["command"] = list.Command,
                ["rows"] = rows,
                ["derived_keys"] = list.Options.Contains("--key"),
                ["earlier_deposits"] = list.IsOnOldLedger ? rows : 0,
                ["here_s"] = here,
                ["there_s"] = there,
                ["ratio"] = ratio,
            };
            Console.Out.WriteLine(asJson ? json.ToJsonString() : string.Create(
                CultureInfo.InvariantCulture,
                $"{list.Command}{(list.Options is [] ? "" : " --key")}, {rows} rows, {json["earlier_deposits"]} "
                    + $"earlier deposits: {here:0.00} s here, {there:0.00} s {where}, ratio {ratio:0.00} "
                    + $"(at most {MaxRatio})"));
        }

        return isWithinTarget ? ExitCode.Done : ExitCode.Failed;
    }

    /// <summary>The seconds from the command to the end of its table, with a bank and a client that have just started.
    /// A deposit includes the start of its own process.</summary>
    private static async Task<double> MeasureAsync(
        Checkout checkout, ListCase list, string file, int rows, CancellationToken cancel)
    {
        string data = Path.Combine(Path.GetDirectoryName(file)!, Path.GetRandomFileName());
        if (list.IsOnOldLedger)
        {
            return await MeasureOnCopyAsync(checkout, list, file, data, cancel);
        }

        await using ChildProcess bank = checkout.Start(
            "a bank", "bank", "--with-parent", "--json", "--listen", "127.0.0.1:0", "--deposit", "100000000",
            "--data", data);
        string address = (string)JsonNode.Parse(await bank.ReadAsync(Timeout, cancel))!["address"]!;
        await using ChildProcess club =
            checkout.Start("a client", "client", "--name", "club", "--bank", address, "--data", data);
        await AskAsync("balance", ".00");

        // Deposits that are dated before an opening balance would be held.
        (string members, int opening) = (Path.Combine(data, "members.csv"), list.Command == Deposit ? 0 : 100_000);
        await File.WriteAllLinesAsync(
            members,
            Enumerable.Range(0, Members).Select(i => $"member{i},{opening},club 100000")
                .Prepend("name,balance,allowance"),
            cancel);
        await AdminAsync(["import", members, "--yes"], $"in all: {Members} ");
        await AskAsync($"balance member{Members - 1}", $"{opening}.00");

        string ready = $"in all: {list.Kept(rows)} READY";
        long start = Stopwatch.GetTimestamp();
        return list.Command == Deposit
            ? Seconds(await AdminAsync([.. Deposits, file, "--dry-run", .. list.Options], ready))
            : Seconds(await AskAsync($"{list.Command} \"{file}\" --dry-run {string.Join(' ', list.Options)}", ready));

        double Seconds(long end) => Stopwatch.GetElapsedTime(start, end).TotalSeconds;

        async Task<long> AskAsync(string command, string last)
        {
            await club.SendAsync(command);
            return await ReadUntilAsync(club, last, cancel);
        }

        async Task<long> AdminAsync(string[] words, string last)
        {
            await using ChildProcess admin = checkout.Start($"admin {words[0]}", ["admin", .. words, "--data", data]);
            return await ReadUntilAsync(admin, last, cancel);
        }
    }

    // Booking the deposits takes minutes, so it is done once. Half have value dates of the year before. The others have
    // none, so any row may repeat one of them.
    private static async Task BuildOldLedgerAsync(Checkout checkout, string data, int rows, CancellationToken cancel)
    {
        (string members, string deposits) = ($"{data}-members.csv", $"{data}-deposits.csv");
        ListCase old = new(Deposit, [], "to,amount,date,memo", i => i % 2 == 0 ? Dated(2023, i) : ",cash");
        await File.WriteAllLinesAsync(
            members, Enumerable.Range(0, Members).Select(i => $"member{i}").Prepend("name"), cancel);
        await File.WriteAllLinesAsync(deposits, old.Lines(rows), cancel);
        await using ChildProcess bank = await StartBankAsync(checkout, data, cancel);
        foreach (string[] words in (string[][])[["import", members], [.. Deposits, deposits, "--key", "earlier"]])
        {
            await using ChildProcess admin = checkout.Start("admin", ["admin", .. words, "--yes", "--data", data]);
            await ReadUntilAsync(admin, " in all: ", cancel);
        }
    }

    private static async Task<double> MeasureOnCopyAsync(
        Checkout checkout, ListCase list, string file, string data, CancellationToken cancel)
    {
        string old = Path.Combine(Path.GetDirectoryName(file)!, "old");
        foreach (string path in Directory.GetFiles(old, "*", SearchOption.AllDirectories))
        {
            string copy = Path.Combine(data, Path.GetRelativePath(old, path));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(path, copy);
        }

        // With this mark, the bank would recognize the copy, and wait to be released.
        File.Delete(Path.Combine(data, "bank", "origin"));
        await using ChildProcess bank = await StartBankAsync(checkout, data, cancel);
        long start = Stopwatch.GetTimestamp();
        await using ChildProcess admin =
            checkout.Start(Deposit, ["admin", .. Deposits, file, "--dry-run", .. list.Options, "--data", data]);
        return Stopwatch.GetElapsedTime(start, await ReadUntilAsync(admin, " in all: ", cancel)).TotalSeconds;
    }

    private static async Task<ChildProcess> StartBankAsync(Checkout checkout, string data, CancellationToken cancel)
    {
        ChildProcess bank =
            checkout.Start("a bank", "bank", "--with-parent", "--json", "--listen", "127.0.0.1:0", "--data", data);
        await bank.ReadAsync(Timeout, cancel);
        return bank;
    }

    private static string Dated(int year, int row) => $"{new DateOnly(year, 1, 1).AddDays(row % 365):O},slip {row}";

    /// <returns>The timestamp at which a line contained the text.</returns>
    public static async Task<long> ReadUntilAsync(ChildProcess process, string text, CancellationToken cancel)
    {
        while (!(await process.ReadAsync(Timeout, cancel)).Contains(text, StringComparison.Ordinal))
        {
            // A refused command ends the process, which fails the run.
        }

        return Stopwatch.GetTimestamp();
    }

    /// <param name="Headings">Those of the account, the amount and the <paramref name="Cells"/> of a row.</param>
    private sealed record ListCase(string Command, string[] Options, string Headings, Func<int, string> Cells)
    {
        /// <summary>Whether the ledger has as many deposits as the list has rows.</summary>
        public bool IsOnOldLedger { get; init; }

        /// <summary>How many of so many rows its filter keeps.</summary>
        public Func<int, int> Kept { get; init; } = rows => rows;

        // The unused columns have one value, a few values, and a value for each row.
        public IEnumerable<string> Lines(int rows) => Enumerable.Range(0, rows)
            .Select(i => $"member{i % Members},{1 + (i % 97)}.50,{Cells(i)},EUR,{Teams[i % 3]},m{i}@example.org")
            .Prepend($"{Headings},currency,team,email");
    }
}
