using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Store;
using Blockchain.Cli;
using Blockchain.Client.Hosting;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Tests.Client;

namespace Blockchain.Tests.Scenarios.Operations;

/// <summary>A ledger that has been put back serves only once the operator has released it.</summary>
[Slow]
public sealed class HeldRestoreTests
{
    [Fact]
    public async Task A_key_that_was_suspended_after_the_backup_cannot_pay_before_the_release()
    {
        await using Site site = await RestoreTests.LoseATransferAsync();
        string? leaked = Pin.RightOf(site.Invitation!);
        await StartRestoredAsync(site);
        ClientHost[] clients = [await site.ClientAsync("alice"), await site.ClientAsync("bob")];
        await site.StatusAsync(status => status is { Awaited: [], State: BankStates.Awaiting });
        await clients[1].Service.SubmitAsync(2, new(5_00), "stolen", count: 1);
        using StringWriter shown = new();

        await site.AdminAsync("admission", "closed");
        await site.AdminAsync("suspend", "bob");
        await Assert.ThrowsAsync<CliException>(
            () => site.AdminAsync(new AdminConsole(shown, _ => Task.FromResult<string?>("n")), "release"));
        (await site.AdminAsync("release", "alice")).Lines.Should().ContainMatch("*only after 'release' without a name");
        (await site.AdminAsync("status")).Lines.Should().ContainMatch("state*awaiting*")
            .And.ContainMatch("*every device*");
        await site.Awaiting(each => each.AdminAsync("release")).Should().ThrowAsync<CliException>()
            .WithMessage("nothing was released*--yes.");
        await site.AdminAsync("release", "--yes");

        await SmallNetwork.PayAsync(clients[0], 1, 1_00);
        (await site.BalancesAsync()).Should().Be("bob 14.00, alice 6.00");
        shown.ToString().Should().Match(
            $"restored*{DateTime.UtcNow.Year}-*suspended  bob*admission  closed*awaited    none*other device*");
        Pin.RightOf(site.Invitation!).Should().NotBe(leaked);
    }

    [Fact]
    public async Task Blocks_without_a_checkpoint_are_taken_only_at_the_release()
    {
        await using Site site = await RestoreTests.LoseATransferAsync();
        File.Delete(site.PathOf("clients/alice/checkpoint"));
        await StartRestoredAsync(site);
        await site.ClientAsync("bob");
        ClientHost alice = await site.ClientAsync("alice");
        await site.StatusAsync(status => status is { Awaited: ["alice"], Accounts: [_, { UnrecoveredBlocks: > 0 }] });
        await Task.Delay(2 * (int)FailureDetector.ReconnectMs);
        (await site.BalancesAsync()).Should().Be("bob 10.00, alice 10.00");

        await site.AdminAsync("release", "--yes");

        await SmallNetwork.UntilAsync(alice, process => process.Phase == ClientPhase.Member);
        (await site.BalancesAsync()).Should().Be("bob 13.00, alice 7.00");
    }

    [Fact]
    public async Task A_closing_that_is_recovered_revokes_again()
    {
        await using Site site = await Site.StartAsync(options => options.Deposit = Blockchain.Core.Ledger.Money.Zero);
        await Site.QuitAsync(await site.MemberAsync("dave"));
        ClientHost alice = await site.MemberAsync("alice");
        await site.BackupAsync();
        await site.AdminAsync("close", "dave");
        await SmallNetwork.UntilAsync(alice, process => process.Ledger.Find(1)!.IsClosed);
        await Site.CheckpointedAsync(alice);
        await site.LoseBankAsync();

        await StartRestoredAsync(site);

        await site.StatusAsync(status => status.Accounts[0].Revoked);
        (await site.RefusalOfAsync("dave")).Should().Be(Blockchain.Core.Messages.JoinRefusal.Revoked);
    }

    [Fact]
    public async Task A_commit_renews_the_mark_so_that_a_copy_of_the_running_bank_differs()
    {
        await using Site site = await Site.StartAsync();
        string copied = File.ReadAllText(site.Folder.Origin);
        ((SqliteLedgerStore)site.Bank.Store).MarkLifetime = TimeSpan.Zero;

        await site.AdminAsync("admission", "closed");

        OriginMark.IsCopy(site.Folder).Should().BeFalse();
        File.WriteAllText(site.Folder.Origin, copied);
        OriginMark.IsCopy(site.Folder).Should().BeTrue();
    }

    [Fact]
    public async Task The_copy_command_passes_on_that_its_source_is_an_old_copy()
    {
        await using Site site = await Site.StartAsync();
        site.IsAttended = false;
        await site.StopBankAsync();
        Copy(site.Folder.Path, site.PathOf("old"));
        File.Delete(site.Folder.Database);
        File.Delete(site.Folder.Seal);

        (await CommandLine.RunAsync(["copy", site.PathOf("old"), site.Folder.Path])).Should().Be(0);

        await site.StartBankAsync();
        (await site.StatusAsync()).State.Should().Be(BankStates.Awaiting);
    }

