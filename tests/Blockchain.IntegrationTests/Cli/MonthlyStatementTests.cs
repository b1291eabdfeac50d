using System.Text.Json.Nodes;
using Blockchain.Infrastructure.Text;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>Books a year with the commands of "Book a transaction download", and makes mistakes on the way.</summary>
public sealed class MonthlyStatementTests : IDisposable
{
    private const int Rent = 45;
    private const int Year = 2024;

    private static readonly string[] Guide =
    [
        .. File.ReadAllText(Repository.PathOf("docs", "bookkeeping.md"))
            .Split("### Book a transaction download")[1].Split("### Overlapping downloads")[0].Split('\n')
            .Where(line => line.StartsWith("   blockchain ", StringComparison.Ordinal)),
    ];

    private readonly TempFolder _data = new();
    private readonly string _bank = $"http://127.0.0.1:{Ports.Free()}";
    private readonly List<Row> _statement = [];
    private int _month;
    private int _cash;

    private int Real => _statement.Sum(row => row.Amount) + _cash;

    public void Dispose() => _data.Dispose();

    [HledgerFact]
    public async Task Every_mistake_that_changes_the_total_is_reported_and_hledger_agrees()
    {
        await using BackdatedGroup group = new(_data, new Uri(_bank), "club", "ann", "bob", "cy", "dee");
        for (_month = 1; _month <= 12; _month++)
        {
            _statement.AddRange([On(2, "ann", 30), On(5, "club", 60), On(15, "", -Rent), On(27, "bob", 30)]);
            if (_month == 2)
            {
                // Cash, of the same amount as the dues that she has transferred this month.
                await group.RestartOnAsync(Day(20));
                _cash += 30;
                await FollowAsync(0, "deposit ann");
            }

            // Each statement is booked on the third of the next month.
            await group.RestartOnAsync(Day(3).AddMonths(1));
            await AddEventsAsync();
            (await DepositAsync(1, Spoil(Download()))).Should().Contain("The balances would add up to");

            // A row stays held in March, when it is returned, and in May, when it was entered by hand.
            string options = _month == 8 ? " --allow-similar" : string.Empty;
            (await DepositAsync(_month is 3 or 5 ? 1 : 0, Download(), options)).Should().Contain("as expected");
            (await FollowAsync(5, "reconcile")).Should().Contain("has 45.00 more than");
            await FollowAsync(0, "withdraw");
            await FollowAsync(0, "reconcile");
        }

        await TieReportToTheBankAsync();

        // A slip that is entered after the statement, and rent that is withdrawn twice.
        string slip = await RunAsync(0, "admin deposit ann 30 slip --json");
        (await FollowAsync(5, "reconcile")).Should()
            .MatchRegex(@"\n\* .*DEPOSIT +ann +30.00 +call:\w+ +slip\n[\s\S]*30.00 more");
        await RunAsync(0, $"client --name ann -c 'refund {JsonNode.Parse(slip)!["block"]}'");
        await CompareWithHledgerAsync();
        await FollowAsync(0, "withdraw");
        JsonNode result = JsonNode.Parse(await RunAsync(5, $"reconcile {_bank} {Real} --json"))!;
        $"{result["equal"]} {result["difference"]} {result["opening"]}".Should().Be("false -45.00 0.00");
        result["entries"]!.AsArray().Where(entry => (bool)entry!["matches"]!).Select(entry => $"{entry!["operation"]}")
            .Should().HaveCount(13).And.AllBe("WITHDRAWAL");

        await RunAsync(2, $"reconcile {_bank} 1,000");
        await RunAsync(3, $"reconcile http://127.0.0.1:{Ports.Free()} 0");
        await RunAsync(4, $"reconcile {_bank} 0 --bank-key {new string('A', 43)}");
    }

    private DateOnly Day(int day) => new DateOnly(Year, 1, day).AddMonths(_month - 1);

    private Row On(int day, string account, int amount) => new(Day(day), account, amount);

    // Each download repeats the last week of the one before.
    private List<Row> Download() => _statement.FindAll(row => row.Date >= Day(1).AddDays(-7));

