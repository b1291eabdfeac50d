using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Treasurer.Downloads;
using Blockchain.Infrastructure.Errors;
using Blockchain.Tests.Bank.Treasurer;
using Blockchain.Tests.Scenarios.Import;

namespace Blockchain.Tests.Scenarios.Bookkeeping;

/// <summary><c>admin deposit FILE</c> beside the treasurer's page, other lists and opening balances.</summary>
[Slow]
public sealed class ListOverlapTests
{
    private const string May = "date,to,amount\n2026-05-03,ann,40.00\n2026-05-20,bob,7.00\n";

    [Theory]
    [InlineData("cash", "ann", "40", "2026-05-03", "SUCCESS")]
    [InlineData("transfer", "ann", "4", "2026-05-05", "HELD")]
    [InlineData("transfer", "club", "41", "2026-04-30", "HELD")]
    [InlineData("transfer", "ann", "40", "2026-07-01", "HELD")]
    [InlineData(null, "club", "40", "2026-05-03", "HELD")]
    [InlineData("transfer", "ann", "40", "2026-04-03", "SUCCESS")]
    public async Task A_row_is_held_if_it_may_be_a_transfer_that_was_entered_on_the_page(
        string? kind, string account, string amount, string date, string status)
    {
        await using Desk desk = await Desk.StartAsync();
        await desk.EnterAsync(kind, account, amount, date);

        (await DepositAsync(desk, May)).Should().Equal(status, status);
    }

    [Fact]
    public async Task A_row_that_the_page_has_split_is_held()
    {
        await using Desk desk = await Desk.StartAsync();
        DownloadRequest request = Desk.Download("Date,IBAN,Amount\n2026-05-03,A1,40.00\n");
        DownloadRow row = (await desk.CheckAsync(request)).Review!.Rows[0];
        await desk.DecideAsync(request, Desk.Change(row, new("club", 15), new("bob", 25)));
        await desk.BookAsync(request);

        (await DepositAsync(desk, May)).Should().Equal("HELD", "SUCCESS");
    }

    [Fact]
    public async Task Rows_that_the_opening_balances_may_include_are_held_before_the_first_day()
    {
        await using Desk desk = await Desk.StartAsync("name,balance\nann,40\nbob,0\n");

        (await DepositAsync(desk, May, "--allow-similar", "--yes")).Should().Equal("HELD", "HELD");
        (await DepositAsync(desk, May, "--first-day", "2026-05-20")).Should().Equal("HELD", "SUCCESS");
    }

    [Theory]
    [InlineData("2026-05-03", "DEPOSITED_BEFORE", "ann 40.00")]
    [InlineData("2026-05-04", "SUCCESS", "ann 80.00")]
    public async Task A_list_is_checked_again_after_a_deposit_that_came_between_its_check_and_its_booking(
        string date, string status, string balance)
    {
        await using Desk desk = await Desk.StartAsync();
        DepositListBody body = new(System.Text.Encoding.UTF8.GetBytes(May)) { Options = new(KeyPrefix: "own") };

        DepositListDto result = await RunningBank.CallAsync(
            desk.Site.Folder,
            async (bank, _) =>
            {
                DepositListDto plan = await bank.CheckDepositsAsync(body, default);
                await DepositAsync(desk, $"date,to,amount\n{date},ann,40.00\n");
                return await new DepositRun(bank, new WriteAttempt(), false).BookAsync(body, plan, default);
            },
            string.Empty);

        result.Rows.Select(row => row.Status).Should().Equal(status, "SUCCESS");
        (await desk.Site.BalancesAsync()).Should().Be($"club 0.00, {balance}, bob 7.00");
    }

    [Fact]
    public async Task The_page_and_a_command_that_book_the_same_rows_at_once_deposit_each_once()
    {
        await using Desk desk = await Desk.StartAsync();
        string rows = string.Concat(Enumerable.Range(1, 200).Select(amount => $"2026-05-03,ann,{amount}\n"));
        DownloadRequest request = Desk.Download($"Date,IBAN,Amount\n{rows}", ("ann", "ann"));
        request = request with { Reviewed = (await desk.CheckAsync(request)).Digest };

        // The command may give up while the page is booking, and must then be repeated.
        Task page = desk.CheckAsync(request);
        await Record.ExceptionAsync(() => DepositAsync(desk, $"date,to,amount\n{rows}"));
        await page;

        (await desk.Site.BalancesAsync()).Should().Be("club 0.00, ann 20100.00, bob 0.00");
    }

    private static async Task<IEnumerable<string>> DepositAsync(Desk desk, string csv, params string[] options) =>
        (await desk.Site.RunListAsync<DepositListDto>("deposit", csv, ["--key", "may", .. options])).Rows
            .Select(row => row.Status);
}
