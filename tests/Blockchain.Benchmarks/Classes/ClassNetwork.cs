using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Blockchain.Benchmarks.Network;
using Blockchain.Client.Files;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.Infrastructure;

namespace Blockchain.Benchmarks.Classes;

/// <summary>A bank and its clients with default options, each in a process of its own.</summary>
internal sealed class ClassNetwork(Checkout checkout, string data) : IAsyncDisposable
{
    private const int StartedAtOnce = 4;
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(180);

    private readonly HttpClient _http =
        new(new SocketsHttpHandler { UseProxy = false }) { Timeout = TimeSpan.FromSeconds(40) };

    private readonly List<ChildProcess> _processes = [];
    private string[] _addresses = [];
    private string _bank = string.Empty;

    private double ProcessorSeconds => _processes.Sum(process => process.Usage().Processor.TotalSeconds);

    public double ClientMiB => Stats.Median(_processes.Skip(1).Select(one => one.Usage().MemoryBytes / 1_048_576.0));

    public IReadOnlyList<ChildProcess> Processes => _processes;

    public Uri Bank => new(_bank);

    public string[] BankOptions { get; init; } = [];

    public async Task StartBankAsync(CancellationToken cancel, int deposit = 1_000) => _bank = await ReadAddressAsync(
        Start(
            "the bank",
            ["bank", "--with-parent", "--listen", "127.0.0.1:0", "--deposit", $"{deposit}", .. BankOptions]),
        cancel);

    /// <summary>Starts all clients at once, and waits until each has installed a view with all of them.</summary>
    public async Task JoinAsync(int clients, CancellationToken cancel)
    {
        Task<string[]> joining = Task.WhenAll(Enumerable.Range(0, clients).Select(async number =>
        {
            ChildProcess client = Start(NameOf(number), "client", "--stay", "--bank", _bank, "--name", NameOf(number));
            string address = await ReadAddressAsync(client, cancel);
            while ((await ReadAsync(client, cancel)).GetProperty("members").GetArrayLength() < clients)
            {
            }

            return address;
        }));
        try
        {
            _addresses = await joining.WaitAsync(StartTimeout, cancel);
        }
        catch (TimeoutException)
        {
            throw new CliException(
                ExitCode.Failed,
                $"the {clients} clients did not all join within {StartTimeout.TotalSeconds} s. Try a smaller --class.");
        }
    }

    /// <summary>Starts more clients, a few at a time, and waits until each is a member or follows.</summary>
    public Task AddAsync(int clients, bool follow, CancellationToken cancel) =>
        AddAsync(clients, _bank, follow ? ["--follow"] : [], cancel);

    /// <summary>The same, for clients that reach the bank at this address and take these options.</summary>
    public async Task AddAsync(int clients, string bank, string[] options, CancellationToken cancel)
    {
        foreach (int[] group in Enumerable.Range(_addresses.Length, clients).Chunk(StartedAtOnce))
        {
            _addresses = [.. _addresses, .. await Task.WhenAll(group.Select(StartAsync))];
        }

        async Task<string> StartAsync(int number)
        {
            ChildProcess client =
                Start(NameOf(number), ["client", "--stay", "--bank", bank, "--name", NameOf(number), .. options]);
            string address = await ReadAddressAsync(client, cancel);
            await (options.Contains("--follow") ? ReadAsync(client, cancel) : WaitForViewAsync(client, cancel));
            return address;
        }
    }

    /// <summary>Kills a member and starts it again.</summary>
    /// <returns>The time from when it listens until it has installed its view.</returns>
    public async Task<TimeSpan> RestartAsync(int number, string bank, CancellationToken cancel)
    {
        await Client(number).KillAsync();
        await Client(number).DisposeAsync();
        ChildProcess client = _processes[number + 1] = checkout.Start(
            NameOf(number), "client", "--stay", "--bank", bank, "--name", NameOf(number), "--json", "--data", data);
        _addresses[number] = await ReadAddressAsync(client, cancel);
        Stopwatch watch = Stopwatch.StartNew();
        await WaitForViewAsync(client, cancel);
        return watch.Elapsed;
    }

