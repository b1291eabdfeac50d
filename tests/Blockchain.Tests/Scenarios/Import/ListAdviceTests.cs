using System.Text.RegularExpressions;
using Blockchain.Bank.Contracts;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Import;

/// <summary>Follows every remedy that a list's message prints, each on a bank of its own, and checks the balances.
/// </summary>
[Slow]
public sealed partial class ListAdviceTests
{
    private const string November = "name,amount,date\nann,25,2025-11-03\nbo,40,2025-11-28\n";

    [Theory]
    [InlineData(
        "name,amount,Af Bij\nann,40,Af\nbo,25,Bij",
        "--where 'Af Bij=Af': 40 0", "--where 'Af Bij=Bij': 0 25", "--ignore 'Af Bij': 40 25")]
    [InlineData(
        "name,amount,status\nann,4,Denied\nbo,2,Completed",
        "--where status=Denied: 4 0", "--where status=Completed: 0 2", "--ignore status: 4 2")]
    [InlineData("name,amount\nann,-4\nbo,2", "--sign positive: 0 2", "--sign negative: 4 0")]
    [InlineData(
        "name,amount,Booking date\nann,4,2025-01-02",
        "--column 'date=Booking date': 4 0", "--ignore 'Booking date': 4 0")]
    public Task A_deposit_list_offers_every_reading(string csv, params string[] outcomes) =>
        FollowAsync(site => site.ImportAsync("name\nann\nbo\n"), "deposit", csv, ["--key", "k"], outcomes);

    [Theory]
    [InlineData("name,owed\nann,4\nbo,2",
        "--yes: 0 0", "--column balance=owed: 4 2", "--column debt=owed: -4 -2", "--ignore owed: 0 0")]
    [InlineData("name,opening balance,closing balance\nann,4,1\nbo,2,3",
        "--column 'balance=opening balance': 4 2", "--column 'balance=closing balance': 1 3")]
    [InlineData("name,balance,Dr/Cr\nann,4,Dr\nbo,2,Cr",
        "--where 'Dr/Cr=Dr' --column debt=balance: -4", "--where 'Dr/Cr=Cr': 2", "--ignore 'Dr/Cr': 4 2")]
    public Task An_import_offers_every_reading(string csv, params string[] outcomes) =>
        FollowAsync(_ => Task.CompletedTask, "import", csv, [], outcomes);

    [Theory]
    [InlineData("bo,40,2025-11-28,\nann,25,2025-12-03,", "DEPOSITED_BEFORE SUCCESS", "ann 50.00, bo 40.00")]
    [InlineData("bo,40,2025-11-28,\nbo,40,2025-11-28,", "DEPOSITED_BEFORE SUCCESS", "ann 25.00, bo 80.00")]
    [InlineData("bo,40,2025-11-28,plot", "HELD", "ann 25.00, bo 80.00")]
    [InlineData("bo,40,,", "HELD", "ann 25.00, bo 80.00")]
    [InlineData("bo,41,2025-11-28,\nbo,40,2025-11-29,", "SUCCESS SUCCESS", "ann 25.00, bo 121.00")]
    public async Task A_certain_repeat_is_never_credited_and_a_possible_one_only_by_choice(
        string rows, string statuses, string balances)
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        await DepositNovemberAsync(site);

        (await DepositAsync("--yes")).Rows.Select(row => row.Status).Should().Equal(statuses.Split(' '));
        await DepositAsync("--allow-similar");
        await DepositAsync("--allow-similar");

        (await site.BalancesAsync()).Should().Be(balances);

