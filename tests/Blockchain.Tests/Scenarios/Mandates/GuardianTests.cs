using Blockchain.Bank.Service;
using Blockchain.Bank.Store;
using Blockchain.Client;
using Blockchain.Client.Hosting;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Payments;
using Blockchain.Tests.Client;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Mandates;

[Slow]
public sealed class GuardianTests
{
    [Fact]
    public async Task Enough_guardians_replace_a_stolen_key_and_the_account_continues()
    {
        await using Club club = await Club.StartAsync("ann", "ben", "cem", "dora");
        await club.RunAsync("ann", "t ben 1 --key rent; guardians 2 cem ben");
        PublicKey stolen = await club["ann"].Service.ReadAsync(process => process.Ledger.Find(1)!.PublicKey);
        string laptop = club.Site.PathOf("laptop");
        RecoveryStatus status = await RecoverAsync();
        string approve = $"approve key ann {status.PublicKey}";

        (await club.RunAsync("dora", approve, exit: 1)).Should().Contain("you are not a guardian of ann");
        (await club.RunAsync("ben", $"{approve}; {approve}")).Should().Contain("1 of 2").And.NotContain("2 of 2");
        (await club.RunAsync("ann", "mandate")).Should().Contain("1 of 2 approvals (ben) for a new key for ann");
        (await RecoverAsync()).Should().BeEquivalentTo(status with { Approvers = ["ben"] });
        using IMandateApi cem = club.Api("cem");
        (await cem.ApproveKeyAsync(new("ann", status.PublicKey), null)).Note.Should().Contain("gets the new key");

        (await Site.EndOfAsync(club["ann"])).Should().Be(new ClientEvent.JoinRefused(JoinRefusal.InvalidKey));
        (await RecoverAsync()).IsDone.Should().BeTrue();
        new Invitation(club.Site.Folder).Replace(club.Site.Invitation!);
        (await club.Site.RefusalOfAsync("ann")).Should().Be(JoinRefusal.InvalidKey, "even without an invitation");
        await using ClientHost ann =
            await ClientHost.StartAsync(new() { Name = "ann", DataDirectory = laptop }, null, default);
        using IAccountApi api =
            PaymentApi.ConnectAccount(ann.Address.ToString(), Path.Combine(laptop, "clients", "ann"));
        (await api.PayAsync(new("ben", "1"), "rent")).Replayed.Should().BeTrue();
        (await api.PayAsync(new("ben", "2"), null)).Status.Should().Be("SUCCESS");
        (await club.Site.BalancesAsync()).Should().Be("ann 7.00, ben 13.00, cem 10.00, dora 10.00");

        // A link that the thief opened just before the key changed.
        StaleLink link = new();
        club.Site.Bank.Service.TryReceive(new BankInput.Received(1, new ToBank.Leave()), link, stolen);
        await link.Closed.Task.WaitAsync(SmallNetwork.Patience);

        Task<RecoveryStatus> RecoverAsync() => KeyRecovery.StartAsync(laptop, "ann", club.Site.Invitation, default);
    }

    [Fact]
    public async Task An_account_without_guardians_cannot_be_recovered_and_its_owner_is_reminded()
    {
        await using Club club = await Club.StartAsync("ann");
        Func<Task> recover = () =>
            KeyRecovery.StartAsync(club.Site.PathOf("new"), "ann", club.Site.Invitation, default);

        await recover.Should().ThrowAsync<CliException>().WithMessage("*only a backup*");
        Directory.Exists(club.Site.PathOf("new")).Should().BeFalse();
        club["ann"].Session.LacksBackup.Should().BeTrue();
        await Blockchain.Client.Backup.ClientBackup.CreateAsync(club.Site.Data, "ann", club.Site.PathOf("copy"));
        club["ann"].Session.LacksBackup.Should().BeFalse();
    }