    public ChildProcess Client(int number) => _processes[number + 1];

    public Uri AddressOf(int client) => new(_addresses[client]);

    public string TokenOf(int client) =>
        File.ReadAllText(Path.Combine(ClientFolder.PathOf(data, NameOf(client)), "token")).Trim();

    public async Task<decimal> BalanceAsync(int client, CancellationToken cancel)
    {
        using HttpRequestMessage request = new(HttpMethod.Get, $"{_addresses[client]}/balance")
        {
            Headers = { Authorization = new("Bearer", TokenOf(client)) },
        };
        using HttpResponseMessage response = await _http.SendAsync(request, cancel);
        JsonElement body = await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>(cancel);
        return decimal.Parse(body.GetProperty("balance").ToString(), CultureInfo.InvariantCulture);
    }

    /// <param name="payee">Null for the next client.</param>
    /// <returns>Whether the transfer succeeded in time.</returns>
    public async Task<bool> PayAsync(int client, CancellationToken cancel, string? payee = null)
    {
        payee ??= NameOf((client + 1) % _addresses.Length);
        using HttpRequestMessage request = new(HttpMethod.Post, $"{_addresses[client]}/transfers")
        {
            Content = JsonContent.Create(new { to = payee, amount = "0.01", key = $"{Guid.NewGuid():N}" }),
            Headers = { Authorization = new("Bearer", TokenOf(client)) },
        };
        try
        {
            using HttpResponseMessage response = await _http.SendAsync(request, cancel);
            JsonElement body = await response.Content.ReadFromJsonAsync<JsonElement>(cancel);
            return body.GetProperty("status").ToString() == "SUCCESS";
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            return false;
        }
    }

    /// <summary>Runs <c>client -c</c> for one transfer, until the process exits.</summary>
    public async Task PayOnceAsync(CancellationToken cancel)
    {
        await using ChildProcess script = checkout.Start(
            "the script", "client", "--data", data, "--bank", _bank, "--name", "script", "-c", $"t {NameOf(0)} 0.01");
        string line = await script.ReadAsync(StartTimeout, cancel);
        if (!line.Contains("SUCCESS", StringComparison.Ordinal))
        {
            throw new CliException(ExitCode.Failed, $"the transfer failed: {line}");
        }
    }

    public async Task<int> CountViewsAsync(CancellationToken cancel) =>
        (await _http.GetFromJsonAsync<JsonElement>($"{_addresses[0]}/queue", cancel)).GetProperty("epoch").GetInt32();

    public async Task<double> MeasureIdleCoresAsync(TimeSpan duration, CancellationToken cancel)
    {
        await Task.Delay(3 * duration, cancel);
        double before = ProcessorSeconds;
        Stopwatch watch = Stopwatch.StartNew();
        await Task.Delay(duration, cancel);
        return (ProcessorSeconds - before) / watch.Elapsed.TotalSeconds;
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await Task.WhenAll(_processes.Select(async process =>
        {
            // Otherwise disposing would signal its process id after the kill, when it may belong to another process.
            if (process.IsPaused)
            {
                await process.ResumeAsync();
            }

            await process.KillAsync();
            await process.DisposeAsync();
        }));
    }

    public static string NameOf(int client) => FormattableString.Invariant($"student{client}");

    private static async Task<JsonElement> ReadAsync(ChildProcess process, CancellationToken cancel) =>
        JsonElement.Parse(await process.ReadAsync(StartTimeout, cancel));

    private static async Task WaitForViewAsync(ChildProcess member, CancellationToken cancel)
    {
        while (!(await ReadAsync(member, cancel)).TryGetProperty("members", out _))
        {
        }
    }

    private static async Task<string> ReadAddressAsync(ChildProcess process, CancellationToken cancel) =>
        (await ReadAsync(process, cancel)).GetProperty("address").ToString();

    private ChildProcess Start(string title, params string[] arguments)
    {
        _processes.Add(checkout.Start(title, [.. arguments, "--json", "--data", data]));
        return _processes[^1];
    }
}
