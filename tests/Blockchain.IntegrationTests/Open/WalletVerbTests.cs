using System.Text.Json;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Open;

/// <summary>`wallet`, `oracle` and `watch` against a running node, as a person uses them.</summary>
public sealed class WalletVerbTests(OpenNodeFixture node) : IClassFixture<OpenNodeFixture>
{
    [Fact]
    public async Task A_sealed_wallet_is_made_paid_and_pays()
    {
        await node.UntilRichAsync();
        string passphrase = Path.Combine(node.Data.Path, "passphrase");
        await File.WriteAllTextAsync(passphrase, "correct horse\n");
        await node.RunAsync("wallet", "new", "--name", "alice", "--passphrase-file", passphrase);
        string alice = (await node.RunAsync("wallet", "address", "--name", "alice")).Output;

        RunResult sent = await node.AskAsync("wallet", "send", alice, "12.5", "--name", "miner", "--wait");
        sent.ExitCode.Should().Be(0, sent.ToString());
        sent.Output.Should().Contain($"sent 12.50 to {alice}").And.Contain("confirmed in block ");
        (await node.AskAsync("wallet", "balance", "--name", "alice")).Output.Should().MatchRegex("balance +12\\.50\n");

        RunResult tooMuch = await node.AskAsync(
            "wallet", "send", "miner", "12.5", "--name", "alice", "--passphrase-file", passphrase);
        tooMuch.ExitCode.Should().Be(1, tooMuch.ToString());
        tooMuch.Errors.Should().Contain("the wallet can spend 12.50").And.Contain("including the fee");

        string wrong = Path.Combine(node.Data.Path, "wrong");
        await File.WriteAllTextAsync(wrong, "incorrect horse\n");
        RunResult closed = await node.AskAsync(
            "wallet", "send", "miner", "1", "--name", "alice", "--passphrase-file", wrong);
        closed.ExitCode.Should().Be(1, closed.ToString());
        closed.Errors.Should().Contain("wrong passphrase for");

        RunResult back = await node.AskAsync(
            "wallet", "send", "miner", "0.00000001", "--name", "alice", "--passphrase-file", passphrase, "--fee", "0",
            "--wait", "--json");
        back.ExitCode.Should().Be(0, back.ToString());
        back.Lines[0].Should().Contain("\"amount\":0.00000001,\"fee\":0,\"change\":12.49999999");
        RunResult history = await node.AskAsync("wallet", "history", "--name", "alice");
        history.Lines.Should().HaveCount(3, "a heading, what came and what went");
    }

    [Theory]
    [InlineData("wallet send miner 3 --key rent", "was used before")]
    [InlineData("record add lamp --key lamp", "was used before")]
    public async Task Two_processes_with_one_key_send_one_transaction(string command, string note)
    {
        await node.UntilRichAsync();
        string[] line = [.. command.Split(' '), "--name", "miner", "--json", "--node", node.Url];

        RunResult[] runs =
            await Task.WhenAll(ProcessRunner.RunAsync(node.Data, line), ProcessRunner.RunAsync(node.Data, line));

        runs.Should().OnlyContain(run => run.ExitCode == 0 && run.Output == runs[0].Output)
            .And.Contain(run => run.Errors.Contains(note));
        string txid = JsonElement.Parse(runs[0].Output).GetProperty("txid").GetString()!;
        (await node.AskAsync("wallet", "resend", txid, "--wait")).Output.Should().ContainAll(txid, "confirmed in");
        (await node.AskAsync("wallet", "resend", "--wait", "--confirmations", "999", "--timeout", "1ms", txid))
            .Errors.Should().ContainAll(txid, "of 999 confirmations");
    }

    [TerminalFact]
    public async Task A_payment_without_its_confirmations_exits_with_3_and_its_repeat_is_a_question()
    {
        await node.UntilRichAsync();
        string[] send = ["wallet", "send", "miner", "4", "--name", "miner", "--node", node.Url];
        string[] impatient = [.. send, "--confirmations", "999", "--timeout", "1ms"];

        RunResult first = await InProcess.RunAsync(node.Data, impatient);
        RunResult repeat = await InProcess.RunAsync(node.Data, send);
        await using PseudoTerminal strict = PseudoTerminal.Start(node.Data, "xterm", [.. send, "--strict"]);
        (await strict.WaitForExitAsync()).Should().Be(1);
        await using PseudoTerminal asked = PseudoTerminal.Start(node.Data, "xterm", impatient);
        await asked.Screen.UntilRowAsync("Send it anyway?");
        await asked.TypeAsync("y\r");

        (first.ExitCode, repeat.ExitCode, await asked.WaitForExitAsync()).Should().Be((3, 1, 3));
        repeat.Errors.Should().Contain("never reported").And.Contain("add --allow-similar");
        await node.UntilRichAsync();
        await node.RunAsync([.. send, "--allow-similar"]);
    }

    [Fact]
    public async Task A_running_node_is_verified_and_exported_and_the_file_is_the_beginning_of_its_chain()
    {
        RunResult export = await ProcessRunner.RunAsync(node.Data, "export", node.Url);
        string file = Path.Combine(node.Data.Path, "chain.jsonl");
        await File.WriteAllTextAsync(file, export.Output + "\n");

        RunResult verify = await InProcess.RunAsync(node.Data, "verify", node.Url, file);

        verify.ExitCode.Should().Be(0, verify.ToString());
        verify.Lines[0].Should().StartWith($"{node.Url}: good: ").And.Contain("of network 'test', tip ");
        verify.Output.Should().Contain($"{file}: good: ").And.Contain("Both ");
        RunResult receipt = await InProcess.RunAsync(node.Data, "receipt", new string('1', 32), node.Url);
        receipt.Errors.Should().Contain("which has no receipts");
    }

