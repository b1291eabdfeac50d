using Blockchain.Client;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Client;

namespace Blockchain.Tests.Scenarios.Operations;

/// <summary><c>client rejoin</c>, over TLS.</summary>
[Slow]
public sealed class RejoinTests
{
    [Fact]
    public async Task It_lists_the_changes_keeps_the_evidence_and_holds_pending_transfers_under_their_names()
    {
        await using Site site = await ResolvedForkAsync();
        new DownloadMark(0, 9_000).Write(site.PathOf("clients/alice"));

        RejoinPlan plan = await RejoinAsync(site, "alice");

        DownloadMark.Read(site.PathOf("clients/alice")).Should().BeNull("the new chain is whole");
        DownloadMark.Read(plan.Evidence).Should().NotBeNull();
        plan.Lost.Select(each => each.Text).Should().Equal("alice pays carol 3.00");
        plan.Gained.Select(each => each.Text).Should().Equal("dave pays alice 1.00");
        plan.Held.Select(each => each.Text).Should().Equal("alice pays carol 2.00");
        (plan.BalanceBefore, plan.BalanceAfter).Should().Be(("7.00", "11.00"));
        await ExpectEvidenceAsync(site, plan);
        await ExpectRefusalAsync(site, "alice", "*no need to rejoin*");
        ClientHost alice = await site.ClientAsync("alice");
        (await alice.ScriptAsync("cancel rent; t dave 0.50")).Should()
            .Contain("alice pays carol 2.00: HELD").And.Contain("alice pays carol 2.00: CANCELLED");
        (await site.BalancesAsync()).Should().Be("alice 10.50, dave 9.50");
    }

    [Fact]
    public async Task A_lost_account_needs_a_current_invitation_and_is_opened_again_under_another_number()
    {
        await using Site site = await ResolvedForkAsync();
        string path = site.PathOf("clients/carol/identity.json");
        ClientIdentity identity = ClientIdentity.Read(path)!;
        Uri address = new(site.Invitation!.GetLeftPart(UriPartial.Authority));
        (identity with { Bank = $"{address}" }).At(address).Write(path);
        await ExpectRefusalAsync(site, "carol", "*cannot be compared*--bank*");

        RejoinPlan plan = await RejoinAsync(site, "carol", site.Invitation);

        plan.BalanceAfter.Should().BeNull();
        plan.Gained.Should().BeEmpty("account 2 is dave's now");
        await SmallNetwork.PayAsync(await site.MemberAsync("carol"), 1, 1_00);
        (await site.BalancesAsync()).Should().Be("alice 12.00, dave 9.00, carol 9.00");
    }

    [Fact]
    public async Task A_key_that_the_bank_has_lost_still_pays_afterward()
    {
        await using Site site = await ResolvedForkAsync(rotatesKey: true);

        await ExpectRefusalAsync(site, "alice", "*'blockchain invite'*--bank*");
        RejoinPlan plan = await RejoinAsync(site, "alice", site.Invitation);

        plan.Warnings.Should().ContainMatch("*another key*");
        await SmallNetwork.PayAsync(await site.MemberAsync("alice"), 2, 1_00);
        (await site.BalancesAsync()).Should().Be("alice 10.00, dave 10.00");
    }

    [Fact]
    public async Task A_deposit_that_was_repeated_under_its_key_is_not_listed_as_lost()
    {
        await using Site site = await Site.StartAsync();
        await Site.QuitAsync(await site.MemberAsync("alice"));
        await site.BackupAsync();
        await site.AdminAsync("deposit", "alice", "5", "--key", "repeated");
        await site.AdminAsync("deposit", "alice", "5", "--key", "forgotten");
        ClientHost alice = await site.MemberAsync("alice");
        await Site.CheckpointedAsync(alice);
        await Site.QuitAsync(alice);
        await site.LoseBankAsync();
        await site.RestoreAsync();
        await site.StartBankAsync();
        await site.AdminAsync("release", "--yes");
        await site.AdminAsync("deposit", "alice", "5", "--key", "repeated");
        await FluentActions.Awaiting(() => RejoinAsync(site, "alice")).Should().ThrowAsync<CliException>();

        string[] shown = (await site.AdminAsync("resolve", "--yes")).Lines;
        RejoinPlan plan = await RejoinAsync(site, "alice");

        shown.Should().ContainMatch("*key forgotten").And.NotContainMatch("*key repeated");
        plan.Lost.Concat(plan.Gained).Select(each => each.Key).Should().Equal("forgotten");
    }