    [Fact]
    public async Task An_owner_corrects_a_deposit_and_never_by_more_than_it()
    {
        await using Club club = await Club.StartAsync("ann", "ben");
        long block = await DepositAsync(club);

        await club.RunAsync("ben", $"refund {block}", exit: 1);
        (await club.RunAsync("ann", $"refund {block} 900 typo --key fix; refund {block} 900 typo --key fix; verify"))
            .Should().ContainAll(
                "ann reverses 900.00 of a deposit: SUCCESS", "paid before", "deposits 120.00 - withdrawals 0.00");
        (await club.RunAsync("ann", $"refund {block} 100.01", exit: 1)).Should().Contain("at most 100.00");
        (await club.Site.BalancesAsync()).Should().Be("ann 110.00, ben 10.00");
    }

    [Fact]
    public async Task Guardians_correct_a_deposit_for_an_absent_owner_once()
    {
        await using Club club = await Club.StartAsync("ann", "ben", "cem");
        using (IMandateApi ann = club.Api("ann"))
        {
            await ann.SetGuardiansAsync(new(2, ["ben", "3"]), null);
        }

        await Site.QuitAsync(club["ann"]);
        long block = await DepositAsync(club);
        using IMandateApi cem = club.Api("cem");

        (await club.RunAsync("ben", $"approve correction {block} 400")).Should().Contain("1 of 2");
        (await cem.ApproveCorrectionAsync(new($"{block}", "500"), null)).Note.Should().Match("1 of 2*differ*");
        Payment done = await cem.ApproveCorrectionAsync(new($"{block}", "400"), null);
        (await club.RunAsync("ben", $"approve correction {block} 400", exit: 1)).Should().Contain("down to 600.00");

        (done.Kind, done.From, done.To, done.Amount).Should().Be(("CORRECTION", 1, 0, "400.00"));
        (await club.Site.BalancesAsync()).Should().Be("ann 610.00, ben 10.00, cem 10.00");
        (await cem.GetMandateAsync("ann")).Approvals.Should().BeEmpty();
    }

    [Fact]
    public async Task An_approved_correction_is_due_for_its_guardians_until_one_carries_it_out()
    {
        await using Club club = await Club.StartAsync("ann", "ben", "cem");
        await club.RunAsync("ann", "guardians 2 ben cem");
        string approve = $"approve correction {await DepositAsync(club)} 400";
        await club.RunAsync("ben", approve);
        (await DueAsync("ben"), await DueAsync("cem")).Should().Be((0, 1));

        // Only the approval, as if the command had been interrupted before the correction.
        Setting approval =
            await club["cem"].Service.ReadAsync(process => process.Ledger.Find(1)!.Mandate.Approvals[0].Approval);
        await club["cem"].Session.SubmitAllAsync([new(default, 0, 0, Money.Zero, "", 0) { Terms = approval }]);
        await SmallNetwork.UntilAsync(club["ben"], process => process.Ledger.Find(1)!.Mandate.Approvals.Count == 2);
        (await DueAsync("ben"), await DueAsync("cem")).Should().Be((1, 1), "the correction is still to be made");

        await club.RunAsync("ben", approve);
        (await DueAsync("ben"), await DueAsync("cem")).Should().Be((0, 0));

        async Task<int> DueAsync(string name)
        {
            await club[name].Session.SyncAsync();
            return (await club[name].Application.Accounts.OverviewAsync())!.ApprovalsDue;
        }
    }

    [Fact]
    public async Task An_approval_ends_with_the_key_that_gave_it()
    {
        await using Club club = await Club.StartAsync("ann", "ben", "cem");
        using KeyPair wanted = KeyPair.Create();
        await club.RunAsync("ann", "guardians 2 ben cem");
        await club.RunAsync("ben", $"approve key ann {wanted.PublicKey}");
        await Site.QuitAsync(club["ben"]);
        await KeyReplacement.RunAsync(club.Site.Data, "ben", null, default);

        (await club.RunAsync("cem", $"approve key ann {wanted.PublicKey}")).Should().Contain("1 of 2");
    }