    [Theory]
    [InlineData(1, "wallet new --name miner --plain", "a wallet named 'miner' already exists")]
    [InlineData(1, "wallet address --name nobody", "there is no wallet 'nobody'")]
    [InlineData(2, "wallet new --name sealed", "a passphrase is required")]
    [InlineData(2, "wallet send miner 0", "'0' cannot be sent: an amount must be more than 0")]
    [InlineData(2, "wallet send miner 0.123456789", "an amount has at most eight decimals")]
    [InlineData(2, "wallet send miner twelve", "the amount is not a number")]
    [InlineData(2, "wallet send 0x00 1 --name miner", "an address has 50 characters")]
    [InlineData(2, "wallet send miner 1 --key ", "--key must be 1 to 128 printable characters")]
    [InlineData(2, "record add lamp --key ", "--key must be 1 to 128 printable characters")]
    [InlineData(2, "wallet resend 0fe7", "a transaction ID has 64 hexadecimal digits")]
    [InlineData(2, "wallet sned", "no such subcommand: sned. Did you mean send? See 'blockchain wallet --help'.")]
    [InlineData(2, "wallet new --nmae x", "Did you mean --name? See 'blockchain wallet new --help'.")]
    [InlineData(2, "oracle --interval 9s..3s", "expected a range such as 3s..10s, shortest first")]
    [InlineData(2, "watch --json --chain", "--json and --chain cannot be used together")]
    [InlineData(2, "vote", "--election is missing")]
    [InlineData(3, "wallet balance --name miner --node 127.0.0.1:1", "127.0.0.1:1")]
    public async Task What_cannot_be_is_one_clear_line(int exitCode, string line, string expected)
    {
        RunResult result = await InProcess.RunAsync(node.Data, line.Split(' '));

        result.ExitCode.Should().Be(exitCode, result.ToString());
        (result.Output.Length > 0).Should().Be(line.Contains("--json"), "only programs read it there");
        result.Errors.Split('\n').Should().ContainSingle().Which.Should().StartWith("blockchain: ").And
            .Contain(expected);
    }

    [Fact]
    public async Task The_oracle_pays_valid_payments_among_its_wallets_until_there_are_enough()
    {
        await node.UntilRichAsync();
        await using ProcessRunner oracle = ProcessRunner.Start(
            node.Data, "oracle", "--node", node.Url, "--interval", "0s", "--count", "2", "--seed", "3");
        string first = (await oracle.WaitForOutputAsync("Wallet 0: ")).Split(' ')[2];
        RunResult given = await node.AskAsync("wallet", "send", first, "50", "--name", "miner", "--wait");
        given.ExitCode.Should().Be(0, given.ToString());

        RunResult result = await oracle.WaitForExitAsync();

        result.ExitCode.Should().Be(0, result.ToString());
        result.Lines.Should().Contain("Wallet balances: 50, 0, 0, 0");
        result.Lines.Count(line => line.StartsWith("Sending from wallet ", StringComparison.Ordinal)).Should().Be(2);
        result.Lines.Count(line => line.StartsWith("Confirmed in block ", StringComparison.Ordinal)).Should().Be(2);
    }

    [UnixFact]
    public async Task Watching_ends_when_nobody_reads_it_any_more()
    {
        await using ProcessRunner shell = ProcessRunner.StartFile(
            "/bin/sh", node.Data, new Dictionary<string, string>(),
            "-c", $"{TestedProgram.ShellCommand} watch --node {node.Url} | head -n 1");

        RunResult result = await shell.WaitForExitAsync();

        result.ExitCode.Should().Be(0, result.ToString());
        result.Lines.Should().ContainSingle().Which.Should().StartWith("network test at ");
        result.Errors.Should().Be("blockchain: standard output was closed.");
    }

    [Fact]
    public async Task Watching_shows_blocks_as_lines_objects_or_the_readable_chain()
    {
        RunResult table = await WatchAsync("--blocks", "2");
        RunResult json = await WatchAsync("--blocks", "1", "--json");
        RunResult chain = await WatchAsync("--blocks", "1", "--chain", "--last", "1");

        table.ExitCode.Should().Be(0, table.ToString());
        table.Lines[0].Should().StartWith("network test at http://127.0.0.1:");
        table.Lines.Count(line => line.Contains("  block  ", StringComparison.Ordinal)).Should().Be(2);
        json.Lines.Should().AllSatisfy(line => JsonDocument.Parse(line).Dispose());
        json.Lines[^1].Should().StartWith("{\"event\":\"block\"");
        chain.Output.Should().Contain("| Valid: True").And.Contain("\"merkle_root\": \"").And.Contain("Txns Hashes:");
    }

    // It writes bytes to standard output, as others do not.
    private Task<RunResult> WatchAsync(params string[] options) =>
        ProcessRunner.RunAsync(node.Data, ["watch", "--node", node.Url, .. options]);
}
