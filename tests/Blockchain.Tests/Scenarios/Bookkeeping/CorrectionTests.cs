using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;
using Blockchain.Bookkeeping.Statements;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Scenarios.Import;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Bookkeeping;

/// <summary>Correcting the books, and what cannot be corrected afterward.</summary>
public sealed class CorrectionTests
{
    private const string Headings = "to,amount,date\n";

    [Fact]
    public async Task A_row_whose_account_is_corrected_is_held_until_its_first_deposit_is_reversed()
    {
        await using Site site = await Site.StartAsync();
        var ann = await site.MemberAsync("ann");
        await site.MemberAsync("bob");
        long block = (await DepositAsync(site, "ann,45,2024-05-24")).Rows[0].Block!.Value;

        (await DepositAsync(site, "bob,45,2024-05-24", "--dry-run")).Rows[0].Reason
            .Should().Contain("that ann has received as 'may:ann:1'");
        (await DepositAsync(site, "bob,45,2024-05-24")).Rows[0].Status.Should().Be(RowStates.Held);
        await ann.ScriptAsync($"refund {block}");
        await DepositAsync(site, "bob,45,2024-05-24");

        (await site.BalancesAsync()).Should().Be("ann 10.00, bob 55.00");
        (await DepositAsync(site, "ann,45,2024-05-24")).Notes.Should().ContainMatch("line 2: all of this *reversed*");
        (await site.AdminAsync("deposit", "ann", "45", "--key", "may:ann:1", "--date", "2024-05-24")).Lines
            .Should().ContainMatch("note: all of this deposit has been reversed*");
    }

    [Slow]
    [Theory]
    [InlineData("ann,45,2024-05-24\nbob,45,2024-05-24", "--strict")]
    [InlineData("bob,45,2024-05-25", "--strict")]
    [InlineData("bob,45,2024-05-24", "--allow-similar")]
    public async Task Another_members_equal_payment_is_booked(string rows, string option)
    {
        await using Site site = await Site.StartAsync();
        await site.ImportAsync("name\nann\nbob\n");
        await DepositAsync(site, "ann,45,2024-05-24");

        await DepositAsync(site, rows, option);

        (await site.BalancesAsync()).Should().Be("ann 45.00, bob 45.00");
    }

    [Slow]
    [Fact]
    public async Task Closing_asks_about_a_debt_at_a_terminal_and_refuses_a_script()
    {
        await using Site site = await Site.StartAsync();
        var club = await site.MemberAsync("club");
        await (await site.MemberAsync("ann")).ScriptAsync("allow club 50; withdraw 10");
        await club.ScriptAsync("guardians 1 ann; collect ann 30 --key dues", exit: 1);
        using StringWriter shown = new();
        AdminConsole declining = new(shown, _ => Task.FromResult<string?>("n"));

        await Assert.ThrowsAsync<CliException>(() => site.AdminAsync(declining, "close", "ann"));
        await Assert.ThrowsAsync<ApiException>(() => site.AdminAsync(declining, "close", "ann", "--strict"));
        await site.Awaiting(s => s.AdminAsync("close", "ann")).Should().ThrowAsync<ApiException>()
            .WithMessage("*add --yes*too few guardians*could not collect 30.00*");

        shown.ToString().Should().ContainAll("could not collect 30.00", "club would have too few guardians");
        (await site.StatusAsync()).Accounts.Should().NotContain(account => account.Closed);
        (await site.AdminAsync(new AdminConsole(shown, _ => Task.FromResult<string?>("y")), "close", "ann")).Lines
            .Should().ContainMatch("warning: *could not collect 30.00*");
        (await site.AdminAsync("close", "ann")).Lines[0].Should().EndWith("unchanged");
    }

    [Slow]
    [Fact]
    public async Task A_report_mentions_only_the_withdrawals_that_were_booked_soon_after_its_period()
    {
        await using Site site = await Site.StartAsync();
        await (await site.MemberAsync("club")).ScriptAsync("withdraw 3.20");
        DateOnly today = DateOnly.FromDateTime(DateTime.UtcNow);

        string[][] notes = await site.Bank.Service.ReadAsync(
            bank => Array.ConvertAll(
                [today.AddDays(-3), today.AddDays(-40), today, (DateOnly?)null],
                last => LateEntries.Describe(bank.Ledger, new Period(null, last))),
            default);

        notes[0].Should().ContainSingle().Which.Should().Contain("3.20 in 1 withdrawal");
        notes[1..].Should().OnlyContain(none => none.Length == 0);
    }

    [Slow]
    [Fact]
    public async Task Commands_from_the_bank_name_no_program_path_and_an_invitation_follows()
    {
        await using Site site = await Site.StartAsync();
        await site.ImportAsync("name,balance\nann,3\n");

        await site.Awaiting(s => s.ImportAsync("name,balance\nann,5\n")).Should().ThrowAsync<ApiException>()
            .WithMessage("*run: blockchain admin deposit ann 2.00*");
        File.ReadAllText(site.InvitationFile("ann")).Should().EndWith("\" --follow\n");
    }

    private static Task<DepositListDto> DepositAsync(Site site, string rows, params string[] options) =>
        site.RunListAsync<DepositListDto>("deposit", $"{Headings}{rows}\n", ["--key", "may", .. options]);
}
