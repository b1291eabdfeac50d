using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Secrecy;

/// <summary>Real secrets in processes that keep running, with the most detailed log.</summary>
public sealed class SecretProcessTests : IDisposable
{
    private readonly TempFolder _data = new();

    public void Dispose() => _data.Dispose();

    [Fact]
    public async Task A_bank_and_a_client_show_and_log_no_secret()
    {
        await using ProcessRunner bank =
            ProcessRunner.Start(_data, "bank", "--listen", "127.0.0.1:0", "--tls", "--json", "--log-level", "trace");
        await bank.WaitForOutputAsync("127.0.0.1");
        Uri invitation = new Blockchain.Bank.Store.Invitation(new(Path.Combine(_data.Path, "bank"))).Find()!;
        KnownSecret[] typed = KnownSecret.All(invitation.Port);
        string[] commands = ["", "balance ", "t bob ", "block ", "help ", "t bob 1 --key 1 --"];
        string script = string.Join('\n', typed.SelectMany(secret => secret.Forms)
            .SelectMany(form => commands, (form, command) => $"{command}\"{form.ReplaceLineEndings(" ")}\""));
        string address = invitation.AbsoluteUri.Replace("://", $"://ann:{KnownSecret.Password}@");

        RunResult client = await ProcessRunner.RunAsync(
            _data, script, ["client", "--bank", address, "--name", "ann", "--keep-going", "--log-level", "trace"]);

        client.Errors.Should().Contain("no such command: ***");
        string[] logs = Directory.GetFiles(_data.Path, "*.log", SearchOption.AllDirectories);
        logs.Select(Path.GetFileName).Should().Contain(["bank.log", "client.log"]);
        string[] texts = [$"{client}", bank.Output.Text, bank.Errors.Text, .. logs.Select(ReadShared)];
        IEnumerable<string> lines = texts.SelectMany(text => text.Split('\n'));
        string[] secrets =
        [
            .. typed.Select(secret => secret.Value), await TokenAsync(), await TokenAsync("--admin"),
            await TokenAsync("--name", "ann"),
        ];
        string.Join('\n', lines.Where(line => secrets.Any(secret => KnownSecret.Shows(line, secret))))
            .Should().BeEmpty();
    }

    [Fact]
    public async Task A_node_shows_and_logs_no_password_of_its_tracker_or_peer()
    {
        await using ProcessRunner tracker = ProcessRunner.Start(_data, "tracker", "--listen", "127.0.0.1:0", "--json");
        string port = (await tracker.WaitForOutputAsync("127.0.0.1:")).Split("127.0.0.1:")[1].Split('"')[0];
        string address = $"http://ann:{KnownSecret.Password}@127.0.0.1:{port}";
        await using ProcessRunner node = ProcessRunner.Start(
            _data, "node", "--network", "test", "--listen", "127.0.0.1:0", "--tracker", address, "--peer", address,
            "--log-level", "trace");
        string Everything() => string.Join('\n', [
            node.Output.Text, node.Errors.Text,
            .. Directory.GetFiles(_data.Path, "node.log", SearchOption.AllDirectories).Select(ReadShared)]);

        await Conditions.UntilAsync(
            () => Task.FromResult(Everything().Contains($"Cannot reach http://127.0.0.1:{port}")),
            "the node has tried its peer", ProcessRunner.Patience);

        Everything().Should().NotContain(KnownSecret.Password);
    }

    private static string ReadShared(string path)
    {
        using StreamReader reader = new(new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));
        return reader.ReadToEnd();
    }

    private async Task<string> TokenAsync(params string[] options)
    {
        string token = (await InProcess.RunAsync(_data, ["token", .. options])).Output;
        token.Length.Should().BeGreaterThan(20, "'token' still prints the secret");
        return token;
    }
}
