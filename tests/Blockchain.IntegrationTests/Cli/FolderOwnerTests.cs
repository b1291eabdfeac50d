using System.Net;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>Commands that root runs on the data folder of a service.</summary>
public sealed class FolderOwnerTests(ServiceUser service) : IClassFixture<ServiceUser>, IAsyncLifetime
{
    private const string Owner = $"{ServiceUser.Id}:{ServiceUser.Id}";
    private static readonly string[] Bank = ["bank", "--listen", "127.0.0.1:0", "--tls", "--deposit", "10"];
    private readonly TempFolder _data = new();
    private readonly TempFolder _outside = new();

    public async ValueTask InitializeAsync() => await ServiceUser.ShellAsync(_data, $"chown {Owner} .");

    public ValueTask DisposeAsync()
    {
        _data.Dispose();
        _outside.Dispose();
        return ValueTask.CompletedTask;
    }

    [RootFact]
    public async Task The_service_gets_whatever_root_wrote_in_its_folder_and_nothing_else()
    {
        await ServiceUser.ShellAsync(_data, $"mkdir dumps && chown {Owner} dumps && touch -a -d @0 dumps");
        await using ProcessRunner other = ProcessRunner.StartFile(
            "sh", _data, new Dictionary<string, string>(), "-c",
            "umask 077; for i in $(seq 2000); do mkdir other-$i; : >dumps/other-$i; sleep 0.2; done");
        string backup = _outside.Sub("backup");
        await using (ProcessRunner bank = await StartBankAsync())
        {
            string[] alice = ["--name", "alice", "--bank", (await RunAsync("invite", "--new")).Split('"')[1]];
            File.WriteAllText(_outside.Sub("members.csv"), "name,balance\nbob,5\n");
            await RunAsync("admin", "import", _outside.Sub("members.csv"));
            await RunAsync(["client", .. alice, "--history", _data.Sub("history.jsonl"), "-c", "t bob 1"]);
            await RunAsync(["client", "new-key", .. alice]);
            await RunAsync("backup", backup);
            await RunAsync("backup", _data.Sub("backups", "monday"));
            await RunAsync("backup", _outside.Sub("alice"), "--name", "alice");

            await using ProcessRunner client = await service.StartAsync(_data, ["client", .. alice, "-c", "t bob 1"]);
            RunResult paid = await client.WaitForExitAsync();
            paid.ExitCode.Should().Be(0, paid.ToString());
        }

        await RunAsync("verify", "bank", "alice");
        await RunAsync("export", "bank", "--output", _outside.Sub("ledger.jsonl"));
        await RunAsync("fresh");
        await ServiceUser.ShellAsync(_data, $"ln -s '{_outside.Path}' linked");
        (await ProcessRunner.RunAsync(_data, "restore", _data.Sub("linked", "backup"))).Errors.Should().Contain(backup);
        Directory.Exists(_data.Sub("bank")).Should().BeFalse("a restore is refused before it writes");
        await ServiceUser.ShellAsync(_data, "ln -s monday backups/latest");
        await ServiceUser.ShellAsync(_data, "chown 0 backups/monday/bank.key");
        (await ProcessRunner.RunAsync(_data, "restore", "backups/latest")).Errors.Should().Contain("is a link");
        await ServiceUser.ShellAsync(_data, $"chown {Owner} backups/monday/bank.key");
        await RunAsync("restore", "backups/latest");
        Directory.Delete(_data.Sub("bank"), recursive: true);
        await RunAsync("restore", backup);
        await RunAsync("restore", _outside.Sub("alice"), "--name", "alice");
        await (await StartBankAsync()).DisposeAsync();
        Directory.Delete(_data.Sub("bank"), recursive: true);
        await RunAsync("copy", backup, _data.Sub("bank"));

        (await ServiceUser.ShellAsync(_outside, "find . ! -uid 0")).Should().BeEmpty("root keeps its own output");
        (await ServiceUser.ShellAsync(_data, "stat -c %X dumps")).Should().Equal(["0"], "nothing lists other folders");
        (await ServiceUser.ShellAsync(_data, "stat -c %u other-* dumps/*")).Should().OnlyContain(user => user == "0");
        other.HasExited.Should().BeFalse();
    }

    [RootFact]
    public async Task A_server_that_root_runs_hands_over_each_file_as_it_creates_it()
    {
        await RunAsync("wallet", "new", "--plain");
        await using ProcessRunner node = ProcessRunner.Start(_data, "node", "--alone", "--listen", "127.0.0.1:0");
        await node.WaitForOutputAsync("http://");

        (await ForeignAsync()).Should().BeEmpty();
        File.Exists(_data.Sub("nodes", "node", "node.db-wal")).Should().BeTrue();
        node.HasExited.Should().BeFalse();
    }

    [RootFact]
    public async Task Root_continues_a_full_log_in_the_next_file_and_keeps_four()
    {
        await ServiceUser.ShellAsync(_data, $"""
            mkdir bank && cd bank && touch bank.log bank_001.log bank_002.log bank_old.log &&
            truncate -s {(256 << 20) - 1} bank_003.log && chown -R {Owner} .
            """);

        await RunBankAsRootAsync();

        Directory.GetFiles(_data.Sub("bank"), "*.log").Select(Path.GetFileName).Should().BeEquivalentTo(
            "bank_001.log", "bank_002.log", "bank_003.log", "bank_004.log", "bank_old.log");
        File.ReadAllText(_data.Sub("bank", "bank_004.log")).Should().NotBeEmpty();
        (await ForeignAsync()).Should().BeEmpty();
    }

