using Blockchain.Client;
using Blockchain.Client.Hosting;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Tests.Client;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Import;

[Slow]
public sealed class ImportRestoreTests
{
    [Fact]
    public async Task A_restore_waits_only_for_the_unclaimed_accounts_that_the_treasurer_has_used()
    {
        await using Site site = await Site.StartAsync();
        await site.ImportAsync();
        await Club.ManageAsync(site.InvitationOf("bob"), site.Data);
        ClientHost bob = await Club.JoinAsync("bob", site.Data);
        await site.BackupAsync();
        await SmallNetwork.PayAsync(bob, 1, 5_00);
        await Site.QuitAsync(bob);
        await site.LoseBankAsync();

        (await site.RestoreAsync()).Unclaimed.Should().Equal("club", "maria", "bob");
        await site.StartBankAsync();
        (await site.StatusAsync()).Awaited.Should().Equal("bob");
        await using ClientHost again = await Club.JoinAsync("bob", site.Data);

        (await site.BalancesAsync()).Should().Be("club 505.00, maria -12.50, bob 15.00");
    }

    [Fact]
    public async Task A_claim_after_the_backup_is_recovered_from_the_member_and_beats_the_old_invitation()
    {
        await using Site site = await Site.StartAsync();
        await Site.QuitAsync(await site.MemberAsync("alice"));
        PersonalInvitation invitation = await LoseAClaimAsync(site);
        using KeyPair temporary = invitation.CreateKeys(), thief = KeyPair.Create();

        await FluentActions.Awaiting(() => Club.ClaimAsync(invitation, site.PathOf("elsewhere")))
            .Should().ThrowAsync<ApiException>().WithMessage("*restored from a backup*");
        Signature stolen = temporary.Sign(Block.KeyChange.Digest(site.Bank.Service.LedgerId, 3, thief.PublicKey));
        site.Bank.Service.TryReceive(new BankInput.ChangeKey(new NewKey(3, thief.PublicKey, stolen)));
        await using ClientHost maria = await Club.StartAsync("maria", site.Data);
        await site.StatusAsync(status => !status.Accounts[2].Managed);
        await site.MemberAsync("alice");
        await SmallNetwork.UntilAsync(maria, process => process.Phase == ClientPhase.Member);
        await SmallNetwork.PayAsync(maria, 1, 1_00);

        (await site.ManagedAsync()).Should().Equal("club", "bob");
        (await site.BackupAsync("after")).Blocks.Should().BePositive("a backup verifies every signature");
    }

    [Fact]
    public async Task A_member_whose_claim_was_lost_is_told_and_their_client_repeats_it()
    {
        await using Site site = await Site.StartAsync();
        PersonalInvitation invitation = await LoseAClaimAsync(site);
        (await site.StatusAsync()).Awaited.Should().Contain("maria", "no account of the backup has a client");
        await site.AdminAsync("release", "--yes");
        await site.AdminAsync("deposit", "bob", "1");

        await FluentActions.Awaiting(() => Club.ClaimAsync(invitation, site.Data))
            .Should().ThrowAsync<CliException>().WithMessage("*has lost your claim*client rejoin*");
        using (Rejoin rejoin = await Rejoin.InspectAsync(site.Data, "maria", site.Invitation, default))
        {
            await rejoin.Awaiting(each => each.AcceptAsync(default))
                .Should().ThrowAsync<CliException>().WithMessage("*admin resolve*");
            await site.AdminAsync("resolve", "--yes");
            await rejoin.AcceptAsync(default);
        }

        await Site.QuitAsync(await Club.JoinAsync("maria", site.Data));
        (await site.ManagedAsync()).Should().Equal("club", "bob");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Rejoin_waits_for_a_lost_import_and_the_member_keeps_her_debt(bool isRenumbered)
    {
        await using Site site = await Site.StartAsync();
        await Site.QuitAsync(await site.MemberAsync("alice"));
        await site.BackupAsync();
        await site.ImportAsync();
        PersonalInvitation invitation = site.InvitationOf("maria");
        await Club.ClaimAsync(invitation, site.Data);
        ClientHost maria = await Club.JoinAsync("maria", site.Data);
        await Site.CheckpointedAsync(maria);
        await Site.QuitAsync(maria);
        await site.LoseBankAsync();
        await site.RestoreAsync();
        await site.StartBankAsync();
        await site.AdminAsync("release", "--yes");
        await Site.QuitAsync(await site.MemberAsync(isRenumbered ? "dave" : "alice"));
        await site.RefusalOfAsync("maria");
        await site.AdminAsync("resolve", "--yes");
        await site.RefusalOfAsync("maria");

        await FluentActions.Awaiting(() => Rejoin.InspectAsync(site.Data, "maria", site.Invitation, default))
            .Should().ThrowAsync<CliException>().WithMessage("*repeat the import*");
        await site.ImportAsync();
        using (Rejoin rejoin = await Rejoin.InspectAsync(site.Data, "maria", site.Invitation, default))
        {
            rejoin.Plan.BalanceAfter.Should().Be("-12.50");
            rejoin.Plan.Warnings.Any(each => each.Contains("personal invitation")).Should().Be(isRenumbered);
            await rejoin.AcceptAsync(default);
        }

        await (isRenumbered ? Club.ClaimAsync(invitation, site.Data) : Task.CompletedTask);
        await using ClientHost again = await Club.JoinAsync("maria", site.Data);
        await SmallNetwork.PayAsync(again, 1, 1_00);
        (await site.BalancesAsync()).Should().Contain("maria -13.50");
        (await site.ManagedAsync()).Should().Equal("club", "bob");
    }

    private static async Task<PersonalInvitation> LoseAClaimAsync(Site site)
    {
        await site.ImportAsync();
        await site.BackupAsync();
        PersonalInvitation invitation = site.InvitationOf("maria");
        await Club.ClaimAsync(invitation, site.Data);
        ClientHost maria = await Club.JoinAsync("maria", site.Data);
        await Site.CheckpointedAsync(maria);
        await Site.QuitAsync(maria);
        await site.LoseBankAsync();
        (await site.RestoreAsync()).Unclaimed.Should().Contain("maria");
        await site.StartBankAsync();
        return invitation;
    }
}
