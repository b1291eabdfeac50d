using Blockchain.Client.Application;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting;
using Blockchain.Core.Ledger;
using Blockchain.Tests.Client;

namespace Blockchain.Tests.Scenarios.Operations;

/// <summary>Stored transfers that must not be sent, or can no longer be.</summary>
[Slow]
public sealed class HeldTransferTests
{
    [Fact]
    public async Task A_transfer_is_held_when_its_payees_number_has_gone_to_someone_else()
    {
        await using Site site = await RejoinTests.ForkAsync();
        site.MoveChainAside("alice");
        ClientHost alice = await site.MemberAsync("alice");
        const string Retry = """{"to": "dave", "amount": "2.00", "key": "rent"}""";

        (await alice.ScriptAsync("queue")).Should()
            .Contain("alice pays account 2 of the earlier history 2.00: HELD").And.NotContain("dave");
        (await alice.ScriptAsync("t dave 2 --key rent", exit: 1)).Should().Contain("is held");
        (await site.HttpAsync(alice, "POST /transfers", Retry)).Should().Match("422*held*");
        (await site.HttpAsync(alice, "GET /transfers?key=rent")).Should().Match("200*HELD*");
        (await site.HttpAsync(alice, "GET /transfers/held")).Should().Match("200*HELD*");
        (await site.BalancesAsync()).Should().Be("alice 11.00, dave 9.00");

        TransferId id = alice.Session.Unfinished.Single().Id;
        (await site.HttpAsync(alice, $"DELETE /transfers/{id}")).Should().Match("200*CANCELLED*");
        (await site.HttpAsync(alice, "POST /transfers", Retry)).Should().Match("200*SUCCESS*");
        (await site.BalancesAsync()).Should().Be("alice 9.00, dave 11.00");
        await Site.QuitAsync(alice);
        (await site.ClientAsync("alice")).Session.Unfinished.Should().BeEmpty();
    }

    [Fact]
    public async Task Before_its_first_view_a_client_does_not_show_such_a_transfer_under_the_chains_names()
    {
        await using Site site = await StartAsync();
        await site.StopBankAsync();
        Store(site, default(BlockRef), Make(1, to: 1));

        ClientHost alice = await site.ClientAsync("alice");

        (await alice.Application.Accounts.OverviewAsync())!.Pending.Single().Other!.Name.Should()
            .Be("account 1 of the earlier history");
        (await alice.Application.RunAsync(
            Requirement.Nothing, default, op => op.Transfers.CancelAsync(new TransferId(1)), null!)).Answer.Should()
            .BeOfType<TransferResult.Rejected>().Which.Reason.Message.Should().Contain("not been checked");
    }

    [Fact]
    public async Task A_transfer_of_an_earlier_release_is_paid_only_if_the_stored_chain_has_its_accounts()
    {
        await using Site site = await StartAsync();
        await Site.QuitAsync(await site.MemberAsync("carol"));
        Store(site, null, Make(1, to: 1), Make(2, to: 3));

        string output = await (await site.MemberAsync("alice")).ScriptAsync("balance");

        output.Should().Contain("account 3 of the earlier history 1.00: HELD");
        (await site.BalancesAsync()).Should().Be("bob 11.00, alice 9.00, carol 10.00");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_transfer_whose_id_another_member_has_used_is_not_reported_as_paid(bool isInStoredChain)
    {
        await using Site site = await StartAsync();
        TransferId id = (await SmallNetwork.PayAsync(await site.MemberAsync("bob"), 2, 1)).Block.Transfer.Id;
        await (isInStoredChain ? Site.QuitAsync(await site.MemberAsync("alice")) : Task.CompletedTask);
        Store(site, null, Make(1, to: 1) with { Id = id });

        ClientHost alice = await site.MemberAsync("alice");

        (await alice.ScriptAsync("balance")).Should().Contain("not paid").And.NotContain("SUCCESS");
        await Site.QuitAsync(alice);
        alice = await site.MemberAsync("alice");
        (await site.HttpAsync(alice, $"GET /transfers/{id}")).Should().Match("404*not paid*Try again*");
        await alice.ScriptAsync("t bob 1");
        (await site.BalancesAsync()).Should().Be("bob 10.99, alice 9.01");
    }

    private static Transfer Make(uint id, int to) => new(new TransferId(id), 2, to, new Money(1_00), "", 0);

    private static async Task<Site> StartAsync()
    {
        Site site = await Site.StartAsync();
        await Site.QuitAsync(await site.MemberAsync("bob"));
        await Site.QuitAsync(await site.MemberAsync("alice"));
        return site;
    }

    private static void Store(Site site, BlockRef? anchor, params Transfer[] transfers)
    {
        using IntentLog log = IntentLog.Open(site.PathOf("clients/alice/intents.log"), out _);
        Array.ForEach(transfers, each => log.Accept(each, anchor));
        log.Flush(durably: true);
    }
}
