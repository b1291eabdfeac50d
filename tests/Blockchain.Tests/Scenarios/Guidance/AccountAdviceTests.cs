using Blockchain.Cli.Operations;
using Blockchain.Cli.Verbs;
using Blockchain.Client;
using Blockchain.Client.Backup;
using Blockchain.Client.Hosting;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Keys;
using Blockchain.Tests.Client;
using Blockchain.Tests.Scenarios.Import;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Guidance;

/// <summary>Follows advice about a client's folder, which holds a pending transfer of 2.00 from maria to bob.</summary>
[Slow]
public sealed class AccountAdviceTests
{
    private const string Members = "name,balance,guardians\nbob,10,\nmaria,10,bob\n";
    private const string Maria = "clients/maria";

    [Fact]
    public async Task Backups_that_were_mixed_up_are_restored_with_and_without_a_name()
    {
        await using Site site = await StartAsync(isKilled: false);
        await ClientBackup.CreateAsync(site.Data, "maria", site.PathOf("key"));
        await site.BackupAsync();
        await site.LoseBankAsync();
        (await Assert.ThrowsAsync<CliException>(
            () => BankBackup.RestoreAsync(site.PathOf("key"), site.Folder, null, default)))
            .Message.Should().Contain("with --name maria");
        Assert.Throws<CliException>(() => ClientBackup.Restore(site.PathOf("backup"), site.Data, "maria"))
            .Message.Should().Contain("without --name");

        ClientBackup.Restore(site.PathOf("key"), site.Data, "maria");
        await site.RestoreAsync();
        await site.StartBankAsync();

        (await PayOneAsync(site, site.Data)).Should().Be("bob 13.00, maria 7.00");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Moving_an_account_out_of_the_way_of_a_restore_keeps_both_accounts(bool isKilled)
    {
        await using Site old = await StartAsync(isKilled), next = await Site.StartAsync();
        await next.ImportAsync(Members);
        PersonalInvitation invitation = next.InvitationOf("maria");
        await Club.ClaimAsync(invitation, next.Data);
        await ClientBackup.CreateAsync(next.Data, "maria", next.PathOf("key"));
        (await Assert.ThrowsAsync<CliException>(() => Club.ClaimAsync(invitation, old.Data)))
            .Message.Should().ContainAll("restore its backup here", StorageAdvice.MoveClient(old.PathOf(Maria)));

        string aside = MoveAside(old);
        ClientBackup.Restore(next.PathOf("key"), old.Data, "maria");

        (await PayOneAsync(next, old.Data)).Should().Be("bob 11.00, maria 9.00");
        (await PayOneAsync(old, aside)).Should().Be("bob 13.00, maria 7.00");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Moving_a_client_without_a_key_allows_its_recovery_and_sends_nothing_pending(bool isKilled)
    {
        await using Site site = await StartAsync(isKilled);
        File.Delete(site.PathOf($"{Maria}/key.pem"));
        (await Assert.ThrowsAsync<CliException>(() => RecoverAsync(site, site.Data)))
            .Message.Should().Contain(StorageAdvice.MoveClient(site.PathOf(Maria)));

        MoveAside(site);
        await ApproveAsync(site, await RecoverAsync(site, site.Data));

        (await PayOneAsync(site, site.Data)).Should().Be("bob 11.00, maria 9.00");
    }

    [Fact]
    public async Task An_empty_data_folder_replaces_a_recovery_key_that_was_used_before()
    {
        await using Site site = await StartAsync(isKilled: false);
        await ApproveAsync(site, await RecoverAsync(site, site.PathOf("first")));
        await ApproveAsync(site, await RecoverAsync(site, site.PathOf("second")));
        (await ApproveAsync(site, await RecoverAsync(site, site.PathOf("first")), exit: 1))
            .Should().Match("*used before*'client recover'*empty*");

        await ApproveAsync(site, await RecoverAsync(site, site.PathOf("empty")));

        (await PayOneAsync(site, site.PathOf("empty"))).Should().Be("bob 11.00, maria 9.00");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Starting_over_at_another_bank_keeps_the_old_ledger_key_and_pending_transfer(bool isKilled)
    {
        await using Site old = await StartAsync(isKilled), next = await Site.StartAsync();
        await Site.QuitAsync(await next.MemberAsync("bob"));
        ClientOptions options = new() { Name = "maria", DataDirectory = old.Data, Bank = next.Invitation };
        (await FailToStartAsync(options)).Should().ContainAll("address of its own bank", "'blockchain fresh'");

        await old.StopBankAsync();
        string aside = FreshVerb.PutAside(new DataFolders(old.Data), TimeProvider.System)!;
        await using ClientHost maria = await ClientHost.StartAsync(options, null, default);
        await maria.ScriptAsync("t bob 1");

        (await next.BalancesAsync()).Should().Be("bob 11.00, maria 9.00");
        await old.StartBankAsync(bank => bank.DataDirectory = aside);
        (await PayOneAsync(old, aside)).Should().Be("bob 13.00, maria 7.00");
    }

    [Fact]
    public async Task Starting_the_old_bank_at_its_address_again_settles_the_pending_transfer()
    {
        await using Site site = await Site.StartAsync(bank => bank.Tls = false);
        await Site.QuitAsync(await site.MemberAsync("bob"));
        ClientHost maria = await site.MemberAsync("maria");
        await site.StopBankAsync();
        await maria.Session.SubmitAsync(1, new Money(2_00), "", "");
        await site.StartBankAsync(bank => (bank.DataDirectory, bank.Tls) = (site.PathOf("other"), false));
        await SmallNetwork.UntilAsync(maria, _ => $"{maria.Session.BankTrouble}".Contains("start the old bank there"));

        await site.StopBankAsync();
        await site.StartBankAsync(bank => bank.Tls = false);

        await SmallNetwork.UntilAsync(maria, process => process.Pending.Count == 0);
        (await site.BalancesAsync()).Should().Be("bob 12.00, maria 8.00");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_transfer_that_the_old_bank_did_not_pay_is_paid_once_in_the_successor(bool isKilled)
    {
        await using Site old = await StartAsync(isKilled), next = await Site.StartAsync();
        await next.ImportAsync(Members);
        using (AccountClaim claim = new(next.InvitationOf("maria"), old.Data))
        {
            (await claim.InspectAsync(default))!.Succession!.Lost.Should().ContainMatch("*enter one again only if*");
            claim.RetireEarlier();
            await claim.AcceptAsync(default);
        }

        await using ClientHost maria = await Club.JoinAsync("maria", old.Data);
        await maria.ScriptAsync("t bob 2");

        (await old.BalancesAsync()).Should().Be("bob 10.00, maria 10.00");
        (await next.BalancesAsync()).Should().Be("bob 12.00, maria 8.00");
    }

    /// <param name="isKilled">Whether the files are left as they were while the client ran.</param>
    private static async Task<Site> StartAsync(bool isKilled)
    {
        Site site = await Site.StartAsync();
        await site.ImportAsync(Members);
        await Club.ClaimAsync(site.InvitationOf("maria"), site.Data);
        ClientHost maria = await Club.JoinAsync("maria", site.Data);
        await Site.CheckpointedAsync(maria);
        await site.StopBankAsync();
        (await maria.Session.SubmitAsync(1, new Money(2_00), "", "")).Fault.Should().BeNull();
        string running = Directory.CreateDirectory(site.PathOf("running")).FullName;
        foreach (string file in new[] { "key.pem", "identity.json", "checkpoint", "chain.log", "intents.log" })
        {
            File.Copy(site.PathOf($"{Maria}/{file}"), Path.Combine(running, file));
        }

        await Site.QuitAsync(maria);
        if (isKilled)
        {
            Directory.Delete(site.PathOf(Maria), recursive: true);
            Directory.Move(running, site.PathOf(Maria));
        }

        await site.StartBankAsync();
        return site;
    }

    private static async Task<string> FailToStartAsync(ClientOptions options)
    {
        await using ClientHost client = await ClientHost.StartAsync(options, null, default);
        return (await Record.ExceptionAsync(() => client.Completion.WaitAsync(SmallNetwork.Patience)))!.Message;
    }

    private static string MoveAside(Site site)
    {
        Directory.CreateDirectory(site.PathOf("aside/clients"));
        Directory.Move(site.PathOf(Maria), site.PathOf($"aside/{Maria}"));
        return site.PathOf("aside");
    }

    private static Task<RecoveryStatus> RecoverAsync(Site site, string data) =>
        KeyRecovery.StartAsync(data, "maria", site.Invitation, default);

    private static async Task<string> ApproveAsync(Site site, RecoveryStatus recovery, int exit = 0)
    {
        await Club.ManageAsync(site.InvitationOf("bob"), site.Data);
        ClientHost bob = await Club.JoinAsync("bob", site.Data);
        string output = await bob.ScriptAsync($"approve key maria {recovery.PublicKey}", exit);
        await SmallNetwork.UntilAsync(
            bob, process => exit != 0 || $"{process.Ledger.Find(2)!.PublicKey}" == recovery.PublicKey);
        await Site.QuitAsync(bob);
        return output;
    }

    /// <summary>Proves the key with a payment, which follows any pending one, and returns the balances.</summary>
    private static async Task<string> PayOneAsync(Site site, string data)
    {
        await using ClientHost maria = await Club.JoinAsync("maria", data);
        await SmallNetwork.PayAsync(maria, 1, 1_00);
        return await site.BalancesAsync();
    }
}
