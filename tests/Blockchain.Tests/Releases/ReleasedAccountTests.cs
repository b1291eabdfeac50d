using System.IO.Compression;
using System.Text.Json.Nodes;
using Blockchain.Bank.Admin;
using Blockchain.Cli;
using Blockchain.Cli.Operations;
using Blockchain.Client.Backup;
using Blockchain.Tests.Client;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Releases;

/// <summary>What the members and the operator of a 0.7.0 ledger keep outside their data folders.</summary>
public sealed class ReleasedAccountTests : IAsyncLifetime
{
    private static readonly Release Release = new("0.7.0");
    private readonly Site _site = new();

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync() => await _site.DisposeAsync();

    [Slow]
    [Theory]
    [InlineData("recovery-text.txt", "successor.tar.gz", "bank", "maria -10.50")]
    [InlineData("recovery-text-tab.txt", "class.tar.gz", "ui/bank", "tara 8.25")]
    public async Task A_recovery_text_restores_an_account_that_can_pay(
        string file, string archive, string bank, string balanceAfter)
    {
        Release.Unpack(archive, _site.PathOf("released"));
        Directory.Move(_site.PathOf($"released/{bank}"), _site.Folder.Path);
        await _site.StartBankAsync();
        RecoveryText text = RecoveryText.Parse(File.ReadAllText(Release.PathOf(file)));

        string name = await ClientBackupZip.RestoreAsync(
            folder => ClientBackupText.UnpackAsync(text, _site.Invitation!, folder, default), _site.Data, null);

        await SmallNetwork.PayAsync(await _site.MemberAsync(name), 1, 50);
        (await _site.BalancesAsync()).Should().Contain(balanceAfter);
    }

    [Fact]
    public async Task Saved_records_hold_the_whole_ledger()
    {
        await ZipFile.ExtractToDirectoryAsync(Release.PathOf("records.zip"), _site.PathOf("records"));
        JsonNode expected = Release.Expected("records.zip");
        expected["balances"] = Release.Expected("successor.tar.gz")["balances"]!.DeepClone();

        await ReleasedLedgerTests.ShouldMatchAsync(_site.PathOf("records"), expected);

        string key = await ReleasedLedgerTests.KeyOptionAsync(Release.PathOf("records.zip"));
        (await CommandLine.RunAsync(["verify", _site.PathOf("records"), key])).Should().Be(0);
    }

    [Fact]
    public async Task A_backup_with_a_revocation_restores_a_bank_that_keeps_it()
    {
        Release.Unpack("backup-bank.tar.gz", _site.PathOf("backup"));
        Release.Unpack("successor.tar.gz", _site.Data);
        Directory.Delete(_site.Folder.Path, recursive: true);
        await ReleasedLedgerTests.ShouldMatchAsync(_site.PathOf("backup"), Release.Expected("backup-bank.tar.gz"));

        await _site.RestoreAsync();
        await _site.StartBankAsync();
        await _site.AdminAsync("release", "--yes");
        await SmallNetwork.PayAsync(await _site.MemberAsync("alice"), 2, 10);

        _site.Bank.Service.Policy.Revoked.Should().Equal("erin");
        (await _site.BalancesAsync()).Should()
            .Be("alice 40.53, bob 6.47, carol 10.00, maria -10.00, omar 23.00, erin 0.00");
    }

    [Fact]
    public async Task A_closing_list_is_written_as_before_and_imports_without_a_warning()
    {
        string released = Release.PathOf("closing.csv"), written = _site.PathOf("closing.csv");
        Release.Unpack("successor.tar.gz", _site.PathOf("released"));
        await _site.StartBankAsync();

        (await CommandLine.RunAsync(["closing-list", _site.PathOf("released/old-bank"), "--output", written]))
            .Should().Be(0);
        AdminReply reply = await _site.AdminAsync("import", released);

        File.ReadAllLines(written).Should().Equal(File.ReadAllLines(released));
        reply.Json.Should().BeEquivalentTo(new { Warnings = Array.Empty<object>() });
        (await _site.BalancesAsync()).Should().Be("alice 21.33, bob 8.67, carol 10.00, maria -12.50, omar 20.00");
        string again = await _site.Bank.Service.ReadAsync(bank => new ClosingList(bank.Ledger).Csv, default);
        again.TrimEnd().Split('\n')[1..].Should().Equal(File.ReadAllLines(released)[1..], "all terms carry over");
    }
}
