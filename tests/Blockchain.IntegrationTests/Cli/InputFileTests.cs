using Blockchain.Infrastructure.Files;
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

    [Theory]
    [InlineData("BLOCKCHAIN__BANK__DEPOSITS", "Blockchain:bank:DEPOSITS. Did you mean Blockchain:bank:Deposit?")]
    [InlineData("BLOCKCHAIN__BANK__COLOR", "unknown setting Blockchain:bank:COLOR. Correct or remove it")]
    [InlineData("BLOCKCHAIN__BNAK__DEPOSIT", "Did you mean Blockchain:bank?")]
    [InlineData("BLOCKCHAIN__DEPOSIT", "Did you mean Blockchain:bank:Deposit?")]
    [InlineData("BLOKCHAIN__BANK__DEPOSIT", "Did you mean Blockchain?")]
    [InlineData("BANK__DEPOSIT", "Did you mean Blockchain:bank?")]
    [InlineData("BLOCKCHAIN_BANK_LOG_LEVEL", "Did you mean BLOCKCHAIN__BANK__LOGLEVEL?")]
    [InlineData("BLOCKCHAIN__BANK__DEPOSIT__0", "takes a single value, not a list or an object.")]
    public async Task An_unknown_setting_stops_its_subcommand_and_its_value_is_not_shown(string name, string expected)
    {
        using TempFolder data = new();
        Dictionary<string, string> environment = new() { [name] = "25.00" };

        await using ProcessRunner bank = ProcessRunner.Start(data, environment, "bank", "--listen", "127.0.0.1:0");

        RunResult result = await bank.WaitForExitAsync();
        result.ExitCode.Should().Be(2, result.ToString());
        result.Errors.Should().StartWith("blockchain: ").And.ContainEquivalentOf(expected).And.NotContain("25.00");
        Directory.Exists(data.Sub("bank")).Should().BeFalse();
    }

    [Fact]
    public async Task Settings_of_other_subcommands_and_programs_stop_nothing()
    {
        using TempFolder data = new();
        await File.WriteAllTextAsync(data.Sub("appsettings.json"), """
            {
              "Logging": { "Level": "of another program" },
              "Wallet": { "Currency": "of another program" },
              "Blockchain": {
                "Bank": { "Deposti": "25.00" },
                "Cleint": { "Name": "alice" },
                "Wallet": { "Timeout": "1m" }
              }
            }
            """);
        Dictionary<string, string> environment = new() { ["BLOCKCHAIN_LONG"] = "1", ["BLOCKCHAIN_WALLET_SEEDS"] = "9" };

        await using ProcessRunner wallet = ProcessRunner.Start(data, environment, "wallet", "new", "--plain");

        RunResult result = await wallet.WaitForExitAsync();
        result.ExitCode.Should().Be(0, result.ToString());
        result.Errors.Split('\n').Should().BeEquivalentTo(
            "warning: unknown setting Wallet. Did you mean Blockchain:wallet?",
            "warning: unknown setting Blockchain:Cleint. Did you mean Blockchain:client?");
    }
}
