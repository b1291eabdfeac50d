using Blockchain.Benchmarks.Peers;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Faults;

/// <summary>The thread that serves all sockets of a process takes steps of payments. If it ever waited for a disk, a
/// database or a terminal, every link would wait too.</summary>
[Collection(ProcessFaults.Name)]
public sealed class SocketThreadTests : IAsyncDisposable
{
    private const string Bank = ServiceGroup.Bank;
    private const int Payments = 20;
    private static readonly string[] Clients = ["alice", "bob", "carol"];

    private readonly ServiceGroup _group = new();
    private readonly List<(string Name, string Path)> _logs = [];
    private readonly List<string> _standardStreams = [];

    public ValueTask DisposeAsync() => _group.DisposeAsync();

    [StraceFact]
    public Task A_socket_thread_sends_messages_and_touches_no_file() => CheckAsync(_ => []);

    [StraceFact]
    public Task A_socket_thread_writes_no_debug_log_JSON_log_history_or_trace() => CheckAsync(name => name switch
    {
        Bank => ["--log-level", "debug"],
        "alice" => ["--log-format", "json"],
        "bob" => ["--history", _group.Data.Sub("bob.history")],
        _ => ["--log-level", "debug", "--trace"],
    });

    [StraceFact(typeof(PostgresFactAttribute))]
    public async Task A_socket_thread_asks_no_database_when_followers_pay()
    {
        using TempFolder folder = new();
        await using PostgresServer server = await PostgresServer.StartAsync(folder.Sub("server"), default);

        await CheckAsync(
            name => name switch
            {
                Bank => ["--store", server.ConnectionString],
                "alice" => [],
                _ => ["--follow"],
            },
            $":{server.Port}]>");
    }

    private static bool Has(string line, string text) => line.Contains(text, StringComparison.Ordinal);

    /// <param name="forbidden">What else no system call of a socket thread may mention.</param>
    private async Task CheckAsync(Func<string, string[]> optionsOf, params string[] forbidden)
    {
        await StartAsync(optionsOf, Bank);
        await StartAsync(optionsOf, Clients);
        await PayAsync("joined");
        await _group.KillAsync("carol");
        await StartAsync(optionsOf, "carol");
        await _group.KillAsync(Bank);
        await StartAsync(optionsOf, Bank);
        await PayAsync("restarted");
        await Task.WhenAll(Clients.Select(_group.StopAsync));
        await _group.StopAsync(Bank);

        // Other files and pipes are the runtime's, which loads code on any thread.
        string[] blocking = [$"{Path.GetFileName(_group.Data.Path)}/", .. _standardStreams, .. forbidden];
        foreach (IGrouping<string, string> logs in _logs.GroupBy(log => log.Name, log => log.Path))
        {
            string[] calls = [.. logs.SelectMany(Strace.ReadSocketThreads)];
            calls.Should().NotBeEmpty("{0} has a socket thread", logs.Key);
            calls.Where(call => blocking.Any(word => Has(call, word))).Should().BeEmpty("{0} must not block", logs.Key);
            if (optionsOf(logs.Key) is [] or ["--store", _])
            {
                calls.Should().Contain(call => Has(call, "send"), "{0} answers on its socket thread", logs.Key);
            }

            if (logs.Key != Bank && optionsOf(logs.Key) is [])
            {
                calls.Should().Contain(call => Has(call, "HTTP/1.1 200"), "{0} answers payments there", logs.Key);
            }
        }
    }

    private Task StartAsync(Func<string, string[]> optionsOf, params string[] names)
    {
        foreach (string name in names)
        {
            string log = _group.Data.Sub($"{_logs.Count}.strace");
            _logs.Add((name, log));
            _group.Start(name, Strace.Recorded(log), [.. optionsOf(name), .. name == Bank ? [] : (string[])["--stay"]]);
            string descriptors = $"/proc/{_group.ProcessOf(name).Id}/fd";
            _standardStreams.Add(new FileInfo($"{descriptors}/1").LinkTarget!);
            _standardStreams.Add(new FileInfo($"{descriptors}/2").LinkTarget!);
        }

        return _group.WaitUntilReadyAsync(names);
    }

    private Task PayAsync(string round) => Task.WhenAll(Clients.Select(async (from, place) =>
    {
        string to = Clients[(place + 1) % Clients.Length];
        await _group.RunAsync("client", "--name", from, "-c", $"t {to} 0.01 {round}");
        for (int i = 0; i < Payments; i++)
        {
            await _group.PayAsync(from, to, $"{round}-{i}");
        }

        // Each of these follows a payment on its connection, which is then read on the socket thread.
        (string Path, object? Body, int Status)[] others =
        [
            ("/transfers", new { to, amount = "0.01", key = $"{round}-0", memo = $"{round}-0" }, 200),
            ("/transfers", new { to = "nobody" }, 400),
            ("/chain", null, 200),
            ("/statement", null, 200),
        ];
        foreach ((int i, (string path, object? body, int status)) in others.Index())
        {
            await _group.PayAsync(from, to, $"{round}-before-{i}");
            (await _group.CallAsync(from, path, body)).Status.Should().Be(status, path);
        }
    }));
}