    private async Task AddEventsAsync()
    {
        switch (_month)
        {
            case 3:
                // A payment that is returned within the month.
                _statement.AddRange([On(10, "cy", 25), On(12, "cy", -25)]);
                break;
            case 5:
                _statement.Add(On(10, "cy", 26));
                await RunAsync(0, $"admin deposit cy 26 --date {Day(10):O}");
                break;
            case 6:
                // That payment is returned in the next statement.
                _statement.Add(On(3, "cy", -26));

                // A payout, after a payment of the same amount.
                _statement.Add(On(20, "ann", -30));
                await RunAsync(0, "client --name ann -c 'withdraw 30 payout'");
                await CorrectAsync("cy", 26);
                break;
            case 7:
                // A slip that is dated a day off.
                await RunAsync(0, $"admin deposit bob 30 --date {Day(26):O}");
                await CorrectAsync("bob", 30);
                break;
            case 8:
                // A slip that is reversed holds the real payment, which then needs --allow-similar.
                string slip = await RunAsync(0, $"admin deposit bob 30 --date {Day(27):O} --json");
                await RunAsync(0, $"client --name bob -c 'refund {JsonNode.Parse(slip)!["block"]}'");
                break;
            case 9:
                // The last payment of a member, which the next download repeats.
                _statement.AddRange([On(28, "dee", 20), On(10, "cy", 30)]);
                break;
            case 10:
                _statement.Add(On(20, "dee", -20));
                await RunAsync(0, "client --name dee -c 'withdraw 20 moving away'");
                await RunAsync(0, "admin close dee");
                await RunAsync(0, "client --name cy -c 'allow club 300'");
                await RunAsync(0, "client --name club -c 'collect cy 30 dues'");
                break;
            case 11:
                // A payment is returned after it has been collected as dues.
                _statement.Add(On(3, "cy", -30));
                await RunAsync(0, Step("admin limit").Replace("ann", "cy"));
                await CorrectAsync("cy", 30);
                (await RunAsync(0, "admin limit cy 0")).Should().Contain("balance -30.00");
                break;
        }
    }

    private async Task CorrectAsync(string name, int amount)
    {
        (await DepositAsync(1, Download())).Should().Contain($"{amount}.00 more than");
        JsonNode latest = JsonNode.Parse(await RunAsync(5, $"reconcile {_bank} 0 --json"))!["entries"]!.AsArray()
            .Last(entry => $"{entry!["name"]}" == name)!;
        await RunAsync(0, Step("refund").Replace("ann", name).Replace("41", $"{latest["block"]}"));
    }

    // As in "Booking time" in audit.md: December's deposits are added, and its rent is subtracted.
    private async Task TieReportToTheBankAsync()
    {
        RunResult report = await ProcessRunner.RunAsync(_data, "report", _bank, "--from", $"{Year}", "--to", $"{Year}");
        report.Errors.Split('\n').Should().Equal(
            $"note: the report leaves out 120.00 in 3 deposits dated by {Year}-12-31 but booked later.",
            $"note: the report leaves out {Rent}.00 in 1 withdrawal booked in the 35 days after {Year}-12-31. Its "
                + "total still includes any of that money that was paid out earlier.");
        report.Output.Should().Contain($"= closing {Real - 120 + Rent}.00");
    }

    // A lost row, a repeated one, a typing error, a return that lacks its sign, and an overlap with another date.
    private List<Row> Spoil(List<Row> rows) => (_month % 5) switch
    {
        1 => [.. rows.Where(row => row.Account != "club")],
        2 => [.. rows, On(2, "ann", 30)],
        3 => [.. rows.Select(row => row.Account == "club" ? row with { Amount = 600 } : row)],
        4 => [.. rows, On(8, "cy", 12), On(9, "cy", 12)],
        _ => [rows[0] with { Date = rows[0].Date.AddDays(1) }, .. rows[1..]],
    };

    private async Task<string> DepositAsync(int exitCode, List<Row> rows, string options = "")
    {
        await File.WriteAllLinesAsync(_data.Sub("may.csv"), ["Date,Account,Amount", .. rows.Select(row => $"{row}")]);
        return await FollowAsync(exitCode, "deposit may.csv", options);
    }

    private static string Step(string words) => Guide.Single(line => line.Contains(words)).Replace("blockchain ", "");

    private Task<string> FollowAsync(int exitCode, string step, string options = "") => RunAsync(exitCode, Step(step)
        .Replace("2026-05-20", $"{Day(20):O}").Replace("2026-05", $"month-{_month}").Replace("400.00", $"{Rent}")
        .Replace("1650.00", $"{Real + Rent}").Replace("1250.00", $"{Real}").Replace("http://127.0.0.1:8000", _bank)
        + options);

    // hledger adds up the real bank's rows and the ledger's report on its own.
    private async Task CompareWithHledgerAsync()
    {
        await RunAsync(0, $"report {_bank} --format hledger --output report.journal");
        await File.WriteAllLinesAsync(
            _data.Sub("real.csv"), [.. _statement.Select(row => $"{row}"), $"{Day(1):O},cash,{_cash}.00"]);
        await File.WriteAllTextAsync(_data.Sub("real.csv.rules"), "fields date,description,amount\naccount1 assets\n");
        foreach (string file in (string[])["report.journal", "real.csv"])
        {
            await using ProcessRunner hledger = ProcessRunner.StartFile(
                "hledger", _data, new Dictionary<string, string>(), "-f", file, "balance", "assets");
            await RunAsync(0, $"reconcile {_bank} {(await hledger.WaitForExitAsync()).Lines[^1]}");
        }
    }

    private async Task<string> RunAsync(int exitCode, string line)
    {
        RunResult result = await ProcessRunner.RunAsync(_data, [.. CommandTokenizer.Split(line)[0].Words]);
        result.ExitCode.Should().Be(exitCode, "month {0} ran {1}: {2}", _month, line, result);
        return result.Output.Length > 0 ? result.Output : result.Errors;
    }

    private sealed record Row(DateOnly Date, string Account, int Amount)
    {
        public override string ToString() => $"{Date:O},{Account},{Amount}.00";
    }
}
