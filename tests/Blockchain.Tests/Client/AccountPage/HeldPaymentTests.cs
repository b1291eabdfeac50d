using Blockchain.Client.AccountPage;
using Blockchain.Client.Application;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting;
using Blockchain.Client.Service;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Client.AccountPage;

public sealed class HeldPaymentTests
{
    [Fact]
    public async Task A_payment_is_held_only_after_one_elsewhere_and_stays_held_until_it_is_sent()
    {
        await using Household home = await Household.StartAsync();
        await home.StrandAsync(home.Phone, "resumed");
        await home.VisitAsync(home.Tablet);
        string id = await home.StrandAsync(home.Phone, "dues");
        await PayOnTabletAsync(home);

        await home.VisitAsync(home.Phone);
        HeldEntry held = HeldIn(await home.VisitAsync(home.Phone));

        held.Should().Match<HeldEntry>(each => each.CanSend && each.Entry.Id == id && each.Entry.Other!.Name == "omar");
        (await home.PaidAsync()).Should().Equal("resumed", "elsewhere");
        await home.Phone.CallAsync($"POST /page/held/{id}");
        await home.Phone.CallAsync($"POST /page/held/{id}");
        await home.Phone.RestAsync();
        (await home.PaidAsync()).Should().Equal("resumed", "elsewhere", "dues");
    }

    [Slow]
    [Fact]
    public async Task A_request_that_another_device_has_paid_is_not_offered_for_sending()
    {
        await using Household home = await Household.StartAsync();
        await home.StrandAsync(home.Phone, "elsewhere");
        await PayOnTabletAsync(home);

        HeldIn(await home.VisitAsync(home.Phone)).Should()
            .Match<HeldEntry>(each => each.IsPaid && !each.CanSend && each.Entry.CanCancel);
    }

    [Slow]
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_terminal_holds_a_payment_whether_or_not_the_page_has_seen_the_other(bool hasPageHeld)
    {
        await using Household home = await Household.StartAsync();
        await home.StrandAsync(home.Phone, "dues");
        await PayOnTabletAsync(home);
        await (hasPageHeld ? home.VisitAsync(home.Phone) : Task.CompletedTask);
        await home.Phone.CloseAsync();

        ClientOptions options = new() { Name = "maria", DataDirectory = home.Phone.Data };
        await using ClientHost terminal = await ClientHost.StartAsync(options, null, default);
        string said = await terminal.ScriptAsync("t omar 1 --key after");

        (await home.PaidAsync()).Contains("dues").Should().BeFalse();
        said.Contains("may have been paid from another device").Should().BeTrue(said);
        await terminal.ScriptAsync("cancel dues");
    }

    [Slow]
    [Fact]
    public async Task A_payment_is_held_if_a_repair_replaces_the_chain()
    {
        await using Household home = await Household.StartAsync();
        await home.StrandAsync(home.Phone, "dues");
        await PayOnTabletAsync(home);
        await File.WriteAllBytesAsync(ClientFolder.ChainPath(ClientFolder.PathOf(home.Phone.Data, "maria")), []);

        (await home.VisitAsync(home.Phone)).Stopped!.Cause.Should().Be("damaged");
        await home.Phone.CallAsync("POST /page/repair", new { name = "maria" });

        HeldIn(await home.Phone.RestAsync()).CanSend.Should().BeTrue();
        (await home.PaidAsync()).Should().Equal("elsewhere");
    }

    [Slow]
    [Fact]
    public async Task A_recovery_carries_a_pending_payment_over_as_held()
    {
        await using Household home = await Household.StartAsync();
        await home.VisitAsync(home.Phone);
        await home.Phone.CallAsync("POST /guardians", new { threshold = 1, guardians = (string[])["omar"] });
        await home.Phone.RestAsync();
        string id = await home.StrandAsync(home.Phone, "dues");
        await home.VisitAsync(home.Tablet);
        await home.ReplaceKeyAsync(home.Tablet);
        await home.VisitAsync(home.Phone);

        await home.Phone.CallAsync(
            "POST /page/recover", new { invitation = $"{home.Site.Invitation}", name = "maria" });
        string key = (await home.Phone.UntilAsync(state => state.Recovery is not null)).Recovery!.PublicKey;
        ClientHost omar = await home.Site.MemberAsync("omar");
        await omar.ScriptAsync($"approve key maria {key}");
        await home.Phone.CallAsync("POST /page/recovery");
        await home.Phone.UntilAsync(state => state.Running is not null);

        HeldIn(await home.Phone.RestAsync()).Entry.Id.Should().Be(id);
        (await home.PaidAsync()).Should().BeEmpty();
        await home.Phone.CallAsync($"POST /page/held/{id}");
        await home.Phone.RestAsync();
        (await home.PaidAsync()).Should().Equal("dues");
    }

    [Slow]
    [Fact]
    public async Task A_payment_that_a_replaced_intent_log_lacks_is_listed_as_lost()
    {
        await using Household home = await Household.StartAsync();
        await home.VisitAsync(home.Phone);
        await home.BlockAsync();
        await Household.PayAsync(home.Phone, "dues");
        File.Delete(ClientFolder.IntentsPath(ClientFolder.PathOf(home.Phone.Data, "maria")));

        await home.Phone.CallAsync("POST /page/close");

        (await home.Phone.RestAsync()).Stopped!.Payments.Should().ContainSingle()
            .Which.Should().Match<StoredPayment>(each => each.IsLost && each.Entry.Memo == "dues");
    }

    [Slow]
    [Fact]
    public async Task Another_ledger_at_the_address_is_a_cause_of_its_own()
    {
        await using Household home = await Household.StartAsync(options => options.Tls = false);
        await home.StrandAsync(home.Phone, "dues");
        await home.Site.LoseBankAsync();
        await home.Site.StartBankAsync(options => options.Tls = false);

        StoppedState stopped = (await home.VisitAsync(home.Phone)).Stopped!;

        stopped.Cause.Should().Be("other-ledger");
        stopped.Payments.Select(each => each.Entry.Other!.Name).Should().Equal("omar");
        (await home.Phone.SendAsync($"DELETE /page/stopped/maria/{stopped.Payments[0].Entry.Id}"))
            .Status.Should().Be(422);
    }

    private static HeldEntry HeldIn(PageState state) => state.Running!.Account!.Held.Should().ContainSingle().Subject;

    private static async Task PayOnTabletAsync(Household home)
    {
        await home.VisitAsync(home.Tablet);
        await Household.PayAsync(home.Tablet, "elsewhere");
        await home.Tablet.RestAsync();
        await home.Tablet.CloseAsync();
    }
}
