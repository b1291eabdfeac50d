using System.Text.RegularExpressions;
using Blockchain.IntegrationTests.Cli;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Outcomes;

/// <summary>Runs the shell loop under "Retry from a script" in docs/api.md against a real bank.</summary>
public sealed class RetryLoopTests : IAsyncLifetime
{
    private const string LoseFirstReply = """[ "$attempt" != 1 ] || { run "$@" >/dev/null; return 137; }""";

    private static readonly string Loop = Regex.Match(
        File.ReadAllText(Repository.PathOf("docs", "api.md")), "(?s)### Retry from a script.*?```sh\n(.*?)```")
        .Groups[1].Value;

    private readonly Server _bank = new();

    public async ValueTask InitializeAsync()
    {
        await _bank.StartAsync("bank");
        await _bank.RunAsync($"client --name alice --bank {_bank.Url} -c balance");
        await _bank.RunAsync($"client --name bob --bank {_bank.Url} -c balance");
    }

    public async ValueTask DisposeAsync() => await _bank.DisposeAsync();

    [ShellFact("jq")]
    public async Task It_pays_once_after_a_lost_reply_and_in_a_second_run()
    {
        (await RunLoopAsync(LoseFirstReply)).Should().Be(("applied", 2, "15.00"));
        (await RunLoopAsync()).Should().Be(("applied", 1, "15.00"));
    }

    [ShellFact("jq")]
    public async Task It_stops_at_a_refusal_and_pays_once_the_cause_is_fixed()
    {
        await _bank.RunAsync("client --name alice -c withdraw 6");
        (await RunLoopAsync()).Should().Be(("not-applied", 1, "10.00"));

        await _bank.RunAsync("admin deposit alice 6");
        (await RunLoopAsync()).Should().Be(("applied", 1, "15.00"));
    }

    [ShellFact("jq")]
    public async Task A_refusal_after_a_lost_reply_leaves_the_outcome_unknown()
    {
        string fault = $"{LoseFirstReply}; run admin suspend alice >/dev/null";

        (await RunLoopAsync(fault)).Should().Be(("unknown", 2, "15.00"));
    }

    /// <param name="fault">Shell commands that precede each attempt, and may replace it.</param>
    private async Task<(string Result, int Attempts, string BobsBalance)> RunLoopAsync(string fault = ":")
    {
        string script = $$"""
            run() { {{TestedProgram.ShellCommand}} "$@"; }
            blockchain() { {{fault}}; run "$@"; }
            sleep() { :; }
            {{Loop}}
            echo "$attempt"
            """;
        await using ProcessRunner shell = ProcessRunner.StartFile(
            "sh", _bank.Data, new Dictionary<string, string>(), "-c", script);
        RunResult run = await shell.WaitForExitAsync();
        string[] lines = run.Output.Trim().Split('\n');
        lines.Should().HaveCount(2, "{0}", run);
        return (lines[0], int.Parse(lines[1]), $"{(await _bank.GetAsync("/accounts/2"))["balance"]}");
    }
}