    [Fact]
    public async Task A_guardian_recovered_in_the_same_view_change_no_longer_counts()
    {
        await using Club club = await Club.StartAsync("ann", "ben", "cem");
        using KeyPair forAnn = KeyPair.Create(), forBen = KeyPair.Create();
        await club.RunAsync("ben", "guardians 2 ann cem");
        await club.RunAsync("ann", $"guardians 1 cem; approve key ben {forBen.PublicKey}");
        await club["cem"].Session.SubmitAllAsync([Approval(1, forAnn), Approval(2, forBen)]);
        await Site.EndOfAsync(club["ann"]);

        (await club.RunAsync("ben", "t cem 1; mandate")).Should().Contain("1 of 2 approvals (cem)");

        static Transfer Approval(int account, KeyPair keys) =>
            new(default, 0, 0, Money.Zero, "", 0) { Terms = new Setting.ApproveKey(account, keys.PublicKey) };
    }

    [Fact]
    public async Task No_rotation_obstructs_the_recovery_of_a_suspended_account()
    {
        await using Club club = await Club.StartAsync("ann", "ben", "cem");
        using KeyPair wanted = KeyPair.Create();
        await club.RunAsync("ann", "guardians 2 ben cem");
        await Site.QuitAsync(club["ann"]);
        await club.Site.AdminAsync("suspend", "ann");
        await club.RunAsync("ben", $"approve key ann {wanted.PublicKey}");
        await Site.QuitAsync(club["cem"]);
        File.WriteAllText(club.Site.PathOf("clients/cem/key.next.pem"), wanted.ExportPem());

        foreach (string name in new[] { "ann", "cem" })
        {
            await FluentActions.Awaiting(() => KeyReplacement.RunAsync(club.Site.Data, name, null, default))
                .Should().ThrowAsync<ApiException>().WithMessage("*obstruct a recovery*");
        }
    }

    [Fact]
    public async Task Closing_a_guardian_whom_an_account_needs_is_a_question()
    {
        await using Club club = await Club.StartAsync("ann", "ben", "cem");
        await club.RunAsync("ann", "guardians 2 ben cem");
        await club.RunAsync("ben", "guardians 1 ann cem");
        await club.RunAsync("cem", "withdraw 10");

        await club.Site.Awaiting(site => site.AdminAsync("close", "cem")).Should().ThrowAsync<ApiException>()
            .WithMessage("*not closed*--yes*ann would have too few guardians to recover");
        await club.Site.AdminAsync("close", "cem", "--yes");
        await club.Site.Awaiting(
                site => KeyRecovery.StartAsync(site.PathOf("new"), "ann", site.CurrentInvitation, default))
            .Should().ThrowAsync<CliException>().WithMessage("*too few guardians*");
    }

    [Fact]
    public async Task A_closed_guardian_still_counts_for_the_key_that_it_had_approved()
    {
        await using Club club = await Club.StartAsync("ann", "ben", "cem");
        await club.RunAsync("ann", "guardians 2 ben cem");
        string approve = $"approve key ann {(await RecoverAsync("laptop")).PublicKey}";
        await RecoverAsync("phone");
        await club.RunAsync("cem", $"{approve}; withdraw 10");
        await club.Site.AdminAsync("close", "cem", "--yes");

        (await RecoverAsync("laptop")).Approvers.Should().Equal("cem");
        await FluentActions.Awaiting(() => RecoverAsync("phone"))
            .Should().ThrowAsync<CliException>().WithMessage("*too few guardians*");

        await club.RunAsync("ben", approve);
        await Site.EndOfAsync(club["ann"]);
        (await RecoverAsync("laptop")).IsDone.Should().BeTrue();

        Task<RecoveryStatus> RecoverAsync(string machine) =>
            KeyRecovery.StartAsync(club.Site.PathOf(machine), "ann", club.Site.CurrentInvitation, default);
    }

    private static async Task<long> DepositAsync(Club club) =>
        ((BookingDto)(await club.Site.AdminAsync("deposit", "ann", "1000")).Json).Block!.Value;

    private sealed class StaleLink : IBankLink
    {
        public TaskCompletionSource Closed { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public void Send(FromBank message)
        {
        }

        public void Flush()
        {
        }

        public void Close(string reason) => Closed.TrySetResult();
    }
}
