using Blockchain.Pages;
using Microsoft.Extensions.Time.Testing;

namespace Blockchain.Tests.Client.AccountPage;

public sealed class PageKeyTests
{
    [Fact]
    public void A_ticket_works_once_for_its_own_key_and_only_for_a_while()
    {
        FakeTimeProvider clock = new();
        PageKey key = new(clock);
        string first = TicketOf(key);
        clock.Advance(TimeSpan.FromMinutes(1));
        (string second, string foreign) = (TicketOf(key), TicketOf(new PageKey(clock)));

        new[] { null, "", foreign, $"0{first}", key.Value, first, first }.Select(key.Redeem)
            .Should().Equal(false, false, false, false, false, true, false);
        clock.Advance(TimeSpan.FromMinutes(5));
        key.Redeem(second).Should().BeFalse();

        string TicketOf(PageKey issuer) =>
            PageKey.WithTicket(issuer.AddTo(new Uri("http://127.0.0.1")), clock).Fragment["#ticket=".Length..];
    }
}
