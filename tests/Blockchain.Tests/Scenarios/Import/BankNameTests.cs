using Blockchain.Cli.Operations;
using Blockchain.Client.AccountPage;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Client.AccountPage;
using Blockchain.Tests.Scenarios.Bookkeeping;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Import;

/// <summary>No new account is named "bank", but one that has the name keeps it.</summary>
public sealed class BankNameTests
{
    [Fact]
    public async Task Neither_an_import_nor_the_account_page_opens_it()
    {
        await using Site site = await Site.StartAsync();
        await using PageDevice phone = new("phone");
        phone.Launch();

        await site.Awaiting(each => each.ImportAsync("name,balance\nann,1\nBank,2\n")).Should()
            .ThrowAsync<ApiException>().WithMessage("*line 3*Bank is reserved*");
        ApiResponse joined =
            await phone.SendAsync("POST /page/join", new { invitation = $"{site.Invitation}", name = "bank" });

        $"{joined.Body}".Should().Contain("bank is reserved");
        LocalAccounts.In(phone.Data).Should().BeEmpty();
        site.Bank.Blocks.Should().Be(1);
    }

    [Fact]
    public async Task An_earlier_ledgers_account_carries_over_and_is_claimed_and_restored_on_new_devices()
    {
        SampleBooks old = SampleBooks.InFormat4();
        old.ChangeView([], ClosingListTests.Import(old, "bank", ClosingListTests.Terms(4), 700));
        await using Site site = await Site.StartAsync();
        await using PageDevice phone = new("phone"), tablet = new("tablet");
        phone.Launch();
        tablet.Launch();

        await site.ImportAsync(new ClosingList(old.State).Csv);
        await phone.CallAsync("POST /page/claim", new { invitation = site.InvitationOf("bank").Reveal() });
        await phone.RestAsync();
        object? text = await phone.CallAsync("GET /page/export?kind=text");
        await phone.CloseAsync();
        await tablet.CallAsync("POST /page/restore-text", new { text, invitation = $"{site.Invitation}" });
        await tablet.RestAsync();
        await tablet.CallAsync("POST /page/join", new { invitation = $"{site.Invitation}", name = "bank" });

        (await tablet.RestAsync()).Running!.Account!.Balance.Should().Be("7.00");
    }
}
