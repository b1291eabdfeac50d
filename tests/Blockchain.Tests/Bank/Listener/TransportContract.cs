using System.Net.WebSockets;
using Blockchain.Bank.Store;
using Blockchain.Client;
using Blockchain.Client.Hosting;
using Blockchain.Client.Links;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Infrastructure.Links;
using Blockchain.Tests.Client;
using Blockchain.Tests.Scenarios.Import;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Bank.Listener;

/// <summary>What a client can rely on with every transport.</summary>
public abstract class TransportContract : IAsyncLifetime
{
    private protected WebBank Bank { get; } = new();

    private Site Site => Bank.Site;

    public async ValueTask InitializeAsync() => await Bank.StartAsync();

    public ValueTask DisposeAsync() => Bank.DisposeAsync();

    [Fact]
    public async Task Reading_and_joining_need_the_current_invitation_or_an_account_s_key()
    {
        Uri replaced = Bank.Invited;
        new Invitation(Site.Folder).Replace(replaced);

        foreach (Uri address in new[] { replaced, Bank.Uninvited })
        {
            (await WebBank.RefusalOfAsync(Bank.ReadAsync(address))).Should().Be("uninvited");
            (await WebBank.RefusalOfAsync(Bank.ReadAsync(address, Bank.Keys))).Should().Be("uninvited");
            (await WebBank.RefusalOfAsync(Bank.JoinAsync(address))).Should().Be("uninvited");
        }

        (await Bank.ReadAsync(Bank.Invited)).Should().BeEmpty();
        await Bank.JoinAsync();
        (await Bank.ReadAsync(replaced, Bank.Keys)).Should().ContainSingle();
        (await WebBank.RefusalOfAsync(Bank.ReadAsync(replaced))).Should().Be("uninvited");
    }

    [Fact]
    public async Task A_link_needs_both_keys_and_reports_the_bank_s_version()
    {
        using KeyPair other = KeyPair.Create();
        Uri elsewhere = Pin.Attach(Bank.Invited, Pin.Of(other.PublicKey), []);
        await Bank.JoinAsync();

        using DialedLink link = await Bank.DialAsync();

        link.Terms.Version.Should().Be(ProgramVersion.Current);
        (await FaultAsync(Bank.Parties with { Keys = other })).IsUnknown.Should().BeTrue();
        (await FaultAsync(Bank.Parties with { Ledger = Hash.Empty })).IsOtherLedger.Should().BeTrue();
        await FaultAsync(Bank.Parties with { PeerKey = other.PublicKey });
        await FaultAsync(Bank.Parties, elsewhere);
        await Assert.ThrowsAsync<WrongKeyException>(() => Bank.ReadAsync(elsewhere));

        Task<LinkFaultException> FaultAsync(LinkParties parties, Uri? address = null) =>
            Assert.ThrowsAsync<LinkFaultException>(() => Bank.DialAsync(parties, address));
    }

    [Fact]
    public async Task A_post_succeeds_after_a_restart_but_not_at_another_bank()
    {
        (Uri address, LinkParties parties) = (Bank.Invited, Bank.Parties);
        await Bank.ReadAsync(address, Bank.Keys);
        await Site.StopBankAsync();
        await Assert.ThrowsAsync<WebSocketException>(() => Bank.DialAsync(parties));

        await Bank.StartAsync();
        (await Bank.JoinAsync()).Id.Should().Be(1);
        (await Bank.ReadAsync(Bank.Uninvited, Bank.Keys)).Should().ContainSingle();

        await Site.LoseBankAsync();
        await Bank.StartAsync();
        await Assert.ThrowsAsync<WrongKeyException>(() => Bank.ReadAsync(address));
    }

    [Fact]
    public async Task Suspension_and_revocation_apply_to_a_key_that_was_already_proved()
    {
        await Site.ImportAsync("name,balance\nann,0\n");
        using KeyPair keys = Site.InvitationOf("ann").CreateKeys();
        Uri stored = Bank.Invited;
        await Bank.ReadAsync(Bank.Uninvited, keys);

        await Site.AdminAsync("suspend", "ann");
        Task join = Bank.CallAsync(stored, keys, api => api.JoinAsync(Bank.JoinBodyOf("ann", keys), default));
        (await WebBank.RefusalOfAsync(join)).Should().Be("suspended");

        await Site.AdminAsync("close", "ann");
        await Site.AdminAsync("revoke", "ann");
        (await WebBank.RefusalOfAsync(Bank.ReadAsync(stored, keys))).Should().Be("revoked");
        await Assert.ThrowsAsync<LinkFaultException>(() => Bank.DialAsync(Bank.Parties with { Keys = keys }));
        (await Bank.ReadAsync(Bank.Invited)).Should().ContainSingle();
    }

    [Fact]
    [Slow]
    public async Task A_claim_replaces_the_key_and_the_old_one_no_longer_reads()
    {
        await Site.ImportAsync();
        PersonalInvitation invitation = Site.InvitationOf("bob");
        using KeyPair old = invitation.CreateKeys();

        (await Bank.RunAsync(() => Club.ClaimAsync(invitation, Site.Data)))!.Balance.Minor.Should().Be(20_00);

        (await WebBank.RefusalOfAsync(Bank.ReadAsync(Bank.Uninvited, old))).Should().Be("uninvited");
    }

