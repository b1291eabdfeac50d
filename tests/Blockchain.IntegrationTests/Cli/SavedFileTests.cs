using System.IO.Compression;
using System.Net.Http.Headers;
using Blockchain.IntegrationTests.AccountPage;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>Commands read the files that the account page saves.</summary>
public sealed class SavedFileTests
{
    [Fact]
    public async Task The_records_and_the_key_backup_are_read_and_no_other_file_is_called_bad()
    {
        await using Club club = await Club.StartAsync();
        using TempFolder home = new(), other = new();
        await SaveAsync(club, home, ("evidence", other.Sub("records.zip")), ("backup", other.Sub("key.zip")));
        await File.WriteAllTextAsync(
            other.Sub("report.json"), await club.RunAsync("report", club.Address, "--format", "json"));
        await File.WriteAllTextAsync(other.Sub("report.txt"), await club.RunAsync("report", club.Address));
        await File.WriteAllTextAsync(other.Sub("damaged.jsonl"), (await club.RunAsync("export", club.Address))[1..]);
        await File.WriteAllBytesAsync(other.Sub("cut.zip"), File.ReadAllBytes(other.Sub("records.zip"))[..200]);
        ZipFile.CreateFromDirectory(club.Office.Sub("bank", "invitations"), other.Sub("other.zip"));
        string scratch = Directory.CreateDirectory(other.Sub("scratch")).FullName;

        foreach ((string command, string expected) in new[]
        {
            ("verify records.zip", "exit 1*NOT PROVEN*--bank-key"), ("report records.zip", "exit 1*--bank-key"),
            ("verify key.zip", "exit 0*key and identity of maria"), ("restore key.zip", "exit 2*--name maria"),
            ("restore records.zip --name maria", "exit 1*not a backup"), ("restore key.zip --name maria", "exit 0"),
            ("verify records.zip", "exit 0*good"), ("report records.zip", "exit 0*42.50"),
            ("verify report.json", "exit 2*not an export"), ("verify report.txt", "exit 2*not an export"),
            ("verify other.zip", "exit 2*Unpack it"), ("verify cut.zip", "exit 1*damaged ZIP"),
            ("verify damaged.jsonl", "exit 4*BAD"),
        })
        {
            await using ProcessRunner run =
                ProcessRunner.Start(other, new Dictionary<string, string> { ["TMPDIR"] = scratch }, command.Split(' '));
            $"{await run.WaitForExitAsync()}".Should().Match($"{expected}*", command);
        }

        Directory.GetDirectories(scratch).Should().BeEmpty("no copy of the key may stay behind");
        (await ProcessRunner.RunAsync(other, "client", "--name", "maria", "-c", "t bob 1")).ExitCode.Should().Be(0);
    }

    private static async Task SaveAsync(Club club, TempFolder home, params (string Kind, string Path)[] files)
    {
        await using ProcessRunner page = ProcessRunner.Start(
            home, "client", "--web", "--web-port", "0", "--no-browser", "--claim", club.InvitationOf("maria"), "--yes");
        Uri url = new((await page.WaitForOutputAsync("Your account page: ")).Split(' ')[^1]);
        using HttpClient http = new() { BaseAddress = url };
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", url.Fragment.Split('=')[1]);
        await Conditions.UntilAsync(
            async () => (await http.GetStringAsync("/page/state")).Contains("\"isCurrent\":true")
                && File.Exists(home.Sub("clients", "maria", "checkpoint")),
            "the copy is current", ProcessRunner.Patience);
        foreach ((string kind, string path) in files)
        {
            await File.WriteAllBytesAsync(path, await http.GetByteArrayAsync($"/page/export?kind={kind}"));
        }
    }
}