    [Fact]
    public async Task An_interrupted_rejoin_can_be_repeated()
    {
        await using Site site = await ResolvedForkAsync();
        DirectoryInfo obstacle = Directory.CreateDirectory(site.PathOf("clients/alice/chain.log.next"));
        await FluentActions.Awaiting(() => RejoinAsync(site, "alice")).Should().ThrowAsync<StoreFaultException>();
        obstacle.Delete();

        // A second attempt gets as far as the last step before the chain is replaced.
        using (ClientFolder folder = ClientFolder.Open(site.Data, "alice", null))
        {
            await File.WriteAllTextAsync(obstacle.FullName, "stale");
            folder.Intents.HoldAll(folder.Ledger);
            folder.WriteMark(new StoredMark(0, Blockchain.Core.Bytes.Hash.Empty, null));
        }

        RejoinPlan plan = await RejoinAsync(site, "alice");

        plan.Held.Select(each => each.Text).Should().Equal("alice pays carol 2.00");
        await ExpectEvidenceAsync(site, plan);
    }

    [Fact]
    public async Task A_fork_that_the_operator_has_not_seen_raises_the_alarm_and_keeps_the_chain()
    {
        await using Site site = await ForkAsync();

        await ExpectRefusalAsync(site, "alice", "*ALARM*admin resolve*");

        await site.StatusAsync(status => status.State == BankStates.Alarm);
    }

    [Fact]
    public async Task A_chain_that_is_only_ahead_of_a_restored_bank_is_kept()
    {
        await using Site site = await RestoreTests.LoseATransferAsync();
        await site.RestoreAsync();
        await site.StartBankAsync();

        await ExpectRefusalAsync(site, "alice", "*being restored*");
        await site.AdminAsync("release", "--yes");
        await ExpectRefusalAsync(site, "alice", "*has not diverged*");
    }

    /// <summary>The bank loses carol's account, and gives her number to dave. Alice has a transfer to her pending.
    /// </summary>
    internal static async Task<Site> ForkAsync(bool rotatesKey = false)
    {
        Site site = await Site.StartAsync();
        await Site.QuitAsync(await site.MemberAsync("alice"));
        await site.BackupAsync();
        await (rotatesKey ? KeyReplacement.RunAsync(site.Data, "alice", null, default) : Task.CompletedTask);
        await Site.QuitAsync(await site.MemberAsync("carol"));
        ClientHost alice = await site.MemberAsync("alice");
        await SmallNetwork.PayAsync(alice, 2, 3_00);
        await Site.CheckpointedAsync(alice);
        await site.LoseBankAsync();
        (await alice.Session.SubmitAsync(2, new Money(2_00), "", "rent")).Fault.Should().BeNull();
        await Site.QuitAsync(alice);
        await site.RestoreAsync();
        await site.StartBankAsync();
        await site.AdminAsync("release", "--yes");
        ClientHost dave = await site.MemberAsync("dave");
        await SmallNetwork.PayAsync(dave, 1, 1_00);
        await Site.QuitAsync(dave);
        return site;
    }

    private static async Task<Site> ResolvedForkAsync(bool rotatesKey = false)
    {
        Site site = await ForkAsync(rotatesKey);
        await Site.EndOfAsync(await site.ClientAsync("alice"));
        await site.StatusAsync(status => status.State == BankStates.Alarm);
        await ExpectRefusalAsync(site, "alice", "*ALARM*admin resolve*");
        await site.AdminAsync("resolve", "--yes");
        return site;
    }

    private static async Task<RejoinPlan> RejoinAsync(Site site, string name, Uri? bank = null)
    {
        using Rejoin rejoin = await Rejoin.InspectAsync(site.Data, name, bank, default);
        await rejoin.AcceptAsync(default);
        return rejoin.Plan;
    }

    private static async Task ExpectRefusalAsync(Site site, string name, string message)
    {
        string chain = site.PathOf($"clients/{name}/chain.log");
        byte[] before = await File.ReadAllBytesAsync(chain);
        await FluentActions.Awaiting(() => RejoinAsync(site, name)).Should().ThrowAsync<CliException>()
            .WithMessage(message);
        (await File.ReadAllBytesAsync(chain)).Should().Equal(before);
    }

    private static async Task ExpectEvidenceAsync(Site site, RejoinPlan plan)
    {
        ChainAudit.Run(plan.Evidence, long.MaxValue, out _, default).Fault.Should().BeNull();
        CheckpointFile.Read(ClientFolder.MarkPath(plan.Evidence))!.Checkpoint!.Index.Should()
            .BeGreaterThan(plan.Divergence);
        (await site.DiffAsync(plan.Evidence, plan.Name)).Diverged.Should().BeTrue();
    }
}
