using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Blockchain.IntegrationTests.Faults;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>Runs the daily audit of audit.md, as an auditor who has only the invitation.</summary>
[Collection(ProcessFaults.Name)]
public sealed class DailyAuditTests : IDisposable
{
    private static readonly string[] Recipe =
    [
        .. Regex.Matches(File.ReadAllText(Repository.PathOf("docs", "audit.md")), "(?s)```sh\n(.*?)```")
            .Select(block => block.Groups[1].Value),
    ];

    private readonly TempFolder _office = new();
    private readonly TempFolder _auditor = new();
    private readonly string _address = $"127.0.0.1:{Ports.Free()}";

    private string Invitation => File.ReadAllText(_office.Sub("bank", "invitation")).Trim();

    public void Dispose()
    {
        _office.Dispose();
        _auditor.Dispose();
    }

    [UnixFact]
    public async Task It_catches_a_rollback_and_a_fork_and_keeps_the_evidence()
    {
        await using (ProcessRunner bank = await StartBankAsync())
        {
            await RunAsync("client", "--name", "ann", "--bank", Invitation, "-c", "balance");
            await RunAsync("backup", "old");
            await PrepareAsync();
            await RunAsync("admin", "deposit", "ann", "5");
            await AuditAsync(0);
        }

        string kept = await File.ReadAllTextAsync(_auditor.Sub("kept.jsonl"));
        await using (ProcessRunner bank = await RollBackAsync("--restored"))
        {
            (await AuditAsync(4)).Should().ContainAll("the bank lacks blocks", "is being restored");
            $"{await ProcessRunner.RunAsync(_office, "reconcile", Invitation, "10")}".Should()
                .Match("exit 1*is being restored*");
        }

        await using ProcessRunner serving = await RollBackAsync();
        (await AuditAsync(4)).Should().Contain("the bank lacks blocks").And.NotContain("agree");
        await RunAsync("admin", "deposit", "ann", "6");
        await RunAsync("admin", "deposit", "ann", "7");
        (await AuditAsync(4)).Should().Contain("They part at block");
        (await File.ReadAllTextAsync(_auditor.Sub("kept.jsonl"))).Should().Be(kept);
        Directory.GetFiles(_auditor.Path, "ledger-*").Should().HaveCount(4);

        File.Move(_auditor.Sub("kept.jsonl"), _auditor.Sub("before-restore.jsonl"));
        await AuditAsync(2);
        await PrepareAsync();
        await RunAsync("invite", "--new");
        await File.WriteAllTextAsync(_auditor.Sub("bank-address"), Invitation);
        await AuditAsync(0);
    }

    [NativeFact]
    public async Task It_passes_100_times_beside_a_busy_bank()
    {
        await using ProcessRunner bank = await StartBankAsync();
        await RunAsync("client", "--name", "bob", "--bank", Invitation, "-c", "balance");
        await using ProcessRunner ann = ProcessRunner.Start(_office, "client", "--name", "ann", "--bank", Invitation);
        await PrepareAsync();

        for (int day = 0; day < 100; day++)
        {
            // The pause spreads the payments over the audit. Their limit keeps a slow machine's ledger short.
            Task audit = AuditAsync(0);
            for (int paid = 0; paid < 10 && !audit.IsCompleted; paid++)
            {
                await ann.SendLineAsync("t bob 0.01");
                await ann.WaitForOutputAsync("SUCCESS");
                await Task.WhenAny(audit, Task.Delay(10 + (day % 10 * 10)));
            }

            await audit;
        }

        Directory.GetFiles(_auditor.Path, "ledger-*").Select(file => new FileInfo(file).Length).Distinct()
            .Should().HaveCountGreaterThan(50, "the ledger kept growing");
    }

    private async Task<ProcessRunner> StartBankAsync(params string[] options)
    {
        ProcessRunner bank = ProcessRunner.Start(_office, ["bank", "--tls", "--listen", _address, .. options]);
        await bank.WaitForOutputAsync(_address);
        return bank;
    }

    private async Task<ProcessRunner> RollBackAsync(params string[] options)
    {
        Directory.Delete(_office.Sub("bank"), recursive: true);
        Directory.CreateDirectory(_office.Sub("bank"));
        foreach (string name in (string[])["ledger.db", "ledger.seal", "bank.key", "invitation"])
        {
            File.Copy(_office.Sub("old", name), _office.Sub("bank", name));
        }

        ProcessRunner bank = await StartBankAsync(options);
        await File.WriteAllTextAsync(_auditor.Sub("bank-address"), Invitation);
        return bank;
    }

    private async Task<string> RunAsync(params string[] words)
    {
        RunResult result = await ProcessRunner.RunAsync(_office, words);
        result.ExitCode.Should().Be(0, $"{result}");
        return result.Output;
    }

    private async Task PrepareAsync()
    {
        JsonNode verified = JsonNode.Parse(await RunAsync("verify", Invitation, "--json"))!;
        await File.WriteAllTextAsync(_auditor.Sub("bank-key"), $"{verified["sources"]![0]!["bankKey"]}\n");
        await File.WriteAllTextAsync(_auditor.Sub("bank-address"), $"{Invitation}\n");
        await ShellAsync(Recipe[0], 0);
    }

    private Task<string> AuditAsync(int exitCode) => ShellAsync(Recipe[1], exitCode);

    private async Task<string> ShellAsync(string script, int exitCode)
    {
        await using ProcessRunner shell = ProcessRunner.StartFile(
            "sh", _auditor, new Dictionary<string, string>(), "-c",
            $"blockchain() {{ {TestedProgram.ShellCommand} \"$@\"; }}\n{script}");
        RunResult result = await shell.WaitForExitAsync();
        result.ExitCode.Should().Be(exitCode, "{0}", result);
        return $"{result}";
    }
}
