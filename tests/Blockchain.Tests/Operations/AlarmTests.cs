using Blockchain.Cli.Operations;
using Blockchain.Client;
using Blockchain.Core.Protocol;
using Blockchain.Host.Http;
using Blockchain.Tests.Client;

namespace Blockchain.Tests.Operations;

/// <summary>The procedures under "ALARM" in docs/operations.md.</summary>
public sealed class AlarmTests
{
    [Fact]
    public async Task Keeping_the_banks_history_loses_only_the_listed_transfer()
    {
        await using Site site = await ForkAsync();

        string evidence = site.MoveChainAside("alice");
        await site.StartBankAsync();
        await site.MemberAsync("bob");
        await SmallNetwork.PayAsync(await site.MemberAsync("alice"), 1, 10);

        (await site.BalancesAsync()).Should().Be("bob 9.10, alice 10.90");
        Memos((await site.DiffAsync(evidence, "alice")).Sources[0]).Should().Equal("before");
    }

    [Fact]
    public async Task Keeping_the_clients_history_loses_only_the_listed_transfer()
    {
        await using Site site = await ForkAsync();

        (await site.DiffAsync("alice", "bob")).Diverged.Should().BeTrue();
        (await site.DiffAsync("alice", site.PathOf("backup"))).Diverged.Should().BeFalse();
        site.MoveChainAside("bob");
        Directory.Move(site.Folder.Path, site.PathOf("evidence-bank"));
        await site.RestoreAsync();
        await site.StartBankAsync();
        ClientHost bob = await site.ClientAsync("bob");
        await SmallNetwork.PayAsync(await site.MemberAsync("alice"), 1, 10);
        await SmallNetwork.UntilAsync(bob, process => process.Phase == ClientPhase.Member);

        (await site.BalancesAsync()).Should().Be("bob 13.10, alice 6.90");
        Memos((await site.DiffAsync(site.PathOf("evidence-bank"), "alice")).Sources[0]).Should().Equal("after");
    }

    [Fact]
    public async Task A_forked_client_without_a_checkpoint_raises_an_alarm_and_blocks_nobody()
    {
        await using Site site = await Site.StartAsync();
        await site.BackupAsync();
        await Site.QuitAsync(await site.MemberAsync("alice"));
        File.Delete(site.PathOf("clients/alice/checkpoint"));
        await site.LoseBankAsync();
        site.RestoreByCopying();
        await site.StartBankAsync();
        ClientHost bob = await site.MemberAsync("bob");

        (await Site.EndOfAsync(await site.ClientAsync("alice"))).Should().BeOfType<ClientEvent.Alarm>();

        await SmallNetwork.UntilAsync(bob, process => process.Ledger.Accounts.Count == 2);
        await SmallNetwork.PayAsync(bob, 2, 1_00);
    }

    private static async Task<Site> ForkAsync()
    {
        Site site = await RestoreTests.LoseATransferAsync();
        await site.RestoreAsync();
        await site.StartBankAsync();
        await site.AdminAsync("release");
        ClientHost bob = await site.MemberAsync("bob");
        await SmallNetwork.PayAsync(bob, 2, 1_00, "after");
        await Site.QuitAsync(bob);
        ClientHost alice = await site.ClientAsync("alice");
        await site.StatusAsync(status => status.State == BankStates.Alarm);
        await Site.EndOfAsync(alice);
        await site.StopBankAsync();

        LedgerDifference fork = await site.DiffAsync("bank", "alice");
        fork.Sources.SelectMany(Memos).Should().Equal("after", "before");
        return site;
    }

    private static IEnumerable<string?> Memos(LedgerSide side) => side.Only.Select(entry => entry.Block.Memo);
}
