using System.Text.Json.Nodes;
using Blockchain.Cli;
using Blockchain.Cli.Ledgers;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Tests.Releases;

namespace Blockchain.Tests.Scenarios.Operations;

/// <summary>What <c>verify</c> and the other readers make of backups, here those of 0.4.0.</summary>
public sealed class BackupReaderTests : IDisposable
{
    private static readonly Release Release = new("0.4.0");
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("backup-bank.tar.gz", null)]
    [InlineData("backup-client.tar.gz", "alice")]
    public async Task Verify_passes_exactly_the_backups_that_restore_accepts(string archive, string? client)
    {
        string backup = Unpack(archive);
        string[] restore = ["restore", backup, "--data", _folder.File("data"), .. NameOption()];
        foreach (string file in Directory.GetFiles(backup))
        {
            byte[] intact = File.ReadAllBytes(file);
            File.Delete(file);
            await BothFailAsync($"{file} is missing");
            File.WriteAllBytes(file, intact[..^2]);
            await BothFailAsync($"{file} is truncated");
            File.WriteAllBytes(file, intact);
        }

        (await CommandLine.RunAsync(["verify", backup])).Should().Be(0);
        (await CommandLine.RunAsync(restore)).Should().Be(0);

        string[] NameOption() => client is null ? [] : ["--name", client];

        async Task BothFailAsync(string because)
        {
            (await CommandLine.RunAsync(restore)).Should().BeOneOf([1, 4], because);
            (await CommandLine.RunAsync(["verify", backup])).Should().BeOneOf([1, 4], because);
        }
    }

    [Theory]
    [InlineData("export BACKUP --output OUT")]
    [InlineData("statement alice BACKUP --output OUT")]
    [InlineData("receipt TXID BACKUP --output OUT")]
    [InlineData("diff BACKUP BACKUP")]
    [InlineData("copy BACKUP OUT")]
    public async Task A_reader_leaves_a_backup_intact_and_refuses_an_incomplete_one(string command)
    {
        string backup = Unpack("backup-bank.tar.gz");
        string txid = File.ReadLines(Release.PathOf("export.jsonl"))
            .Select(line => JsonNode.Parse(line)!["txid"]).First(id => id is not null)!
            .ToString();

        (await RunAsync("first")).Should().Be(0);
        (await CommandLine.RunAsync(["restore", backup, "--data", _folder.File("data")])).Should().Be(0);

        File.Delete(Path.Combine(backup, "bank.key"));
        (await RunAsync("second")).Should().Be(4);

        File.Move(Path.Combine(backup, "backup.json"), Path.Combine(backup, "backup.incomplete"));
        (await RunAsync("second")).Should().Be(1);
        (await VerifyAsync(backup)).Should().Contain("incomplete backup");
        Path.Exists(_folder.File("second")).Should().BeFalse();

        Task<int> RunAsync(string output) => CommandLine.RunAsync(
        [
            .. command.Split(' ').Select(word =>
                word switch { "BACKUP" => backup, "OUT" => _folder.File(output), "TXID" => txid, _ => word }),
        ]);
    }

    [Fact]
    public async Task Verify_says_how_recent_a_copy_is()
    {
        string backup = Unpack("backup-bank.tar.gz");
        string manifest = Path.Combine(backup, "backup.json");
        JsonNode document = JsonNode.Parse(File.ReadAllText(manifest))!;
        document["created"] = "2020-02-03T05:06:07+01:00";
        File.WriteAllText(manifest, document.ToJsonString());

        (await VerifyAsync(backup)).Should()
            .Match("*last block dated *backup taken 2020-02-03 04:06 UTC (* days ago)*");
        (await VerifyAsync(Release.PathOf("export.jsonl"))).Should().Match("*last block dated 20??-??-?? ??:?? UTC*");
    }

    [Slow]
    [Fact]
    public async Task A_copied_backup_in_which_a_bank_has_run_is_an_ordinary_ledger()
    {
        await using Site site = await Site.StartAsync();
        await site.BackupAsync();
        await site.LoseBankAsync();
        site.RestoreByCopying();
        await site.StartBankAsync();
        await Site.QuitAsync(await site.MemberAsync("alice"));
        await site.StopBankAsync();

        (await CommandLine.RunAsync(["verify", site.Folder.Path])).Should().Be(0);
    }

    private string Unpack(string archive)
    {
        Release.Unpack(archive, _folder.File("backup"));
        return _folder.File("backup");
    }

    private async Task<string> VerifyAsync(string source) => VerificationText.Describe(
        [await Verification.AuditAsync(LedgerSources.FindOne(source, new DataFolders(_folder.Path)), default)], null);
}