    [Fact]
    public async Task A_restart_remembers_who_has_reported()
    {
        await using Site site = await RestoreTests.LoseATransferAsync();
        await StartRestoredAsync(site);
        ClientHost alice = await site.ClientAsync("alice");
        await site.StatusAsync(status => status.Awaited is ["bob"] && site.Bank.Service.Policy.Hold!.Reported is [2]);
        await alice.DisposeAsync();

        await site.StopBankAsync();
        await site.StartBankAsync(options => options.Restored = true);

        (await site.StatusAsync()).Awaited.Should().Equal("bob");
        (await site.BalancesAsync()).Should().Be("bob 13.00, alice 7.00");
    }

    [Theory]
    [InlineData("stopped", false)]
    [InlineData("stopped", true)]
    [InlineData("backup", false)]
    public async Task An_old_copy_of_the_folder_waits_like_a_restore(string source, bool isInPlace)
    {
        await using Site site = await Site.StartAsync();
        site.IsAttended = false;
        await Site.QuitAsync(await site.MemberAsync("alice"));
        await site.BackupAsync();
        await site.StopBankAsync();
        Copy(site.Folder.Path, site.PathOf("stopped"));
        await site.StartBankAsync();
        (await site.StatusAsync()).Restore.Should().BeNull("the original is no copy");
        string? leaked = Pin.RightOf(site.Invitation!);
        await (isInPlace ? site.StopBankAsync() : site.LoseBankAsync());

        Copy(site.PathOf(source), site.Folder.Path);
        await site.StartBankAsync();

        BankStatusDto status = await site.StatusAsync();
        (status.State, status.Restore?.BackupTime?[..4]).Should().Be((BankStates.Awaiting, $"{DateTime.UtcNow.Year}"));
        Pin.RightOf(site.Invitation!).Should().NotBe(leaked);
        await site.AdminAsync("release", "--yes");
        await site.MemberAsync("alice");
        await site.StopBankAsync();
        await site.StartBankAsync();
        (await site.StatusAsync()).Restore.Should().BeNull("the copy is the original now");
    }

    [Fact]
    public async Task A_folder_that_was_renamed_or_has_no_mark_is_no_copy()
    {
        await using Site site = await Site.StartAsync();
        site.IsAttended = false;
        await site.StopBankAsync();
        Directory.Move(site.Folder.Path, site.PathOf("moved"));
        Directory.Move(site.PathOf("moved"), site.Folder.Path);
        await site.StartBankAsync();
        (await site.StatusAsync()).Restore.Should().BeNull();
        await site.StopBankAsync();

        File.Delete(site.Folder.Origin);
        await site.StartBankAsync();

        (await site.StatusAsync()).Restore.Should().BeNull();
    }

    [Fact]
    public async Task The_source_of_a_copy_starts_only_as_a_restore()
    {
        await using Site site = await Site.StartAsync();
        site.IsAttended = false;
        await site.StopBankAsync();

        (await CommandLine.RunAsync(["copy", site.Folder.Path, site.PathOf("target")])).Should().Be(0);

        await site.Awaiting(each => each.StartBankAsync()).Should().ThrowAsync<StoreFaultException>()
            .WithMessage("*has moved this ledger*--restored.");
        await site.StartBankAsync(options => options.Restored = true);
        (await site.StatusAsync()).State.Should().Be(BankStates.Awaiting);
    }

    [Fact]
    public async Task The_source_of_a_copy_is_not_backed_up()
    {
        await using Site site = await Site.StartAsync();
        await site.StopBankAsync();
        string[] backup = ["backup", "--data", Path.GetDirectoryName(site.Folder.Path)!];
        (await CommandLine.RunAsync([.. backup, site.PathOf("before")])).Should().Be(0);

        (await CommandLine.RunAsync(["copy", site.Folder.Path, site.PathOf("target")])).Should().Be(0);

        (await CommandLine.RunAsync([.. backup, site.PathOf("after")])).Should().Be(1);
        Directory.Exists(site.PathOf("after")).Should().BeFalse();
    }

    private static async Task StartRestoredAsync(Site site)
    {
        site.IsAttended = false;
        await site.RestoreAsync();
        await site.StartBankAsync();
    }

    private static void Copy(string from, string to)
    {
        Directory.CreateDirectory(to);
        foreach (string file in Directory.GetFiles(from))
        {
            File.Copy(file, Path.Combine(to, Path.GetFileName(file)), overwrite: true);
        }
    }
}
