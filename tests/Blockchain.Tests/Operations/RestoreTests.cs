using Blockchain.Client;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Host.Http;
using Blockchain.Host.Loop;
using Blockchain.Tests.Client;

namespace Blockchain.Tests.Operations;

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
        await SmallNetwork.PayAsync(alice, 1, 1_00);
        await site.LoseBankAsync();
        await alice.DisposeAsync();

        site.RestoreByCopying();
        await site.StartBankAsync();
        using Broadcast<BankEvent>.Listener warnings = site.Bank.Service.Events.Follow(e => e is BankEvent.Unheard);
        await SmallNetwork.PayAsync(await site.MemberAsync("alice"), 1, 1_00);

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
        await site.StartBankAsync(options => options.Lease = TimeSpan.FromSeconds(1));
        await site.ClientAsync("bob");
        await site.StatusAsync(status => status.Awaited is ["alice"]);
        await Task.Delay(1_200);

        BankStatusDto waiting = await site.StatusAsync();
        (waiting.State, waiting.Blocks).Should().Be((BankStates.Awaiting, restored!.Value));
        await site.MemberAsync("alice");
        (await site.BalancesAsync()).Should().Be("bob 13.00, alice 7.00");
        site.Bank.Service.Policy.AwaitsAllAccounts.Should().BeFalse();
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
        ((ReleaseDto)(await site.AdminAsync("release")).Json).Skipped.Should().Equal("carol");
        await SmallNetwork.PayAsync(alice, 2, 1_00);
        (await site.BalancesAsync()).Should().Be("alice 5.00, carol 15.00");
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
