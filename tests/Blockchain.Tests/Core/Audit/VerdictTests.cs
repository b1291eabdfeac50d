using System.Text.Json.Nodes;
using Blockchain.Cli;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting;
using Blockchain.Infrastructure.Keys;
using Blockchain.Tests.Client;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Core.Audit;

/// <summary>Exit code 0 is proof. In each test, alice and bob start with 10.00 and stopped clients.</summary>
[Slow]
public sealed class VerdictTests : IAsyncLifetime
{
    private Site _site = null!;

    private string Bank => $"{_site.Invitation}";

    private string Alice => ClientFolder.PathOf(_site.Data, "alice");

    private string Elsewhere => _site.PathOf("elsewhere");

    public async ValueTask InitializeAsync()
    {
        _site = await Site.StartAsync();
        await Site.QuitAsync(await _site.MemberAsync("bob"));
        await CatchUpAsync();
    }

    public async ValueTask DisposeAsync() => await _site.DisposeAsync();

    [Fact]
    public async Task A_known_fork_fails_wherever_it_is_recorded()
    {
        await _site.BackupAsync();
        await _site.AdminAsync("deposit", "alice", "500");
        await CatchUpAsync();
        string export = await ExportAsync();
        await _site.LoseBankAsync();
        await _site.RestoreAsync();
        await _site.StartBankAsync();
        (await RunAsync("reconcile", Bank, "20")).Should().Be(1, "the bank is being restored");
        await _site.AdminAsync("release", "--yes");
        (await RunAsync("reconcile", export, "520")).Should().Be(4, "the bank lacks the deposit");
        await _site.AdminAsync("deposit", "bob", "30");
        (await RunAsync("reconcile", "alice", "520")).Should().Be(4, "the bank has another deposit");
        await Site.EndOfAsync(await _site.ClientAsync("alice"));
        await _site.StatusAsync(status => status.State == Blockchain.Infrastructure.Http.BankStates.Alarm);
        await _site.BackupAsync("forked");

        (await RunAsync("verify", Bank)).Should().Be(4);
        (await RunAsync("reconcile", Bank, "50")).Should().Be(4);
        await _site.StopBankAsync();
        foreach (string source in (string[])["bank", "alice", _site.PathOf("forked")])
        {
            (await RunAsync("verify", source)).Should().Be(4, source);
            (await RunAsync("reconcile", source, "50")).Should().Be(4, source);
            (await WriteAsync("closing-list", source)).Should().Be((4, true), source);
            (await WriteAsync("report", source)).Should().Be((4, true), source);
        }
    }

    [Fact]
    public async Task A_copied_or_retired_bank_folder_is_not_taken_for_the_bank()
    {
        await _site.StopBankAsync();
        string copy = Directory.CreateDirectory(Path.Combine(Elsewhere, "bank")).FullName;
        Array.ForEach(
            Directory.GetFiles(_site.Folder.Path), file => File.Copy(file, Path.Combine(copy, Path.GetFileName(file))));
        (await RunAsync("reconcile", "bank", "20")).Should().Be(0);

        (await RunInAsync(Elsewhere, "reconcile", "bank", "20")).Should().Be(3);
        await CommandLine.RunAsync(["copy", _site.Folder.Path, _site.PathOf("target")]);
        (await RunAsync("reconcile", "bank", "20")).Should().Be(3);
    }

    [Fact]
    public async Task A_key_backup_vouches_for_no_bank()
    {
        await RunAsync("backup", _site.PathOf("key"), "--name", "alice");

        (await RunInAsync(Elsewhere, "verify", await ExportAsync(), _site.PathOf("key"))).Should().Be(1);
    }

    [Fact]
    public async Task A_copy_passes_only_while_its_bank_has_no_later_entries()
    {
        await _site.BackupAsync();
        string[] copies = ["alice", await ExportAsync(), _site.PathOf("backup")];
        await ExpectAsync(0);
        (await RunInAsync(Elsewhere, "reconcile", Alice, "20")).Should().Be(0, "a client knows its bank");

        await _site.AdminAsync("deposit", "bob", "500");
        await ExpectAsync(1);
        (await RunInAsync(Elsewhere, "reconcile", Alice, "20")).Should().Be(1);
        (await RunAsync("reconcile", Bank, "520")).Should().Be(0);

        await _site.StopBankAsync();
        await ExpectAsync(1);
        (await RunAsync("reconcile", "bank", "520")).Should().Be(0);

        async Task ExpectAsync(int exitCode)
        {
            foreach (string copy in copies)
            {
                (await RunAsync("reconcile", copy, "20")).Should().Be(exitCode, copy);
                (await WriteAsync("closing-list", copy)).Should().Be((exitCode, true), copy);
                (await RunAsync("verify", copy)).Should().Be(0, "an earlier copy is still valid");
            }
        }
    }