        Task<DepositListDto> DepositAsync(string option) =>
            site.RunListAsync<DepositListDto>("deposit", $"name,amount,date,memo\n{rows}\n", "--key", "dec", option);
    }

    [Fact]
    public async Task A_list_holds_what_an_earlier_list_booked_without_dates()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        await site.ImportAsync("name\nann\nbo\n");
        await site.RunListAsync<DepositListDto>("deposit", "name,amount\nbo,40\nann,25\n", "--key", "a");
        DateOnly today = DateOnly.FromDateTime(DateTime.UtcNow);
        string rows = $"bo,40,{today.AddDays(-9):O}\nbo,40,{today.AddDays(-8):O}\nann,25,{today.AddDays(-30):O}\n";

        DepositListDto second =
            await site.RunListAsync<DepositListDto>("deposit", $"name,amount,date\n{rows}", "--key", "b");

        second.Rows.Select(row => row.Status).Should().Equal(RowStates.Held, RowStates.Success, RowStates.Held);
    }

    [Fact]
    public async Task A_list_with_its_own_keys_holds_a_shared_row()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        await DepositNovemberAsync(site);
        const string Keyed = "name,amount,date,key\nbo,40,2025-11-28,a\n";

        (await site.RunListAsync<DepositListDto>("deposit", Keyed, "--yes")).Rows
            .Should().ContainSingle().Which.Status.Should().Be("HELD");

        (await site.BalancesAsync()).Should().Be("ann 25.00, bo 40.00");
    }

    [Fact]
    public async Task A_pair_of_directions_needs_no_heading_in_a_file_without_any()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        await site.ImportAsync("name\nann\nbo\n");

        await site.Awaiting(s => s.RunListAsync<object>(
                "deposit", "ann,Af,40\nbo,Bij,25\n", "--column", "to=#1", "--column", "amount=#3", "--key", "k"))
            .Should().ThrowAsync<ApiException>().WithMessage("*opposite directions*--where '#2=Bij'*");
    }

    [Fact]
    public async Task A_new_row_with_the_day_and_amount_of_a_deposited_one_is_not_called_deposited()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        await site.ImportAsync("name\nbo\n");
        const string First = "name,amount,date,x\nbo,40,2025-11-28 15:00,b\n";
        await site.RunListAsync<DepositListDto>("deposit", First, "--key", "k", "--where", "x=b");

        DepositListDto second = await site.RunListAsync<DepositListDto>(
            "deposit", $"{First}bo,40,2025-11-28 10:00,a\n", "--key", "k", "--where", "x=a");

        second.Rows.Single().Status.Should().Be(RowStates.Held);
        second.Rows.Single().Reason.Should().Match("*may be this row or line 2*");
    }

    [Fact]
    public async Task The_advice_for_a_held_row_books_no_other_row_again()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        await site.ImportAsync("name\nbo\n");
        await site.AdminAsync("deposit", "bo", "11", "--date", "2025-07-01");
        await File.WriteAllTextAsync(site.PathOf("a.csv"), "name,amount,date\nbo,11,2025-07-01\nbo,50,2025-07-02\n");
        string[] command = ["deposit", site.PathOf("a.csv"), "--key", "07"];

        (await site.AdminAsync(command)).Lines[^1].Should().Match("Leave held rows in the file*--allow-similar*");
        await site.AdminAsync(command);
        (await site.BalancesAsync()).Should().Be("bo 61.00");
        await site.AdminAsync([.. command, "--allow-similar"]);
        (await site.BalancesAsync()).Should().Be("bo 72.00");
    }

    [Fact]
    public async Task The_printed_correction_of_an_opening_balance_is_booked_once()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        await site.ImportAsync("name,balance\nann,100\n");
        string message = (await site.Awaiting(s => s.ImportAsync("name,balance\nann,110\n"))
            .Should().ThrowAsync<ApiException>()).And.Message;
        string[] words = Words(message.Split("and this row is right, run: blockchain admin ")[1]);

        await site.AdminAsync(words);
        await site.AdminAsync(words);

        (await site.BalancesAsync()).Should().Be("ann 110.00");
    }

    // Ann owes 3, and has sent 2.
    [Theory]
    [InlineData("collect --owed", 1, "8.00")]
    [InlineData("owed paid KEY", 0, "8.00")]
    [InlineData("collect --owed KEY", 0, "5.00")]
    public async Task An_unpaid_row_is_collected_after_a_part_payment_only_by_its_key(
        string command, int exit, string balance)
    {
        await using Mandates.Club club = await Mandates.Club.StartAsync("club", "ann");
        await club.RunAsync("ann", "allow club 1");
        await club.RunAsync("club", "collect ann 3 --key dues", exit: 1);
        await club.RunAsync("ann", "t club 2; allow club 50");

        QuotedCommand().Matches(await club.RunAsync("club", "owed")).Select(match => match.Value)
            .Should().HaveCount(3).And.Contain(command);
        await club.RunAsync("club", command.Replace("KEY", "dues"), exit);

        (await club.Site.BalancesAsync()).Should().EndWith($"ann {balance}");
    }

    private static async Task DepositNovemberAsync(Site site)
    {
        await site.ImportAsync("name\nann\nbo\n");
        await site.RunListAsync<DepositListDto>("deposit", November, "--key", "nov");
    }

    private static async Task FollowAsync(
        Func<Site, Task> prepare, string command, string csv, string[] options, string[] outcomes)
    {
        await using Site first = await StartAsync();
        string message = (await first.Awaiting(site => site.RunListAsync<object>(command, $"{csv}\n", options))
            .Should().ThrowAsync<ApiException>()).And.Message;
        List<string> followed = [];
        foreach (string remedy in Remedy().Matches(message).Select(match => match.Value))
        {
            await using Site site = await StartAsync();

            // Running it twice must change nothing.
            await site.RunListAsync<object>(command, $"{csv}\n", [.. options, .. Words(remedy)]);
            await site.RunListAsync<object>(command, $"{csv}\n", [.. options, .. Words(remedy)]);
            string balances = await site.BalancesAsync();
            followed.Add($"{remedy}: {string.Join(' ', Balance().Matches(balances).Select(match => match.Value))}");
        }

        followed.Should().Equal(outcomes, message);

        async Task<Site> StartAsync()
        {
            Site site = await Site.StartAsync(bank => bank.Tls = false);
            await prepare(site);
            return site;
        }
    }

    private static string[] Words(string line) => [.. CommandTokenizer.Split(line)[0].Words];

    [GeneratedRegex(@"--(yes|strict|allow-similar|[a-z]+ ('[^']*'|[\w=]+))( --column [\w=]+)?")]
    private static partial Regex Remedy();

    [GeneratedRegex(@"-?[0-9]+(?=\.00)")]
    private static partial Regex Balance();

    [GeneratedRegex("(?<=')(collect|owed) [^']*")]
    private static partial Regex QuotedCommand();
}
