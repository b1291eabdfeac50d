using System.Diagnostics;
using System.Globalization;
using System.Text;
using System.Text.Json;
using Blockchain.Benchmarks.Classes;
using Blockchain.Infrastructure;

namespace Blockchain.Benchmarks.Distance;

/// <summary>A bank and its followers. Only the followers' traffic to the bank is delayed.</summary>
internal sealed class DistantLedger(ClassNetwork network) : IDistantSystem, IDisposable
{
    public const int Deposit = 1_000;

    private const int WaitSeconds = 600;

    // Longer than a follower stays in the lock group.
    private static readonly TimeSpan Retirement = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan CatchUp = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(2);

    private readonly HttpClient _http =
        new(new SocketsHttpHandler { UseProxy = false }) { Timeout = TimeSpan.FromSeconds(2 * WaitSeconds) };

    private string[] _tokens = [];

    public async Task StartFollowersAsync(int followers, int proxyPort, CancellationToken cancel)
    {
        // Nothing listens at the advertised address, so the bank relays every message between followers.
        await network.AddAsync(
            followers, $"http://127.0.0.1:{proxyPort}", ["--follow", "--advertise", "127.0.0.2"], cancel);
        _tokens = [.. Enumerable.Range(0, followers).Select(network.TokenOf)];
        Stopwatch watch = Stopwatch.StartNew();
        int ready = 0;
        while (ready < followers)
        {
            using HttpResponseMessage response = await _http.GetAsync(UrlOf(ready, "/health/ready"), cancel);
            if (response.IsSuccessStatusCode)
            {
                ready++;
            }
            else if (watch.Elapsed < StartTimeout)
            {
                await Task.Delay(PollInterval, cancel);
            }
            else
            {
                throw new CliException(ExitCode.Failed, $"{ClassNetwork.NameOf(ready)} did not become ready.");
            }
        }
    }

    public async Task PayAsync(int payer, int cents, CancellationToken cancel)
    {
        string payee = ClassNetwork.NameOf((payer + 1) % _tokens.Length);
        string transfer = FormattableString.Invariant(
            $$"""{"to":"{{payee}}","amount":"{{cents * 0.01m}}","key":"{{Guid.NewGuid():N}}"}""");
        using HttpRequestMessage request = new(HttpMethod.Post, UrlOf(payer, "/transfers"))
        {
            Content = new StringContent(transfer, Encoding.UTF8, "application/json"),
            Headers = { { "Authorization", $"Bearer {_tokens[payer]}" }, { "Prefer", $"wait={WaitSeconds}" } },
        };
        using HttpResponseMessage response = await _http.SendAsync(request, cancel);
        string body = await response.Content.ReadAsStringAsync(cancel);
        if (!body.Contains("\"status\":\"SUCCESS\"", StringComparison.Ordinal))
        {
            throw new CliException(
                ExitCode.Failed, $"a payment did not succeed: {(int)response.StatusCode} {body}");
        }
    }

    public Task FreezeAsync(int payer) => network.Client(payer).PauseAsync();

    public async Task SettleAsync(CancellationToken cancel)
    {
        Stopwatch watch = Stopwatch.StartNew();
        while (watch.Elapsed < Retirement
            && (await ReadAsync("/members", cancel)).GetProperty("members").GetArrayLength() > 0)
        {
            await Task.Delay(PollInterval, cancel);
        }

        await Task.Delay(CatchUp, cancel);
    }

    public async Task<int?> CountViewsAsync(CancellationToken cancel) =>
        (await ReadAsync("/members", cancel)).GetProperty("epoch").GetInt32();

    public async Task<bool> HasBalancesAsync(long[] cents, CancellationToken cancel)
    {
        Dictionary<string, decimal> balances = (await ReadAsync("/accounts", cancel)).EnumerateArray().ToDictionary(
            account => account.GetProperty("name").ToString(),
            account => decimal.Parse(account.GetProperty("balance").ToString(), CultureInfo.InvariantCulture));
        return Enumerable.Range(0, cents.Length).All(payer => balances[ClassNetwork.NameOf(payer)]
            == Deposit + (0.01m * (cents[(payer + cents.Length - 1) % cents.Length] - cents[payer])));
    }

    public void Dispose() => _http.Dispose();

    private Uri UrlOf(int payer, string path) => new($"http://127.0.0.1:{network.AddressOf(payer).Port}{path}");

    private Task<JsonElement> ReadAsync(string path, CancellationToken cancel) =>
        _http.GetFromJsonAsync<JsonElement>(new Uri(network.Bank, path), cancel);
}
