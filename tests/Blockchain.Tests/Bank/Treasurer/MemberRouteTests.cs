using System.Text;
using Blockchain.Bank.Treasurer;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Tests.Scenarios.Import;

namespace Blockchain.Tests.Bank.Treasurer;

[Slow]
public sealed class MemberRouteTests
{
    [Fact]
    public async Task An_import_needs_the_digest_of_its_review_and_opens_each_account_once()
    {
        await using Desk desk = await Desk.StartAsync();
        ImportRequest request = Import("name,balance,saldo\ncy,5,1\n");
        ImportAnswer review = await desk.PostAsync<ImportAnswer>("import", request);

        ImportAnswer other = await desk.PostAsync<ImportAnswer>(
            "import", Import("name,balance\ncy,50\n") with { Reviewed = review.Digest });
        ImportAnswer[] clicks = await Task.WhenAll(Enumerable.Range(0, 2)
            .Select(_ => desk.PostAsync<ImportAnswer>("import", request with { Reviewed = review.Digest })));

        other.IsBooked.Should().BeFalse();
        clicks.Select(click => click.Review!.Rows[0].Status).Should().BeEquivalentTo("IMPORTED", "IMPORTED_BEFORE");
        (await desk.Site.BalancesAsync()).Should().EndWith("bob 0.00, cy 5.00");
    }

    [Fact]
    public async Task A_new_link_replaces_only_the_one_that_was_shown_and_no_link_is_listed_or_logged()
    {
        await using Desk desk = await Desk.StartAsync();
        File.Delete(desk.Site.InvitationFile("ann"));
        LinkAnswer first = await desk.PostAsync<LinkAnswer>("link", new LinkRequest("ann"));
        ReinviteRequest renew = new("ann", first.Fingerprint);

        LinkAnswer second = await desk.PostAsync<LinkAnswer>("reinvite", renew);
        await desk.RestartAsync();
        LinkAnswer repeated = await desk.PostAsync<LinkAnswer>("reinvite", renew);

        repeated.Link.Should().Be(second.Link).And.NotBe(first.Link);
        string state = (await desk.SendAsync("GET /page/state")).Body;
        string log = await File.ReadAllTextAsync(Path.Combine(desk.Folder, "treasurer.log"));
        log.Should().Contain("replaced the link of ann");
        (state + log).Should().NotContainAny("claim:", desk.Key, desk.Invitation);
        (await Club.ClaimAsync(PersonalInvitation.Parse(second.Link), desk.Site.Data)).Should().NotBeNull();
        (await desk.RefuseAsync("link", new LinkRequest("ann"))).Should().Contain("claimed");
    }

    [Fact]
    public async Task A_repeated_limit_does_not_undo_a_newer_one()
    {
        await using Desk desk = await Desk.StartAsync();
        LimitRequest first = new("ann", "50", Shown: "0.00");
        await desk.PostAsync<BookingDto>("limit", first);
        await desk.PostAsync<BookingDto>("limit", new LimitRequest("ann", "20", Shown: "50.00"));

        (await desk.RefuseAsync("limit", first)).Should().Contain("is 20.00 by now");

        (await desk.Site.StatusAsync()).Accounts[1].CreditLimit.Should().Be("20.00");
    }

    [Fact]
    public async Task Closing_needs_each_of_its_doubts_confirmed_and_is_safe_to_repeat()
    {
        await using Desk desk = await Desk.StartAsync("name,allowance\nclub,\nann,club 50\n");
        await desk.ActAsAsync("club", "collect ann 30 --key dues", exit: 1);

        OrderAnswer asked = await desk.PostAsync<OrderAnswer>("close", new CloseRequest("ann", Reviewed: []));

        asked.IsDone.Should().BeFalse();
        asked.Doubts.Should().ContainSingle().Which.Should().Contain("30.00");
        foreach (bool isFirst in (bool[])[true, false])
        {
            OrderAnswer closed = await desk.PostAsync<OrderAnswer>("close", new CloseRequest("ann", asked.Doubts));
            RevocationDto revoked = await desk.PostAsync<RevocationDto>("revoke", new LeaverRequest("ann"));
            (closed.IsDone, closed.Booking.Changed, closed.Booking.Revocation!.Changed, revoked.Changed)
                .Should().Be((true, isFirst, isFirst, false));
        }
    }

    [Fact]
    public async Task The_treasurer_gets_the_statement_of_a_closed_account_and_of_no_other()
    {
        await using Desk desk = await Desk.StartAsync("name,balance\nann,12.34\nbob,5\n");
        await desk.ActAsAsync("ann", "withdraw 12.34 farewell");
        await desk.PostAsync<OrderAnswer>("close", new CloseRequest("ann", Reviewed: []));

        (await desk.SendAsync("POST /page/statement", new LeaverRequest("ann"))).Body
            .Should().Match("*12.34*,0.00,farewell*");
        (await desk.RefuseAsync("statement", new LeaverRequest("bob"))).Should().Contain("not closed");
    }

    private static ImportRequest Import(string csv) => new(Encoding.UTF8.GetBytes(csv), null, null);
}
