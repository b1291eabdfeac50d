using Blockchain.Host.Files;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>Oversized files, misspelled settings and other unexpected input on the command line.</summary>
public sealed class InputFileTests
{
    [UnixFact]
    public async Task A_300_MB_line_gets_one_message_under_a_256_MiB_heap()
    {
        using TempFolder data = new();
        string file = data.Sub("huge.jsonl");
        await File.WriteAllTextAsync(file, "{\"kind\":\"" + new string('x', 17 << 20));
        await using (FileStream sparse = File.OpenWrite(file))
        {
            sparse.SetLength(300_000_000);
        }

        Dictionary<string, string> limit = new() { ["DOTNET_GCHeapHardLimit"] = "0x10000000" };
        (int Exit, string[] Arguments)[] readers =
        [
            (2, ["vote", "open", "--election", "board", "--roll", file]),
            (2, ["soak", "--play", file]),
            (2, ["client", "--invitation", file]),
            (2, ["record", "add", $"@{file}"]),
            (1, ["ui", "--listen", "127.0.0.1:0", "--open", file]),
            (4, ["verify", file]),
        ];
        foreach ((int exit, string[] arguments) in readers)
        {
            await using ProcessRunner process = ProcessRunner.Start(data, limit, arguments);
            RunResult result = await process.WaitForExitAsync();

            (result.Output + result.Errors).Should().Contain("longer than").And.NotContain("\n");
            result.ExitCode.Should().Be(exit, result.ToString());
        }
    }

    [Fact]
    public async Task Piped_output_is_UTF8_in_any_locale()
    {
        using TempFolder data = new();
        Dictionary<string, string> latin1 = new() { ["LC_ALL"] = "en_US.ISO-8859-1" };

        await using ProcessRunner vote = ProcessRunner.Start(data, latin1, "vote", "key", "Ж李");

        (await vote.WaitForExitAsync()).Output.Should().StartWith("Ж李 ");
    }

    [Fact]
    public async Task Copy_points_to_backup_for_a_running_bank()
    {
        using TempFolder data = new();
        using FolderLock running = FolderLock.Take(data.Sub("bank"));

        foreach (string source in new[] { data.Sub("bank"), "http://127.0.0.1:1" })
        {
            (await InProcess.RunAsync(null, "copy", source, data.Sub("copy"))).Errors.Should().Contain(" backup'");
        }
    }

    [Fact]
    public async Task Ignored_settings_are_named_with_a_suggestion_and_without_their_values()
    {
        using TempFolder data = new();
        await File.WriteAllTextAsync(data.Sub("appsettings.json"), """
            {
              "Logging": { "Level": "of another program" },
              "Bank": { "Deposit": "25.00" },
              "Blockchain": {
                "Bank": { "Deposti": "25.00", "Listen": ["25.00"], "AllowRemote": false },
                "Cleint": { "Name": "alice" },
                "Node": { "Mine": true }
              }
            }
            """);
        Dictionary<string, string> environment = new() { ["BLOCKCHAIN_BANK_LOG_LEVEL"] = "debug" };

        await using ProcessRunner bank = ProcessRunner.Start(data, environment, "bank", "--lease", "never");

        (await bank.WaitForExitAsync()).Errors.Split('\n')[..^1].Should().BeEquivalentTo(
            "warning: unknown setting Bank is ignored. Did you mean Blockchain:bank?",
            "warning: unknown setting BLOCKCHAIN_BANK_LOG_LEVEL is ignored. Did you mean BLOCKCHAIN__BANK__LOGLEVEL?",
            "warning: unknown setting Blockchain:Cleint is ignored. Did you mean Blockchain:client?",
            "warning: unknown setting Blockchain:bank:Deposti is ignored. Did you mean Blockchain:bank:Deposit?",
            "warning: setting Blockchain:bank:Listen is ignored: it takes a single value, not a list or an object.");
    }
}
