using System.Text.RegularExpressions;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>The command line of the client's systemd unit.</summary>
public sealed class ClientUnitTests
{
    [Fact]
    public async Task The_unit_follows_and_is_restarted_after_a_failure_but_not_after_a_suspension()
    {
        string unit = File.ReadAllText(Repository.PathOf("scripts/systemd/blockchain-client@.service"));
        string[] final = Regex.Match(unit, "RestartPreventExitStatus=([0-9 ]+)").Groups[1].Value.Split(' ');
        using TempFolder data = new();
        await using ProcessRunner bank = ProcessRunner.Start(data, "bank", "--listen", "127.0.0.1:0");
        string address = Regex.Match(await bank.WaitForOutputAsync("http://"), @"http://[0-9.:]+[0-9]").Value;
        string[] alice = ["client", "--name", "alice", "--bank", address];
        string[] service = [.. alice, .. Regex.Match(unit, "--stay[^\r\n]*").Value.Split(' ')];
        await using ProcessRunner client = ProcessRunner.Start(data, service);
        await client.WaitForOutputAsync("client alice at");
        await Conditions.UntilAsync(
            async () => (await InProcess.RunAsync(data, "admin", "status")).Output.Contains("follower"),
            "alice follows", ProcessRunner.Patience);

        RunResult locked = await ProcessRunner.RunAsync(data, service);
        await InProcess.RunAsync(data, "admin", "suspend", "alice");
        RunResult suspended = await client.WaitForExitAsync();

        locked.ExitCode.Should().Be(1);
        final.Should().Contain($"{suspended.ExitCode}").And.NotContain("1");
        (await ProcessRunner.RunAsync(data, service)).ExitCode.Should().Be(suspended.ExitCode, "a reboot starts it");
        (await ProcessRunner.RunAsync(data, [.. alice, "--stay"])).ExitCode.Should().Be(1, "that is the default");
    }
}