    [Fact]
    public async Task Without_its_bank_a_client_fails_and_an_export_passes()
    {
        string export = await ExportAsync();
        await _site.LoseBankAsync();

        (await RunAsync("reconcile", "alice", "20")).Should().Be(3);
        (await WriteAsync("closing-list", "alice")).Should().Be((3, true));
        (await RunAsync("reconcile", export, "20")).Should().Be(0);
    }

    [Fact]
    public async Task A_copy_of_an_unknown_bank_needs_its_key()
    {
        await using Site other = await Site.StartAsync();
        string key = await _site.Bank.Service.ReadAsync(bank => BankKeyHash.Of(bank.Ledger.BankKey), default);
        await _site.BackupAsync();
        string shared = Directory.CreateDirectory(_site.PathOf("shared")).FullName;
        foreach (string file in (string[])["ledger.db", "ledger.seal"])
        {
            File.Copy(Path.Combine(_site.PathOf("backup"), file), Path.Combine(shared, file));
        }

        string[] output = ["--output", _site.PathOf("output")];
        foreach (string copy in (string[])[await ExportAsync(), shared, _site.MoveChainAside("alice")])
        {
            string[][] commands =
            [
                ["verify", copy], ["reconcile", copy, "20"], ["closing-list", copy, .. output],
                ["report", copy, .. output], ["statement", "bob", copy, .. output],
            ];
            foreach (string[] command in commands)
            {
                string because = string.Join(' ', command);
                File.Delete(output[1]);
                (await RunInAsync(Elsewhere, command)).Should().Be(1, because);
                (await RunInAsync(other.Data, command)).Should().Be(1, because);
                File.Exists(output[1]).Should().BeFalse(because);
                (await RunInAsync(Elsewhere, [.. command, $"--bank-key={key}"])).Should().Be(0, because);
                (await RunAsync(command)).Should().Be(0, because);
            }

            (await RunInAsync(Elsewhere, "verify", copy, Bank)).Should().Be(0, copy);
            (await RunInAsync(Elsewhere, "verify", copy, "--bank-key", Bank)).Should().Be(0, copy);
            (await RunInAsync(Elsewhere, "verify", copy, copy)).Should().Be(1, copy);
        }

        (await RunInAsync(Elsewhere, "verify", _site.PathOf("backup"))).Should().Be(0);
    }

    [Fact]
    public async Task An_unsigned_export_can_be_read_but_proves_nothing()
    {
        string export = await ExportAsync();
        string[] lines = await File.ReadAllLinesAsync(export);
        JsonNode end = JsonNode.Parse(lines[^1])!;
        end["checkpoint"] = null;
        await File.WriteAllLinesAsync(export, [.. lines[..^1], end.ToJsonString()]);

        (await RunAsync("verify", export)).Should().Be(1);
        (await RunAsync("reconcile", export, "20")).Should().Be(1);
        (await WriteAsync("closing-list", export)).Should().Be((1, true));
        (await WriteAsync("report", export)).Should().Be((1, true));
    }

    [Theory]
    [InlineData(1_000, 0)]
    [InlineData(1_001, 1)]
    public async Task A_receipt_passes_only_if_its_transfer_was_paid(int minor, int exitCode)
    {
        string before = await ExportAsync();
        ClientHost alice = await _site.MemberAsync("alice");
        await SmallNetwork.PayAsync(alice, to: 1, minor);
        await Site.QuitAsync(alice);
        string txid = File.ReadLines(await ExportAsync("after")).Select(line => (string?)JsonNode.Parse(line)!["txid"])
            .OfType<string>().Single();
        string receipt = _site.PathOf("receipt");
        (await RunAsync("receipt", txid, Bank, "--output", receipt)).Should().Be(0);

        (await RunAsync("verify", receipt)).Should().Be(exitCode);
        (await RunInAsync(Elsewhere, "verify", receipt, Bank)).Should().Be(exitCode);
        (await RunInAsync(Elsewhere, "verify", receipt)).Should().Be(1, "its bank is unknown there");
        (await RunAsync("verify", receipt, before)).Should().Be(1, "that ledger does not confirm it");
    }

    private static Task<int> RunInAsync(string data, params string[] words) =>
        CommandLine.RunAsync([.. words, "--data", data]);

    private Task<int> RunAsync(params string[] words) => RunInAsync(_site.Data, words);

    private async Task<(int ExitCode, bool IsWritten)> WriteAsync(string command, string source)
    {
        string output = _site.PathOf("output");
        File.Delete(output);
        return (await RunAsync(command, source, "--output", output), File.Exists(output));
    }

    private async Task<string> ExportAsync(string name = "export")
    {
        (await RunAsync("export", Bank, "--output", _site.PathOf(name))).Should().Be(0);
        return _site.PathOf(name);
    }

    private async Task CatchUpAsync()
    {
        ClientHost alice = await _site.MemberAsync("alice");
        await Site.CheckpointedAsync(alice);
        await Site.QuitAsync(alice);
    }
}
