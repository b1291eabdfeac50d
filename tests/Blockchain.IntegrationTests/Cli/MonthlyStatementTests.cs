using System.Text.Json.Nodes;
using Blockchain.Host.Terminal;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>Books a year with the commands of "A download from your bank", and makes mistakes along the way.</summary>
public sealed class MonthlyStatementTests : IDisposable
{
    private const int Rent = 45;

    private static readonly string[] Guide =
    [
        .. File.ReadAllText(Repository.PathOf("docs", "lists.md")).Split("### A download from your bank")[1].Split('\n')
            .Where(line => line.StartsWith("   blockchain ", StringComparison.Ordinal)),
    ];

    private readonly TempFolder _data = new();
    private readonly string _bank = $"http://127.0.0.1:{Ports.Free()}";
    private readonly List<Row> _statement = [];
    private readonly DateTime _now = DateTime.UtcNow;
    private int _month;
    private int _cash;

    private int Real => _statement.Sum(row => row.Amount) + _cash;

    public void Dispose() => _data.Dispose();

    [HledgerFact]
    public async Task Every_mistake_that_changes_the_total_is_reported_and_hledger_agrees()
    {
        string listen = new Uri(_bank).Authority;
        await using ProcessRunner bank = ProcessRunner.Start(_data, "bank", "--deposit", "0", "--listen", listen);
        await bank.WaitForOutputAsync(listen);
        foreach (string name in (string[])["club", "ann", "bob", "cy"])
        {
            await RunAsync(0, $"client --name {name} --bank {_bank} -c balance");
        }

        for (_month = 1; _month <= 12; _month++)
        {
            _statement.AddRange([On(2, "ann", 30), On(5, "club", 60), On(15, "", -Rent), On(27, "bob", 30)]);
            await AddEventsAsync();
            await DepositAsync(1, Spoil(Download()));
            await DepositAsync(0, Download());
            (await FollowAsync(5, step: 2)).Should().Contain("has 45.00 more than");
            await FollowAsync(0, step: 1);
            await FollowAsync(0, step: 2);
        }

        // A slip that is entered after the statement, and rent that is withdrawn twice.
        string slip = await RunAsync(0, "admin deposit ann 30 slip --json");
        (await FollowAsync(5, step: 2)).Should().MatchRegex(@"\n\* .*DEPOSIT +ann +30.00 +slip\n[\s\S]*30.00 more");
        await RunAsync(0, $"client --name ann -c 'refund {JsonNode.Parse(slip)!["block"]}'");
        await CompareWithHledgerAsync();
        await FollowAsync(0, step: 1);
        JsonNode result = JsonNode.Parse(await RunAsync(5, $"reconcile {_bank} {Real} --json"))!;
        $"{result["equal"]} {result["difference"]} {result["opening"]}".Should().Be("false -45.00 0.00");
        result["entries"]!.AsArray().Where(entry => (bool)entry!["matches"]!).Select(entry => $"{entry!["operation"]}")
            .Should().HaveCount(13).And.AllBe("WITHDRAWAL");

        await RunAsync(2, $"reconcile {_bank} 1,000");
        await RunAsync(3, $"reconcile http://127.0.0.1:{Ports.Free()} 0");
        await RunAsync(4, $"reconcile {_bank} 0 --bank-key {new string('A', 43)}");
    }

    // The year ends with last month, so that its payout is as close to the withdrawal as it would really be.
    private DateOnly Day(int day) => new DateOnly(_now.Year, _now.Month, day).AddMonths(_month - 13);

    private Row On(int day, string account, int amount) => new(Day(day), account, amount);

    // Each download repeats the last week of the one before.
    private List<Row> Download() => _statement.FindAll(row => row.Date >= Day(1).AddDays(-7));

    private async Task AddEventsAsync()
    {
        switch (_month)
        {
            case 2:
                // Cash, of the same amount as her dues.
                _cash += 30;
                await RunAsync(0, "admin deposit ann 30 raffle");
                break;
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
                await CorrectAsync("cy", 26);
                break;
            case 7:
                // A slip that is dated a day off.
                await RunAsync(0, $"admin deposit bob 30 --date {Day(26):O}");
                await CorrectAsync("bob", 30);
                break;
            case 8:
                // A slip that is reversed must not hold the real payment.
                string slip = await RunAsync(0, $"admin deposit bob 30 --date {Day(27):O} --json");
                await RunAsync(0, $"client --name bob -c 'refund {JsonNode.Parse(slip)!["block"]}'");
                break;
            case 12:
                // A payout, after a payment of the same amount.
                _statement.Add(On(28, "ann", -30));
                await RunAsync(0, "client --name ann -c 'withdraw 30 payout'");
                break;
        }
    }

    private async Task CorrectAsync(string name, int amount)
    {
        (await DepositAsync(1, Download())).Should().Contain($"{amount}.00 more than");
        JsonNode latest = JsonNode.Parse(await RunAsync(5, $"reconcile {_bank} 0 --json"))!["entries"]!.AsArray()
            .Last(entry => $"{entry!["name"]}" == name)!;
        await RunAsync(0, $"client --name {name} -c 'refund {latest["block"]}'");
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

    private async Task<string> DepositAsync(int exitCode, List<Row> rows)
    {
        await File.WriteAllLinesAsync(_data.Sub("may.csv"), ["Date,Account,Amount", .. rows.Select(row => $"{row}")]);
        string output = await FollowAsync(exitCode, step: 0);
        output.Should().Contain(exitCode == 0 ? "as expected" : "The balances would add up to");
        return output;
    }

    private Task<string> FollowAsync(int exitCode, int step) => RunAsync(exitCode, Guide[step]
        .Replace("blockchain ", "").Replace("2026-05", $"month-{_month}").Replace("400.00", $"{Rent}")
        .Replace("1650.00", $"{Real + Rent}").Replace("1250.00", $"{Real}").Replace("http://127.0.0.1:8000", _bank));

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
