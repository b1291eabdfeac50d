using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;
using Blockchain.Cli.Operations;
using Blockchain.Client.Hosting;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Client;

namespace Blockchain.Tests.Scenarios.Operations;

/// <summary>The procedures under "ALARM" in docs/restore.md.</summary>
[Slow]
public sealed class AlarmTests
{
    [Fact]
    public async Task Keeping_the_banks_history_loses_only_the_listed_transfer()
    {
        await using Site site = await ForkAsync();

        string evidence = site.MoveChainAside("alice");
        await site.StartBankAsync();
        (await site.StatusAsync()).State.Should().Be(BankStates.Alarm);
        ForkSidesDto sides = (await ResolveAsync(site, "--yes")).Sides!;
        sides.OnlyBank.Should().ContainSingle().Which.Text.Should().Match("*bob pays alice 1.00*after");
        sides.OnlyClient.Should().ContainSingle().Which.Text.Should().Match("*alice pays bob 3.00*before");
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
        Directory.Move(site.Folder.Path, site.PathOf("evidence-bank"));
        await site.RestoreAsync();
        await site.StartBankAsync();
        await site.AdminAsync("release", "bob");
        await SmallNetwork.PayAsync(await site.MemberAsync("alice"), 1, 10);
        await site.RefusalOfAsync("bob");
        (await ResolveAsync(site, "--yes")).Holder.Should().Be("bob");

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

    [Fact]
    public async Task A_fork_is_resolved_only_on_confirmation_and_stays_resolved()
    {
        await using Site site = await ForkAsync();
        File.WriteAllText(Directory.GetFiles(site.PathOf("bank/forks")).Single(), "damaged");
        await site.StartBankAsync();
        using StringWriter shown = new();

        (await site.AdminAsync("resolve")).ExitCode.Should().Be(1);
        await site.AdminAsync(new AdminConsole(shown, _ => Task.FromResult<string?>("")), "resolve");
        shown.ToString().Should().Contain("has no report");
        (await site.StatusAsync()).State.Should().Be(BankStates.Alarm);
        await site.AdminAsync(new AdminConsole(shown, _ => Task.FromResult<string?>("y")), "resolve");
        await site.StopBankAsync();
        await site.StartBankAsync();
        await site.RefusalOfAsync("alice");

        (await ResolveAsync(site)).Fork.Should().BeNull();
    }

    [Fact]
    public async Task A_fork_that_is_reported_during_an_alarm_needs_its_own_confirmation()
    {
        await using Site site = await RestoreTests.LoseATransferAsync();
        await ContinueFromBackupAsync(site, "bob", payee: 2);
        await site.LoseBankAsync();
        await ContinueFromBackupAsync(site, "carol", payee: 1);
        await site.RefusalOfAsync("alice");
        await site.RefusalOfAsync("bob");
        AdminConsole overtaken = new(TextWriter.Null, async _ =>
        {
            (await ResolveAsync(site, "--yes")).AnotherFork.Should().BeTrue();
            return "y";
        });

        await Assert.ThrowsAsync<ApiException>(() => site.AdminAsync(overtaken, "resolve"));

        (await ResolveAsync(site, "--yes")).Should().BeEquivalentTo(new { Holder = "bob", AnotherFork = false });
    }

    internal static async Task<ForkDto> ResolveAsync(Site site, params string[] options) =>
        (ForkDto)(await site.AdminAsync(["resolve", .. options])).Json;

    /// <summary>Restores the bank, waits for nobody, and writes a transfer.</summary>
    internal static async Task ContinueFromBackupAsync(Site site, string payer, int payee)
    {
        await site.RestoreAsync();
        await site.StartBankAsync();
        await site.AdminAsync("release", "--yes");
        ClientHost client = await site.MemberAsync(payer);
        await SmallNetwork.PayAsync(client, payee, 1_00, "after");
        await Site.CheckpointedAsync(client);
        await Site.QuitAsync(client);
    }

    internal static async Task<Site> ForkAsync()
    {
        Site site = await RestoreTests.LoseATransferAsync();
        await ContinueFromBackupAsync(site, "bob", payee: 2);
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