    [RootFact]
    public async Task Root_that_cannot_chown_restarts_on_its_own_log()
    {
        await RunBankAsRootAsync();
        File.WriteAllText(_outside.Sub("members.csv"), "name,balance\nbob,500\n");
        string[][] commands = [["admin", "import", _outside.Sub("members.csv")], ["admin", "deposit", "bob", "1"]];
        foreach (string[] command in commands)
        {
            await using ProcessRunner bank = ProcessRunner.StartFile(
                "setpriv", _data, new Dictionary<string, string>(),
                ["--bounding-set", "-chown", .. TestedProgram.Command, .. Bank]);
            await bank.WaitForOutputAsync("https://");
            (await ProcessRunner.RunAsync(_data, command)).ExitCode.Should().Be(0);
            bank.Kill();
            await bank.WaitForExitAsync();
        }

        // With chown, SQLite would give a file of root's away.
        (await ProcessRunner.RunAsync(_data, Bank)).Errors.Should().Match("*leave it in place*chown*");
        await ServiceUser.ShellAsync(_data, $"chown {Owner} bank/ledger.db-wal");
        (await ProcessRunner.RunAsync(_data, "reconcile", "bank", "501")).Output.Should().Contain("Equal");
    }

    [RootFact]
    public async Task Root_writes_through_no_link_to_a_file()
    {
        await ServiceUser.ShellAsync(_outside, "touch empty && echo private >secret");
        await ServiceUser.ShellAsync(_data, $"mkdir bank && chown {Owner} bank");
        foreach ((string plant, string name) in ((string, string)[])
            [("ln -s missing", "lock"), ("ln -s empty", "ledger.db"), ("ln secret", "ledger.db-wal"),
                ("ln -s secret", "bank.first.key")])
        {
            await PlantAsync(plant, name);
            RunResult refused = await ProcessRunner.RunAsync(_data, Bank);
            refused.ExitCode.Should().Be(1, refused.ToString());
            refused.Errors.Should().Contain(_data.Sub("bank", name)).And.MatchRegex("is a link|another owner");
            File.Delete(_data.Sub("bank", name));
        }

        await PlantAsync("ln -s secret", "bank.log");
        await PlantAsync("ln -f secret", "lock.pid");
        (await RunBankAsRootAsync()).Errors.Should().Contain("no log is written");
        await PlantAsync("ln -sf secret", "invitation");
        (await ProcessRunner.RunAsync(_data, "backup", _data.Sub("backup"))).Errors.Should().Contain("is a link");

        (await ServiceUser.ShellAsync(_outside, "stat -c '%n %u %s' *")).Should().Equal("empty 0 0", "secret 0 8");

        Task PlantAsync(string command, string name) => ServiceUser.ShellAsync(
            _data, $"{command.Insert(command.LastIndexOf(' ') + 1, $"'{_outside.Path}'/")} bank/{name}");
    }

    [RootFact]
    public async Task Root_only_reads_through_a_linked_folder_unless_the_data_folder_is_its_own()
    {
        await ServiceUser.ShellAsync(
            _outside, $"chmod 755 . && mkdir disk && chown {Owner} disk && ln -s \"$PWD/disk\" '{_data.Sub("bank")}'");
        await using ProcessRunner bank = await StartBankAsync();
        string invitation = await RunAsync("invite");

        RunResult refused = await ProcessRunner.RunAsync(_data, "invite", "--new");
        refused.ExitCode.Should().Be(1, refused.ToString());
        refused.Errors.Should().Contain($"{_data.Sub("bank")} is a link").And.Contain("as that user");
        (await RunAsync("invite")).Should().Be(invitation);
        await RunAsync("admin", "admission", "closed");
        await RunAsync("backup", _outside.Sub("backup"));

        await ServiceUser.ShellAsync(_data, "chown 0 . && chmod 755 .");
        (await ProcessRunner.RunAsync(_data, "invite", "--new")).ExitCode.Should().Be(0);
        await ServiceUser.ShellAsync(_data, $"chown {Owner} .");
        bank.Kill();
        await bank.WaitForExitAsync();
        await RunAsync("verify", "bank");

        // systemd links the data folder of a dynamic user.
        await ServiceUser.ShellAsync(_outside, $"ln -s '{_data.Path}' state");
        await RunAsync("wallet", "new", "--plain", "--data", _outside.Sub("state"));
        await RunAsync("export", "bank", "--output", "ledger.jsonl", "--data", _outside.Sub("state"));
        (await ServiceUser.ShellAsync(_outside, $"find disk ! -uid {ServiceUser.Id}")).Should().BeEmpty();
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

    /// <summary>Runs a bank that logs two events.</summary>
    private async Task<RunResult> RunBankAsRootAsync()
    {
        await using ProcessRunner bank = ProcessRunner.Start(_data, Bank);
        await bank.WaitForOutputAsync("https://");
        await ProcessRunner.RunAsync(_data, "admin", "admission", "closed");
        bank.Signal(UnixSignal.Terminate);
        return await bank.WaitForExitAsync();
    }

    private Task<string[]> ForeignAsync() => ServiceUser.ShellAsync(_data, $"""
        find . -ignore_readdir_race -name dumps -prune -o ! -name 'other-*' ! -type l \
            '(' ! -uid {ServiceUser.Id} -o ! -gid {ServiceUser.Id} ')' -print
        """);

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
