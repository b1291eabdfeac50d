using Blockchain.Client;
using Blockchain.Client.Backup;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting;
using Blockchain.Client.Links;
using Blockchain.Core.Bytes;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Tests.Client;
using Blockchain.Tests.Scenarios.Import;

namespace Blockchain.Tests.Scenarios.Operations;

[Slow]
public sealed class KeyRestoreTests
{
    [Fact]
    public async Task Rotations_that_no_chain_holds_are_repeated_from_a_client_backup()
    {
        await using Site site = await Site.StartAsync();
        await Site.QuitAsync(await site.MemberAsync("alice"));
        await site.BackupAsync();
        await KeyReplacement.RunAsync(site.Data, "alice", null, default);
        await KeyReplacement.RunAsync(site.Data, "alice", null, default);
        byte[] zip = await ClientBackupZip.CreateAsync(site.Data, "alice");
        await ClientBackupZip.RestoreAsync(zip, site.PathOf("laptop"));
        await RestoreAsync(site);

        await using ClientHost alice = await Club.JoinAsync("alice", site.PathOf("laptop"));

        site.Bank.Service.FindKey(1).Should().Be(alice.Running.PublicKey);
    }

    [Fact]
    public async Task A_waiting_bank_refuses_a_new_rotation_and_recovers_blocks_from_an_interrupted_one()
    {
        await using Site site = await RestoreTests.LoseATransferAsync();
        await site.RestoreAsync();
        await site.StartBankAsync();
        string folder = ClientFolder.PathOf(site.Data, "alice");
        using KeyPair old = ClientFolder.ReadKeysOf(folder);

        await FluentActions.Awaiting(() => KeyReplacement.RunAsync(site.Data, "alice", null, default))
            .Should().ThrowAsync<ApiException>().WithMessage("*restored*keep it running*");
        ClientFolder.HasNextKeysIn(folder).Should().BeFalse();
        PublicKey next = Interrupt(site, "alice");
        (await Assert.ThrowsAsync<ApiException>(() => KeyRotation.SendAsync(
            site.Invitation!, KeyRotation.Sign(site.Bank.Service.LedgerId, 2, old, next), default)))
            .Status.Should().Be(409, "an older client then drops its new key, and can still start");
        ClientHost alice = await site.ClientAsync("alice");
        ClientFolder.HasNextKeysIn(folder).Should().BeTrue("the bank still waits for bob");
        await site.MemberAsync("bob");
        await SmallNetwork.UntilAsync(alice, process => process.Phase == ClientPhase.Member);

        (await site.BalancesAsync()).Should().Be("bob 13.00, alice 7.00");
        using KeyPair stored = ClientFolder.ReadKeysOf(folder);
        (stored.PublicKey, ClientFolder.HasNextKeysIn(folder)).Should().Be((next, false));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_interrupted_rotation_survives_a_serving_bank_that_lacks_the_previous_key(bool wasAdopted)
    {
        await using Site site = await Site.StartAsync();
        await Site.QuitAsync(await site.MemberAsync("alice"));
        await site.BackupAsync();
        await KeyReplacement.RunAsync(site.Data, "alice", null, default);
        if (wasAdopted)
        {
            File.Copy(site.PathOf("clients/alice/key.pem"), site.PathOf("clients/alice/key.next.pem"));
        }

        PublicKey next = Interrupt(site, "alice");
        await RestoreAsync(site);
        await site.AdminAsync("release", "--yes");
        await site.AdminAsync("deposit", "alice", "1");

        await site.MemberAsync("alice");

        site.Bank.Service.FindKey(1).Should().Be(next);
    }

    [Fact]
    public async Task A_refused_rotation_is_set_aside_and_the_client_runs_with_its_old_key()
    {
        await using Site site = await Site.StartAsync();
        await Site.QuitAsync(await site.MemberAsync("alice"));
        await Site.QuitAsync(await site.MemberAsync("bob"));
        File.Copy(site.PathOf("clients/bob/key.pem"), site.PathOf("clients/alice/key.next.pem"));

        ClientHost alice = await site.MemberAsync("alice");

        alice.Running.KeyWarning.Should().Match("alice keeps its old key*already been used*");
        site.Bank.Service.FindKey(1).Should().Be(alice.Running.PublicKey);
        Directory.GetFiles(site.PathOf("clients/alice"), "key.*.pem").Should().ContainSingle()
            .Which.Should().Contain("key.refused-");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_member_who_claimed_and_rotated_after_the_backup_needs_no_invitation(bool hasImport)
    {
        await using Site site = await Site.StartAsync();
        await (hasImport ? site.ImportAsync() : Task.CompletedTask);
        await site.BackupAsync();
        await site.ImportAsync();
        await Club.ClaimAsync(site.InvitationOf("maria"), site.Data);
        ClientHost before = await Club.JoinAsync("maria", site.Data);
        await SmallNetwork.PayAsync(before, 3, 1_00);
        await Site.CheckpointedAsync(before);
        await Site.QuitAsync(before);
        await KeyReplacement.RunAsync(site.Data, "maria", null, default);
        await RestoreAsync(site);

        await using ClientHost maria = await Club.JoinAsync("maria", site.Data);

        (await site.BalancesAsync()).Should().Be("club 500.00, maria -13.50, bob 21.00");
    }

    [Fact]
    public async Task A_claim_whose_answer_was_lost_is_repeated_by_a_client_without_a_chain()
    {
        await using Site site = await Site.StartAsync();
        await site.ImportAsync();
        await site.BackupAsync();
        await Club.ClaimAsync(site.InvitationOf("maria"), site.Data);
        using (ClientFolder folder = ClientFolder.Open(site.Data, "maria", null))
        {
            folder.Update(folder.Identity with { Id = 0 });
        }

        await RestoreAsync(site);
        await using ClientHost maria = await Club.JoinAsync("maria", site.Data);

        (await site.ManagedAsync()).Should().Equal("club", "bob");
    }

    [Fact]
    public async Task A_member_whose_invitation_the_backup_lacks_supplies_its_account()
    {
        await using Site site = await Site.StartAsync();
        await site.BackupAsync();
        ClientHost before = await site.MemberAsync("alice");
        await Site.CheckpointedAsync(before);
        await Site.QuitAsync(before);
        Uri invitation = site.Invitation!;
        await site.LoseBankAsync();
        await site.RestoreAsync();
        File.Delete(site.Folder.Invitation);
        await site.StartBankAsync();
        site.Invitation!.Fragment.Should().NotBe(invitation.Fragment);

        await using ClientHost alice = await Club.JoinAsync("alice", site.Data);

        (await site.BalancesAsync()).Should().Be("alice 10.00");
    }

    internal static async Task RestoreAsync(Site site)
    {
        await site.LoseBankAsync();
        await site.RestoreAsync();
        await site.StartBankAsync();
    }

    private static PublicKey Interrupt(Site site, string name)
    {
        using ClientFolder folder = ClientFolder.Open(site.Data, name, null);
        using KeyPair next = folder.PrepareNextKeys();
        return next.PublicKey;
    }
}
