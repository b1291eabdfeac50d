using Blockchain.Client.Application;
using Blockchain.Client.Hosting.Remote;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Tests.Client;

/// <summary>The <c>--bank</c> of a script whose client is already running.</summary>
[Slow]
public sealed class RequestedBankTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Only_an_address_of_the_clients_own_ledger_lets_a_script_pay(bool tls)
    {
        await using SmallNetwork own = await SmallNetwork.StartAsync(tls);
        await using SmallNetwork other = await SmallNetwork.StartAsync(tls);
        await own.MemberAsync("alice");
        (Uri ours, Uri theirs) = (own.Options(null).Bank!, other.Options(null).Bank!);

        (await CheckAsync(ours)).Should().BeNull();
        (await CheckAsync(new UriBuilder(ours) { Host = "localhost" }.Uri)).Should().BeNull();
        (await CheckAsync(theirs, Needs.Nothing)).Should().BeNull();
        foreach (Needs needs in new[] { Needs.Chain, Needs.Bank, Needs.View, Needs.Membership })
        {
            (await Assert.ThrowsAsync<StoreFaultException>(() => CheckAsync(theirs, needs)))
                .Message.Should().Contain("belongs to another ledger");
        }

        if (tls)
        {
            await Assert.ThrowsAsync<WrongKeyException>(
                () => CheckAsync(new UriBuilder(ours) { Fragment = theirs.Fragment }.Uri));
        }

        await other.StopBankAsync();
        (await CheckAsync(theirs, Needs.Chain)).Should().BeNull("reading the chain needs no bank");
        (await CheckAsync(theirs))!.Code.Should().Be(RejectionCode.Unreachable);

        Task<Rejection?> CheckAsync(Uri bank, Needs needs = Needs.Membership) =>
            new RequestedBank(Path.Combine(own.DataDirectory, "clients", "alice"), bank, new ExpiredTime(), _ => { })
                .CheckAsync(needs, default);
    }

    /// <summary>Every timeout has passed by the second look at the clock.</summary>
    internal sealed class ExpiredTime : TimeProvider
    {
        private long _hours;

        public override long GetTimestamp() => ++_hours * 3_600 * TimestampFrequency;
    }
}
