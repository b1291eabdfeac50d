using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Text.Json.Nodes;
using Blockchain.Benchmarks.Callers;
using Blockchain.Benchmarks.Network;
using Blockchain.Client.Files;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.Infrastructure;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.Benchmarks.Tabs;

/// <summary>A bank that serves tabs, and two terminal clients: a payee that stays in the lock group, and a payer that,
/// like a tab, joins it only to pay and has its messages relayed.</summary>
internal sealed class TabBank(string data, CancellationToken cancel) : IAsyncDisposable
{
    public const string Payee = "bob";
    public const int Deposit = 900;
    public const decimal Amount = 0.01m;

    private const string Payer = "ann";

    // The payee advertises this address, at which every connection is dropped.
    private const string Unreachable = "127.0.0.2";

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(3);

    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });
    private readonly Stack<IAsyncDisposable> _started = [];
    private readonly Dictionary<string, Uri> _addresses = [];

    /// <returns>The link that opens a tab.</returns>
    public async Task<Uri> StartAsync()
    {
        Uri bank = await ListenAsync(
            "bank", "bank", "--with-parent", "--listen", "127.0.0.1:0", "--web", "127.0.0.1:0",
            "--allow-host", TabBrowser.PlainHost, "--deposit", $"{Deposit}");
        string[] client = ["client", "--stay", "--listen", "127.0.0.1:0", "--bank", bank.AbsoluteUri, "--name"];
        int port = (await ListenAsync(Payee, [.. client, Payee, "--advertise", Unreachable])).Port;
        CutProxy firewall = new(new(IPAddress.Parse(Unreachable), port), new(IPAddress.Loopback, port), seed: 0);
        firewall.Refuse(true);
        _started.Push(firewall);
        await WaitUntilPayeeIsAloneAsync();
        await ListenAsync(Payer, [.. client, Payer, "--follow"]);
        await using ChildProcess invite = Checkout.Own.Start("invite", "invite", "--web", "--data", data);
        return new Uri(await invite.ReadAsync(Timeout, cancel));
    }

    /// <summary>Makes payments one after another, so each has its own signature.</summary>
    /// <returns>The milliseconds that each took.</returns>
    public async Task<double[]> PayAsync(int count)
    {
        using HttpCaller caller = new(_addresses[Payer], TokenOf(Payer), Payee, Amount);
        double[] times = new double[count];
        for (int i = 0; i < count; i++)
        {
            cancel.ThrowIfCancellationRequested();
            long start = Stopwatch.GetTimestamp();
            caller.Pay();
            times[i] = Stopwatch.GetElapsedTime(start).TotalMilliseconds;
        }

        return await ReadMetricAsync(Payer, "blockchain_peer_writes_total") == "0"
            ? times
            : throw new CliException(ExitCode.Failed, "the terminal client's messages were not relayed.");
    }

    /// <summary>Adds a block for each transfer, with one signature for each hundred.</summary>
    public async Task FillAsync(int hundreds)
    {
        for (int i = 0; i < hundreds; i++)
        {
            var transfers = Enumerable.Range(100 * i, 100)
                .Select(number => new { to = Payee, amount = "0.01", key = $"fill-{number}" });
            using HttpRequestMessage request = new(HttpMethod.Post, new Uri(_addresses[Payer], "batches"))
            {
                Headers = { Authorization = new("Bearer", TokenOf(Payer)) },
                Content = JsonContent.Create(new { transfers }),
            };
            (await _http.SendAsync(request, cancel)).EnsureSuccessStatusCode().Dispose();
        }
    }

    public async Task WaitUntilPayeeIsAloneAsync()
    {
        long start = Stopwatch.GetTimestamp();
        while (await ReadMetricAsync("bank", "blockchain_members") != "1")
        {
            if (Stopwatch.GetElapsedTime(start) > Timeout)
            {
                throw new TimeoutException("the payee did not become the only member of the lock group.");
            }

            await Task.Delay(100, cancel);
        }
    }

    public async Task<int> CountReceivedAsync()
    {
        using HttpRequestMessage request = new(HttpMethod.Get, new Uri(_addresses[Payee], "balance"))
        {
            Headers = { Authorization = new("Bearer", TokenOf(Payee)) },
        };
        using HttpResponseMessage response = await _http.SendAsync(request, cancel);
        JsonNode? body = await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>(cancel);
        return (int)((decimal.Parse($"{body!["balance"]}", CultureInfo.InvariantCulture) - Deposit) / Amount);
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        foreach (IAsyncDisposable part in _started)
        {
            if (part is ChildProcess process)
            {
                await process.KillAsync();
            }

            await part.DisposeAsync();
        }
    }

    private string TokenOf(string name) =>
        File.ReadAllText(Path.Combine(ClientFolder.PathOf(data, name), "token")).Trim();

    private async Task<string> ReadMetricAsync(string name, string metric) =>
        (await _http.GetStringAsync(new Uri(_addresses[name], "metrics"), cancel)).Split('\n')
            .Single(line => line.Split('{', ' ')[0] == metric).Split(' ')[1];

    private async Task<Uri> ListenAsync(string name, params string[] arguments)
    {
        ChildProcess process = Checkout.Own.Start(name, [.. arguments, "--json", "--data", data]);
        _started.Push(process);
        string address = (string)JsonNode.Parse(await process.ReadAsync(Timeout, cancel))!["address"]!;
        return _addresses[name] = new UriBuilder(address) { Host = "127.0.0.1" }.Uri;
    }
}
