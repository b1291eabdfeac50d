using System.Text;
using System.Text.Json;
using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Scenarios.Input;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Import;

/// <summary>Member lists and bank exports as treasurers have them.</summary>
public sealed class OperatorSheetTests
{
    private const string Members = "name,display name\nclub,Garden Club\nann,Ann Lee\nbo,Bo Marsh\n";

    [Fact]
    public async Task An_import_stops_until_the_operator_says_what_the_file_means()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);

        (await RefusalAsync(site, "import-opening-and-closing", "--yes")).Should().Contain("'balance=closing balance'");
        (await RefusalAsync(site, "import-owes")).Should().ContainAll("balance=owes", "debt=owes");
        (await RefusalAsync(site, "import-id-column")).Should().Contain("balance=Account balance").And.NotContain("Id");
        (await RefusalAsync(site, "import-all-debit", "--yes")).Should().Match("*owed*50.00*--column debt=balance*");
        (await RefusalAsync(site, "import-comma-into-limit")).Should().Match("*--yes*single amount 1,200.00*");
        (await RefusalAsync(site, "import-same-person")).Should().Match("*--yes*ann.lee and ann*'Ann Lee'*");
        (await RefusalAsync(site, "import-other-headings")).Should().Match("*'Email', 'Username'*--column name=*");

        (await PlanAsync("import-opening-and-closing", "balance=closing balance")).Should().Equal("ann 30.00");
        (await PlanAsync("import-owes", "debt=owes")).Should().Equal("ann -30.00");
        (await PlanAsync("import-id-column", "balance=Account balance")).Should().Equal("ann -12.50", "bo 30.00");
        (await PlanAsync("import-all-debit", "debt=balance")).Should().Equal("ann -20.00", "bo -30.00");
        (await PlanAsync("import-other-headings", "name=Username")).Should().Equal("alee 0.00");
        await site.Awaiting(s => s.ImportAsync("name,balance,owes\nx,5,1\n", "--column", "debt=owes"))
            .Should().ThrowAsync<ApiException>().WithMessage("*could both be the balance*");

        await site.AdminAsync(Answering("2"), Words("import-opening-and-closing"));
        await site.ImportAsync("name,owes\nbo,5\ncy,-2\nTotal,3\n", "--column", "debt=owes");
        await site.ImportAsync("name,balance,limit,previous balance\ndi,20,100,7\n");
        (await site.BalancesAsync()).Should().Be("ann 30.00, bo -5.00, cy 2.00, di 20.00");

        async Task<IEnumerable<string>> PlanAsync(string file, string column) =>
            ((ImportDto)(await site.AdminAsync(Words(file, "--dry-run", "--column", column))).Json).Rows
                .Select(row => $"{row.Name} {row.Balance}");
    }

    [Fact]
    public async Task Only_money_that_arrived_is_deposited()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        await site.ImportAsync(Members);

        (await RefusalAsync(site, "deposit-af-bij", "--yes")).Should().Contain("Bij  1 row  25.00;  Af  1 row  40.00");
        (await RefusalAsync(site, "deposit-status", "--yes")).Should().Contain("--where status=Completed");
        (await RefusalAsync(site, "deposit-member-number")).Should().Match("*--yes*0002 is ann*display name of bo*");
        (await RefusalAsync(site, "deposit-short-year")).Should().Match("*2 errors*four-digit year*four-digit year*");
        (await RefusalAsync(site, "deposit-year-26", "--yes")).Should().Match("*0026*implausible*1899*implausible*");
        await site.AdminAsync(Words("deposit-af-bij", "--where", "Af Bij=Bij"));
        await site.AdminAsync(Answering("1"), Words("deposit-status"));
        (await site.BalancesAsync()).Should().Be("club 0.00, ann 25.00, bo 0.00");

        await site.Awaiting(s => s.RunListAsync<DepositListDto>("deposit", "name;amount\nBo Marsh;5\n", "--key", "w"))
            .Should().ThrowAsync<ApiException>().WithMessage("*--yes*display name of bo*");
        await site.AdminAsync("deposit", site.PathOf("list.csv"), "--key", "w", "--yes");
        await File.WriteAllTextAsync(site.PathOf("list.csv"), "name;amount;via\nclub;1;cash\n3;5;card\n");
        await site.Awaiting(s => s.AdminAsync("deposit", s.PathOf("list.csv"), "--key", "w", "--yes"))
            .Should().ThrowAsync<ApiException>().WithMessage("*'via' may tell credits from debits*--ignore via");
        await site.AdminAsync("deposit", site.PathOf("list.csv"), "--key", "w", "--ignore", "via");
        await site.Awaiting(s => s.AdminAsync("deposit", "bo", "5", "--where", "a=b"))
            .Should().ThrowAsync<CliException>().WithMessage("*unexpected '5'*--where, give only a file*");
        (await site.BalancesAsync()).Should().Be("club 1.00, ann 25.00, bo 5.00");
    }

    [Fact]
    public async Task A_wrong_opening_balance_has_a_remedy()
    {
        await using Site site = await Site.StartAsync(options => options.Tls = false);
        await site.ImportAsync("name,balance\nann,100\nbob,100\n");

        await site.Awaiting(s => s.ImportAsync("name,balance\nann,110\nbob,10\n")).Should().ThrowAsync<ApiException>()
            .WithMessage("*admin deposit ann 10.00*--manage*withdraw 90.00*");
        await site.Awaiting(s => s.AdminAsync("deposit", "bob", "-90")).Should().ThrowAsync<CliException>()
            .WithMessage("*'withdraw AMOUNT' to correct an opening balance*");
    }

    [Theory]
    [InlineData("19/04/2026", "2026-04-03")]
    [InlineData("4/19/2026 3:15 PM", "2026-03-04")]
    [InlineData("05/04/2026", null)]
    [InlineData("19/04/2026\nbo,1,tx3,04/19/2026", null)]
    public void The_order_of_day_and_month_is_that_of_the_whole_column(string other, string? expected)
    {
        string csv = File.ReadAllText(Words("deposit-day-first")[1]).Replace("19/04/2026", other);

        AmountList list = AmountList.Parse(
            Encoding.UTF8.GetBytes(csv), ListLayout.Deposits, new(Where: ["name=ann"]), ListLedger.Empty);

        (list.Rows.Single().Entry?.Date?.ToString("O")).Should().Be(expected);
    }

    // An older bank refuses members that it does not know.
    [Fact]
    public void A_list_without_options_is_sent_as_before()
    {
        JsonSerializer.Serialize(new([]), AdminJson.Default.ImportBody).Should().NotContain("options");
        JsonSerializer.Serialize(new([]), AdminJson.Default.DepositListBody).Should().NotContain("options");
    }

    private static AdminConsole Answering(string answer) => new(TextWriter.Null, _ => Task.FromResult<string?>(answer));

    private static string[] Words(string file, params string[] options) =>
        [file.Split('-')[0], InMemoryPayer.Fixture($"lists/{file}.csv"), .. options];

    private static async Task<string> RefusalAsync(Site site, string file, params string[] options) =>
        (await site.Awaiting(s => s.AdminAsync(Words(file, options))).Should().ThrowAsync<ApiException>()).And.Message;
}
