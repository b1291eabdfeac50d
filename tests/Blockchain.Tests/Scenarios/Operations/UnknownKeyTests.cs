using System.Net;
using Blockchain.Bank.Service;
using Blockchain.Bank.Web;
using Blockchain.Client.Links;
using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Tests.Scenarios.Operations;

/// <summary>Joins at a restored bank that is waiting for alice.</summary>
public sealed class UnknownKeyTests : IAsyncLifetime
{
    private Site _site = null!;

    private BankService Bank => _site.Bank.Service;

    public async ValueTask InitializeAsync()
    {
        _site = await Site.StartAsync();
        await Site.QuitAsync(await _site.MemberAsync("alice"));
        await _site.BackupAsync();
        await KeyRestoreTests.RestoreAsync(_site);
    }

    public async ValueTask DisposeAsync() => await _site.DisposeAsync();

    [Fact]
    public async Task Holders_of_a_checkpoint_neither_fill_the_queue_nor_open_accounts()
    {
        using AccountLimit limit = new();
        UnknownKeyJoins joins = new(Bank, limit, new Classroom(Bank, TimeProvider.System));
        Checkpoint old = Bank.Sign(0, Bank.LedgerId);

        Task<JoinResult?>[] strangers = [.. Enumerable.Range(0, Limits.WaitingJoins).Select(i =>
            joins.JoinAsync(Request($"s{i}") with { Checkpoint = old }, false, new IPAddress(i), default))];
        await _site.MemberAsync("alice");

        (await Task.WhenAll(strangers)).CountBy(each => $"{each!.Refusal}").Select(each => $"{each.Value} {each.Key}")
            .Should().Equal("16 Uninvited", "240 Recovering");
        (await _site.BalancesAsync()).Should().Be("alice 10.00");
    }

    [Fact]
    public async Task A_newcomer_that_waits_counts_once_against_the_rate_limit()
    {
        using AccountLimit limit = new();
        UnknownKeyJoins joins = new(Bank, limit, new Classroom(Bank, TimeProvider.System));
        JoinRequest request = Request("bob");

        Task<JoinResult?>[] attempts = [.. Enumerable.Range(1, 2 * AccountLimit.AtOnce).Select(i =>
            joins.JoinAsync(request with { Attempt = i }, true, IPAddress.Loopback, default))];
        await _site.MemberAsync("alice");

        (await Task.WhenAll(attempts)).Should().NotContainNulls();
        limit.Allows(IPAddress.Loopback).Should().BeTrue();
    }

    [Fact]
    public async Task Handovers_from_a_key_that_may_be_recovered_are_told_to_retry_and_invalid_ones_are_refused()
    {
        using KeyPair earlier = KeyPair.Create(), keys = KeyPair.Create();
        using IBankApi api = Rest.Bank(_site.Bank.Address.To(Bank.BankKey));
        JoinBody body = JoinBody.Signed(Bank.LedgerId, Request("bob") with { PublicKey = keys.PublicKey }, keys.Sign);
        KeyHandoverDto valid = KeyHandoverDto.Of(KeyRotation.Sign(Bank.LedgerId, 1, earlier, keys.PublicKey));

        (await RefusalAsync(valid)).Should().Be("recovering");
        (await RefusalAsync()).Should().Be("uninvited");
        (await RefusalAsync(valid with { From = $"{Bank.FindKey(1)}" })).Should().Be("uninvited");
        (await RefusalAsync(valid with { From = "04" + new string('1', 128) })).Should().Be("invalid-key");
        (await RefusalAsync(valid, null!)).Should().Be("bad-request");
        (await RefusalAsync([.. Enumerable.Repeat(valid, Limits.KeyHandovers)])).Should().Be("recovering");
        (await RefusalAsync([.. Enumerable.Repeat(valid, Limits.KeyHandovers + 1)])).Should().Be("bad-request");
        await _site.MemberAsync("alice");
        (await RefusalAsync(valid)).Should().Be("uninvited");

        async Task<string> RefusalAsync(params KeyHandoverDto[] list) =>
            (await Assert.ThrowsAsync<ApiException>(() => api.JoinAsync(body with { KeyHandovers = list }, default)))
                .Type[ProblemTypes.Prefix.Length..];
    }

    private static JoinRequest Request(string name)
    {
        using KeyPair keys = KeyPair.Create();
        return new JoinRequest(name, keys.PublicKey, 1, 1, string.Empty, null);
    }
}
