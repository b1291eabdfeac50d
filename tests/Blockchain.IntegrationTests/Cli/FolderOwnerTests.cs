using System.Net;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>Commands that root runs on the data folder of a service.</summary>
public sealed class FolderOwnerTests(ServiceUser service) : IClassFixture<ServiceUser>, IAsyncLifetime
{
    private const string Owner = $"{ServiceUser.Id}:{ServiceUser.Id}";
    private static readonly string[] Bank = ["bank", "--listen", "127.0.0.1:0", "--tls"];
    private readonly TempFolder _data = new();
    private readonly TempFolder _outside = new();

    public Task InitializeAsync() => ServiceUser.ShellAsync(_data, $"chown {Owner} .");

    public Task DisposeAsync()
    {
        _data.Dispose();
        _outside.Dispose();
        return Task.CompletedTask;
    }

    [RootFact]
    public async Task The_service_can_use_whatever_root_wrote_in_its_folder()
    {
        string backup = _outside.Sub("backup");
        await using (ProcessRunner bank = await StartBankAsync())
        {
            string[] alice = ["--name", "alice", "--bank", (await RunAsync("invite", "--new")).Split('"')[1]];
            File.WriteAllText(_outside.Sub("members.csv"), "name,balance\nbob,5\n");
            await RunAsync("admin", "import", _outside.Sub("members.csv"));
            await RunAsync(["client", .. alice, "--history", _data.Sub("history.jsonl"), "-c", "t bob 1"]);
            await RunAsync(["client", "new-key", .. alice]);
            await RunAsync("backup", backup);
            await RunAsync("backup", _outside.Sub("alice"), "--name", "alice");

            await using ProcessRunner client = await service.StartAsync(_data, ["client", .. alice, "-c", "t bob 1"]);
            RunResult paid = await client.WaitForExitAsync();
            paid.ExitCode.Should().Be(0, paid.ToString());
        }

        await RunAsync("verify", "bank", "alice");
        await RunAsync("export", "bank", "--output", _outside.Sub("ledger.jsonl"));
        await RunAsync("fresh");
        await RunAsync("restore", backup);
        await RunAsync("restore", _outside.Sub("alice"), "--name", "alice");
        await (await StartBankAsync()).DisposeAsync();
        Directory.Delete(_data.Sub("bank"), recursive: true);
        await RunAsync("copy", backup, _data.Sub("bank"));

        (await ServiceUser.ShellAsync(_outside, "find . ! -uid 0")).Should().BeEmpty("root keeps its own output");
    }

    [RootFact]
    public async Task A_server_that_root_runs_hands_over_its_files_before_it_ends()
    {
        await RunAsync("wallet", "new", "--plain");
        await using ProcessRunner node = ProcessRunner.Start(_data, "node", "--alone", "--listen", "127.0.0.1:0");

        await Conditions.UntilAsync(
            async () => File.Exists(_data.Sub("nodes", "node", "node.db")) && await ForeignAsync() is [],
            "the node's files belong to the service", ProcessRunner.Patience);

        node.HasExited.Should().BeFalse();
    }

    [RootFact]
    public async Task Linked_files_and_older_files_of_root_are_not_handed_over()
    {
        await ServiceUser.ShellAsync(_data, "mkdir older && touch older/file secret && sleep 2");
        await using ProcessRunner bank = ProcessRunner.Start(_data, Bank);
        await bank.WaitForOutputAsync("https://");
        await ServiceUser.ShellAsync(_outside, $"""
            mkdir folder && touch file linked folder/file {_data.Sub("older", "new")} &&
            ln -s "$PWD/file" "$PWD/folder" {_data.Path} && ln linked {_data.Path}
            """);

        bank.Signal(UnixSignal.Terminate);
        await bank.WaitForExitAsync();

        (await ServiceUser.ShellAsync(_outside, "find . ! -uid 0")).Should().BeEmpty();
        (await ForeignAsync()).Should().BeEquivalentTo(
            "./older", "./older/file", "./older/new", "./secret", "./file", "./folder", "./linked");
    }

    [RootFact]
    public async Task A_bank_that_cannot_read_its_invitation_is_not_ready_and_logs_it_once()
    {
        await using ProcessRunner bank = await StartBankAsync();
        Uri ready = new(new Uri(File.ReadAllText(_data.Sub("bank", "invitation"))), "/health/ready");
        using HttpClient http = new(new HttpClientHandler
        {
            ServerCertificateCustomValidationCallback = static (_, _, _, _) => true,
        });
        await Conditions.UntilAsync(IsReadyAsync, "the bank is ready", ProcessRunner.Patience);

        await ServiceUser.ShellAsync(_data, "chown 0 bank/invitation");
        using HttpResponseMessage answer = await http.GetAsync(ready);
        (await IsReadyAsync()).Should().BeFalse();
        await RunAsync("invite", "--new");

        answer.StatusCode.Should().Be(HttpStatusCode.ServiceUnavailable);
        (await answer.Content.ReadAsStringAsync()).Should().Contain("invitation").And.NotContain(_data.Path);
        (await IsReadyAsync()).Should().BeTrue();
        (await ServiceUser.ShellAsync(_data, "grep InvitationUnreadable bank/bank.log")).Should().ContainSingle()
            .Which.Should().Contain("access is denied");

        async Task<bool> IsReadyAsync()
        {
            using HttpResponseMessage response = await http.GetAsync(ready);
            return response.IsSuccessStatusCode;
        }
    }

    private async Task<ProcessRunner> StartBankAsync()
    {
        ProcessRunner bank = await service.StartAsync(_data, Bank);
        try
        {
            await bank.WaitForOutputAsync("https://");
            return bank;
        }
        catch
        {
            await bank.DisposeAsync();
            throw;
        }
    }

    private Task<string[]> ForeignAsync() => ServiceUser.ShellAsync(
        _data, $"find . -ignore_readdir_race ! -uid {ServiceUser.Id} -o ! -gid {ServiceUser.Id}");

    /// <summary>Runs a command as root, after which everything in the folder must belong to the service.</summary>
    private async Task<string> RunAsync(params string[] arguments)
    {
        RunResult result = await ProcessRunner.RunAsync(_data, arguments);
        result.ExitCode.Should().Be(0, result.ToString());
        (await ForeignAsync()).Should().BeEmpty($"'{arguments[0]}' has ended");
        return result.Output;
    }

    private sealed class RootFactAttribute : FactAttribute
    {
        public RootFactAttribute() => Skip = ServiceUser.WhyNot;
    }
}
