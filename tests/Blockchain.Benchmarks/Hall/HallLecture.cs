using System.Diagnostics;
using System.Text.Json.Nodes;
using Blockchain.Benchmarks.Network;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Benchmarks.Hall;

/// <summary>The lecturer's machine: <c>ui --join</c>, and the bank that it starts.</summary>
internal sealed class HallLecture(string data, int webPort, int publicPort) : IAsyncDisposable
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(3);

    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });
    private readonly string _bankData = new DataFolders(data).Picture;

    private readonly ChildProcess _ui = Checkout.Own.Start(
        "ui", "ui", "--join", "--web", $"127.0.0.1:{webPort}", "--web-url", $"http://127.0.0.1:{publicPort}",
        "--listen", "127.0.0.1:0", "--data", data, "--no-browser");

    /// <summary>The web UI, with its access key.</summary>
    public Uri Projector { get; private set; } = null!;

    public Uri Link { get; private set; } = null!;

    public ClientConfig Config { get; private set; } = null!;

    public Process Bank { get; private set; } = null!;

    public async Task WaitUntilOpenAsync(CancellationToken cancel)
    {
        Projector = await ReadUrlAsync("Web UI: ", cancel);
        Link = await ReadUrlAsync("Link to join: ", cancel);
        Config = (await _http.GetFromJsonAsync<ClientConfig>(new Uri(Link, WebRoutes.Config), cancel))!;
        _http.DefaultRequestHeaders.Add("X-Blockchain-Key", Projector.Fragment.Split('=')[1]);
        Bank = Process.GetProcesses().Single(process =>
            ArgumentsOf(process) is var words && words.Contains("bank") && words.Contains(_bankData));
    }

    public Task WaitForLobbyAsync(int students, CancellationToken cancel) => WaitAsync(
        "in the lobby", students, now => now["students"]!.AsArray().Count(each => (bool)each!["isAwake"]!), cancel);

    public async Task ControlAsync(string route, object? body, CancellationToken cancel)
    {
        using HttpResponseMessage answer =
            await _http.PostAsJsonAsync(new Uri(Projector, $"/api/class/{route}"), body, cancel);
        answer.EnsureSuccessStatusCode();
    }

    /// <summary>Closes the vote, and checks that it has counted each of these choices once.</summary>
    public async Task CheckVoteAsync(IEnumerable<int> choices, CancellationToken cancel)
    {
        await ControlAsync("vote/close", null, cancel);
        JsonArray totals = (await DescribeAsync(cancel))["vote"]!["results"]![0]!.AsArray();
        if (!totals.SelectMany((total, choice) => Enumerable.Repeat(choice, (int)total!))
            .SequenceEqual(choices.Order()))
        {
            throw new CliException(ExitCode.Integrity, $"the totals {totals.ToJsonString()} differ from the answers.");
        }
    }

    /// <returns>When the countdown ends.</returns>
    public async Task<long> StartRaceAsync(CancellationToken cancel)
    {
        await ControlAsync("race/everyone", null, cancel);
        return (long)(await DescribeAsync(cancel))["race"]!["startMs"]!;
    }

    /// <summary>Checks that each student has made one transfer, which succeeded, and that the finishing order is that
    /// of the ledger.</summary>
    /// <returns>The number of views in which they paid.</returns>
    public async Task<int> CheckAsync(long startMs, IReadOnlyList<string> names, CancellationToken cancel)
    {
        JsonNode lecture = await WaitAsync(
            "in the finishing order", names.Count, now => now["race"]!["finishers"]!.AsArray().Count, cancel);
        Dictionary<string, int> accounts =
            lecture["students"]!.AsArray().ToDictionary(each => (string)each!["name"]!, each => (int)each!["id"]!);
        BlockDto[] transfers = [.. (await ReadLedgerAsync(cancel)).Where(block => block.Kind == "TRANSFER")];
        foreach (string name in names)
        {
            BlockDto[] own = Array.FindAll(transfers, block => block.From == accounts[name]);
            if (own is not [{ Status: "SUCCESS" } entry] || entry.PaymentKey != RaceEntry.KeyOf(startMs))
            {
                string found = string.Join(", ", own.Select(block => $"{block.Status} in block {block.Index}"));
                throw new CliException(ExitCode.Integrity, $"{name} did not pay exactly once: [{found}].");
            }
        }

        return lecture["race"]!["finishers"]!.AsArray().Select(each => (int)each!["id"]!)
            .SequenceEqual(transfers.Select(block => block.Client))
            ? transfers.DistinctBy(block => block.Epoch).Count()
            : throw new CliException(ExitCode.Integrity, "the finishing order differs from the ledger.");
    }

    public async ValueTask DisposeAsync()
    {
        if (!_ui.HasEnded)
        {
            using Process ui = Process.GetProcessById(_ui.Id);
            ui.Kill(entireProcessTree: true);
        }

        await _ui.DisposeAsync();
        Bank?.Dispose();
        _http.Dispose();
    }

    private static string[] ArgumentsOf(Process process)
    {
        try
        {
            return File.ReadAllText($"/proc/{process.Id}/cmdline").Split('\0');
        }
        catch (IOException)
        {
            // It exited after it was listed.
            return [];
        }
    }

    private async Task<List<BlockDto>> ReadLedgerAsync(CancellationToken cancel)
    {
        List<BlockDto> blocks = [];
        while (await _http.GetFromJsonAsync(
            new Uri(new Uri(Config.Bank), $"{BankRoutes.Ledger}?from={blocks.Count}"), WireJson.Default.LedgerPageDto,
            cancel) is { Blocks: [_, ..] page })
        {
            blocks.AddRange(page);
        }

        return blocks;
    }

    private async Task<JsonNode> DescribeAsync(CancellationToken cancel) =>
        (await _http.GetFromJsonAsync<JsonNode>(new Uri(Projector, "/api/class"), cancel))!;

    private async Task<JsonNode> WaitAsync(string where, int all, Func<JsonNode, int> count, CancellationToken cancel)
    {
        JsonNode now;
        while (count(now = await DescribeAsync(CancellationToken.None)) < all)
        {
            if (cancel.IsCancellationRequested)
            {
                throw new CliException(ExitCode.Failed, $"only {count(now)} of {all} students are {where}.");
            }

            await Task.Delay(200, CancellationToken.None);
        }

        return now;
    }

    private async Task<Uri> ReadUrlAsync(string prefix, CancellationToken cancel)
    {
        while (true)
        {
            string line = await _ui.ReadAsync(StartTimeout, cancel);
            if (line.StartsWith(prefix, StringComparison.Ordinal))
            {
                return new Uri(line[prefix.Length..]);
            }
        }
    }
}
