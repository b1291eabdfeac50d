using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;
using Blockchain.Cli.Operations;
using Blockchain.Client;
using Blockchain.Client.Backup;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Infrastructure.Loop;
using Blockchain.Tests.Client;

namespace Blockchain.Tests.Scenarios.Operations;

[Slow]
public sealed class RestoreTests
{
    [Fact]
    public async Task A_copied_folder_recovers_several_pages_from_clients_that_it_cannot_dial()
    {
        await using Site site = await Site.StartAsync();
        await Site.QuitAsync(await site.MemberAsync("bob"));
        ClientHost alice = await site.MemberAsync("alice");
        await site.BackupAsync();
        await alice.Service.SubmitAsync(1, new Money(1), "", count: 700);
        long blocks = (await SmallNetwork.PayAsync(alice, 1, 1_00)).Index + 1;
        await site.LoseBankAsync();
        await alice.DisposeAsync();

        site.RestoreByCopying();
        Bank.HeldClock clock = new();
        site.BankClock = clock;
        await site.StartBankAsync();
        using Broadcast<BankEvent>.Listener warnings = site.Bank.Service.Events.Follow(e => e is BankEvent.Unheard);
        Task<ClientHost> member = site.MemberAsync("alice");
        await clock.RunOnceHeardAsync(site.Bank, 2, blocks);
        await SmallNetwork.PayAsync(await member, 1, 1_00);

        (await site.BalancesAsync()).Should().Be("bob 19.00, alice 1.00");
        warnings.Reader.TryRead(out BankEvent? warning).Should().BeTrue();
        ((BankEvent.Unheard)warning!).Accounts.Should().Equal(1);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_restored_bank_waits_for_the_client_with_the_last_transfer(bool hasCheckpoint)
    {
        await using Site site = await LoseATransferAsync();
        if (!hasCheckpoint)
        {
            File.Delete(site.PathOf("clients/alice/checkpoint"));
        }

        long? restored = (await site.RestoreAsync()).Blocks;
        await site.StartBankAsync();
        await site.StopBankAsync();
        await site.StartBankAsync();
        await site.ClientAsync("bob");
        await site.StatusAsync(status => status.Awaited is ["alice"]);

        // WriteGateTests shows that this state has no timeout.
        BankStatusDto waiting = await site.StatusAsync();
        (waiting.State, waiting.Blocks).Should().Be((BankStates.Awaiting, restored!.Value));
        await site.MemberAsync("alice");
        (await site.BalancesAsync()).Should().Be("bob 13.00, alice 7.00");
        site.Bank.Service.Policy.AwaitsAllAccounts.Should().BeFalse();
    }

    [Theory]
    [InlineData("deposit nobody 5", 404, "there is no client nobody*")]
    [InlineData("close bob", 409, "*bob has 10.00.")]
    public async Task A_refused_order_does_not_fork_a_copy(string command, int status, string reason)
    {
        await using Site site = await LoseATransferAsync();
        site.RestoreByCopying();
        await site.StartBankAsync();
        long blocks = (await site.StatusAsync()).Blocks;

        ApiException refusal = await Assert.ThrowsAsync<ApiException>(() => site.AdminAsync(command.Split()));
        refusal.Status.Should().Be(status);
        refusal.Message.Should().Match(reason);

        (await site.Bank.Service.ReadAsync(bank => (bank.Gate, bank.Ledger.Count), default))
            .Should().Be((GateState.Idle, blocks));
        await site.MemberAsync("alice");
        (await site.BalancesAsync()).Should().Be("bob 13.00, alice 7.00");
    }

    [Fact]
    public async Task A_limit_that_matches_an_old_copy_is_not_reported_as_unchanged()
    {
        await using Site site = await Site.StartAsync();
        await Site.QuitAsync(await site.MemberAsync("alice"));
        await site.BackupAsync();
        ClientHost alice = await site.MemberAsync("alice");
        await site.AdminAsync("limit", "alice", "100");
        await SmallNetwork.UntilAsync(alice, process => process.Ledger.Find(1)!.CreditLimit == new Money(100_00));
        await Site.QuitAsync(alice);
        await site.LoseBankAsync();
        site.RestoreByCopying();
        await site.StartBankAsync();

        await site.AdminAsync("limit", "alice", "0");

        (await site.Bank.Service.ReadAsync(bank => bank.Gate, default))
            .Should().Be(GateState.Serving, "blocks that are recovered later could bring the limit back");
    }

    [Fact]
    public async Task The_restored_option_waits_for_every_account_that_is_not_released()
    {
        await using Site site = await LoseATransferAsync();
        site.RestoreByCopying();
        await site.StartBankAsync(options => options.Restored = true);
        (await site.StatusAsync()).Awaited.Should().Equal("bob", "alice");
        using IBankApi api = Rest.Bank(site.Invitation!);
        await api.Awaiting(bank => bank.GetAccountAsync(1, default)).Should().ThrowAsync<ApiException>()
            .WithMessage("*not current*restored*");

        ((ReleaseDto)(await site.AdminAsync("release", "bob")).Json).Skipped.Should().Equal("bob");
        await site.StopBankAsync();
        await site.StartBankAsync();

        (await site.StatusAsync()).Awaited.Should().Equal("alice");
        await site.MemberAsync("alice");
        (await site.BalancesAsync()).Should().Be("bob 13.00, alice 7.00");
        site.Bank.Service.Policy.ReleasedAccounts.Should().BeEmpty();
    }

    [Fact]
    public async Task A_running_client_recovers_a_key_rotation_and_an_account_that_the_backup_lacks()
    {
        await using Site site = await Site.StartAsync();
        await Site.QuitAsync(await site.MemberAsync("alice"));
        await site.BackupAsync();
        await KeyReplacement.RunAsync(site.Data, "alice", null, default);
        await Site.QuitAsync(await site.MemberAsync("carol"));
        ClientHost alice = await site.MemberAsync("alice");
        await SmallNetwork.PayAsync(alice, 2, 4_00);
        await Site.CheckpointedAsync(alice);
        await site.LoseBankAsync();

        await site.RestoreAsync();
        await site.StartBankAsync();

        await site.StatusAsync(status => status.Awaited is ["carol"]);
        ((ReleaseDto)(await site.AdminAsync("release", "--yes")).Json).Skipped.Should().Equal("carol");
        await SmallNetwork.PayAsync(alice, 2, 1_00);
        (await site.BalancesAsync()).Should().Be("alice 5.00, carol 15.00");
    }

    [Theory]
    [InlineData("release")]
    [InlineData("release CAROL")]
    public async Task Proof_of_missing_blocks_outlasts_a_restart_until_its_holder_is_released(string command)
    {
        await using Site site = await LoseATransferAsync();
        site.RestoreByCopying();
        await site.StartBankAsync();
        using Blockchain.Infrastructure.Keys.KeyPair key = KeyPair.Create();
        Checkpoint? proof = CheckpointFile.Read(site.PathOf("clients/alice/checkpoint"))!.Checkpoint;
        site.Bank.Service.TryReceive(new BankInput.Join(1, new JoinRequest("carol", key.PublicKey, 1, 1, "", proof)));
        await site.StatusAsync(status => status.State == BankStates.Recovering);
        await site.StopBankAsync();
        await site.StartBankAsync();
        using StringWriter notices = new();
        AdminConsole declining = new(notices, _ =>
        {
            notices.ToString().Should().Contain("can cause a fork");
            return Task.FromResult<string?>("n");
        });

        await Assert.ThrowsAsync<CliException>(() => site.AdminAsync(declining, command.Split()));
        (await site.AdminAsync("status")).Lines.Should().ContainMatch("*held by carol*admin release*");
        await site.AdminAsync(declining, [.. command.Split(), "--yes"]);

        await site.MemberAsync("bob");
    }

    [Fact]
    public async Task An_account_that_the_backup_lacks_can_be_suspended_before_it_is_recovered()
    {
        await using Site site = await Site.StartAsync();
        await Site.QuitAsync(await site.MemberAsync("bob"));
        await site.BackupAsync();
        ClientHost carol = await site.MemberAsync("carol");
        await Site.CheckpointedAsync(carol);
        await site.LoseBankAsync();

        BackupResult result = await BankBackup.RestoreAsync(
            site.PathOf("backup"), site.Folder, null, default, ["Carol"], closesAdmission: true);
        await site.StartBankAsync();
        (await site.AdminAsync("suspend", "typo")).Lines.Should().ContainMatch("warning:*no account named typo*");
        await site.StatusAsync(status => status.Accounts is [_, { Suspended: true }]);
        await site.MemberAsync("bob");

        result.SuspendedUnknown.Should().Equal("Carol");
        site.Bank.Service.Policy.IsAdmissionOpen.Should().BeFalse();
        (await Site.EndOfAsync(carol)).Should().Be(new ClientEvent.JoinRefused(JoinRefusal.Suspended));
        await site.AdminAsync("resume", "TYPO");
        await site.AdminAsync("resume", "carol");
        site.Bank.Service.Policy.Suspended.Should().BeEmpty();
        await Assert.ThrowsAsync<ApiException>(() => site.AdminAsync("suspend", "typo"));
    }

    /// <summary>Everything is stopped, and only alice holds her transfer of 3.00 to bob.</summary>
    internal static async Task<Site> LoseATransferAsync(string? store = null)
    {
        Site site = await Site.StartAsync(store: store);
        await Site.QuitAsync(await site.MemberAsync("bob"));
        await Site.QuitAsync(await site.MemberAsync("alice"));
        await site.BackupAsync();
        ClientHost alice = await site.MemberAsync("alice");
        await SmallNetwork.PayAsync(alice, 1, 3_00, "before");
        await Site.CheckpointedAsync(alice);
        await Site.QuitAsync(alice);
        await site.LoseBankAsync();
        return site;
    }
}