    [Fact]
    [Slow]
    public async Task A_client_shares_the_lock_with_an_installed_one_through_a_restart_and_an_upgrade()
    {
        await using ClientHost ann = await Bank.MemberAsync("ann");
        ClientHost bob = await Site.MemberAsync("bob");
        await SmallNetwork.PayAsync(bob, 1, 1_00);

        await Site.StopBankAsync();
        await Bank.StartAsync();
        await Bank.RunAsync(() => ann.ScriptAsync("t bob 3; withdraw 1; balance; peers; verify"));

        (await Site.BalancesAsync()).Should().Be("ann 7.00, bob 12.00");
    }

    [Fact]
    [Slow]
    public async Task A_restored_bank_recovers_an_account_over_a_recovery_link()
    {
        await LoseAnAccountAsync();

        await using ClientHost ann = await Bank.ClientAsync("ann");
        await Site.StatusAsync(status => status.Accounts.Length == 2);
        await Site.MemberAsync("bob");

        (await Site.BalancesAsync()).Should().Be("bob 13.00, ann 7.00");
    }

    [Fact]
    [Slow]
    public async Task A_client_reports_a_fork_and_rejoins()
    {
        await LoseAnAccountAsync();
        await Site.QuitAsync(await Site.MemberAsync("bob"));
        await Site.QuitAsync(await Site.MemberAsync("carol"));

        await using (await Bank.ClientAsync("ann"))
        {
            await Site.StatusAsync(status => status.State == BankStates.Alarm
                && Directory.Exists(Site.PathOf("bank/forks")));
        }

        await Site.AdminAsync("resolve", "--yes");
        using Rejoin rejoin = await Bank.RunAsync(() => Rejoin.InspectAsync(Site.Data, "ann", Bank.Invited, default));
        rejoin.Plan.Lost.Select(each => each.Text).Should().Contain("ann pays bob 3.00");
    }

    private async Task LoseAnAccountAsync()
    {
        await Site.QuitAsync(await Site.MemberAsync("bob"));
        await Site.BackupAsync();
        await using (ClientHost ann = await Bank.MemberAsync("ann"))
        {
            await SmallNetwork.PayAsync(ann, 1, 3_00);
            await Site.CheckpointedAsync(ann);
            await Site.LoseBankAsync();
        }

        await Site.RestoreAsync();
        await Bank.StartAsync();
    }
}

public sealed class DirectTransportTests : TransportContract
{
    public DirectTransportTests() => (Bank.Tls, Bank.Transport) = (true, DirectTransport.Instance);
}

/// <summary>The main listener has no TLS here, and so lets everyone in. The web listener must not.</summary>
public sealed class WebTransportTests : TransportContract
{
    [Fact]
    public async Task The_hook_precedes_every_request_and_dial_and_its_failure_stops_them()
    {
        (int calls, Task result) = (0, Task.CompletedTask);
        Bank.Transport = new WebTransport(Bank.Listener, Bank.BankPin, () =>
        {
            calls++;
            return result;
        });
        Uri elsewhere = Pin.Attach(Bank.Invited, Hash.Empty, []);
        await Assert.ThrowsAsync<WrongKeyException>(() => Bank.ReadAsync(elsewhere));
        await Assert.ThrowsAsync<LinkFaultException>(() => Bank.DialAsync(address: elsewhere));
        calls.Should().Be(0);

        // A disposed key cannot sign, so the second request shows that the proof is reused.
        KeyPair once = KeyPair.Create();
        await Bank.ReadAsync(Bank.Invited, once);
        once.Dispose();
        await Bank.ReadAsync(Bank.Invited, once);
        calls.Should().Be(3, "one challenge serves both");

        IOException full = new("the storage is full");
        result = Task.FromException(full);
        (await Record.ExceptionAsync(() => Bank.JoinAsync())).Should().BeSameAs(full);
        (await Record.ExceptionAsync(() => Bank.DialAsync())).Should().BeSameAs(full);
        (await Bank.Site.BalancesAsync()).Should().BeEmpty();
    }

    [Fact]
    public async Task A_failed_request_may_have_had_an_effect()
    {
        JoinBody body = Bank.JoinBodyOf("ann", Bank.Keys);
        await Bank.ReadAsync(Bank.Invited);
        await Bank.Site.StopBankAsync();

        Exception fault = await Assert.ThrowsAsync<HttpRequestException>(
            () => Bank.CallAsync(Bank.Invited, null, api => api.JoinAsync(body, default)));

        KeyRotation.IsWithoutEffect(fault).Should().BeFalse();
    }

    [Fact]
    public async Task The_program_can_use_the_address_that_a_tab_stored()
    {
        await Bank.JoinAsync();
        Bank.Transport = DirectTransport.Instance;

        using DialedLink link = await Bank.DialAsync(address: Bank.Invited);

        link.Socket.State.Should().Be(WebSocketState.Open);
    }
}
