using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using Blockchain.IntegrationTests.Faults;

namespace Blockchain.IntegrationTests.Consistency;

/// <summary>Calls a client's HTTP API as docs/api.md describes it, and times each call. Every method returns null if
/// the call had no result: a broken connection, 503 or PENDING.</summary>
internal sealed class OwnerApi(Member member, CancellationToken abort) : IDisposable
{
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false })
    {
        BaseAddress = member.Address,
        DefaultRequestHeaders =
        {
            Authorization = new("Bearer", File.ReadAllText(Path.Combine(member.Folder, "token")).Trim()),
        },
    };

    private int Account => member.Id;

    public Task<Call?> PayAsync(string key, int to, decimal amount) => CallAsync(
        Post(new { to = $"{to}", amount = Format(amount), key }),
        body => new Call.Transfer(Account, key, to, amount, ReadReceipt(body)));

    public Task<Call?> ReplayAsync(Call.Transfer paid) => CallAsync(
        Post(new { to = $"{paid.To}", amount = Format(paid.Amount), key = paid.Key }),
        body => new Call.Replay(Account, paid.Key, ReadReceipt(body)));

    public Task<Call?> DryRunAsync(int to, decimal amount) => CallAsync(
        Post(new { to = $"{to}", amount = Format(amount), dryRun = true }),
        body => new Call.DryRun(Account, amount, Text(body, "status") == "READY"));

    public Task<Call?> BalanceAsync() => CallAsync(
        Get("/balance"),
        body => new Call.Balance(Account, decimal.Parse(Text(body, "balance"), CultureInfo.InvariantCulture)));

    public Task<Call?> HistoryAsync(long from, int limit) => CallAsync(
        Get($"/history?from={from}&limit={limit}"),
        body => new Call.History(
            Account, from, [.. body.GetProperty("transfers").EnumerateArray().Select(ReadReceipt)],
            Find(body, "next") is { ValueKind: JsonValueKind.Number } next ? next.GetInt64() : null));

    public Task<Call?> LookUpAsync(string id) => CallAsync(
        Get($"/transfers/{id}"), body => new Call.Lookup(Account, id, ReadReceipt(body)),
        notFound: new Call.Lookup(Account, id, null));

    public Task<Call?> LookUpKeyAsync(string key) => CallAsync(
        Get($"/transfers?key={key}"), body => new Call.KeyLookup(Account, key, ReadReceipt(body)),
        notFound: new Call.KeyLookup(Account, key, null));

    public void Dispose() => _http.Dispose();

    private static HttpRequestMessage Get(string path) => new(HttpMethod.Get, path);

    private static HttpRequestMessage Post(object body) =>
        new(HttpMethod.Post, "/transfers") { Content = JsonContent.Create(body) };

    private static string Format(decimal amount) => amount.ToString("0.00", CultureInfo.InvariantCulture);

    private static JsonElement Find(JsonElement body, string name) =>
        body.TryGetProperty(name, out JsonElement value) ? value : default;

    private static string Text(JsonElement body, string name) => $"{Find(body, name)}";

    private static Receipt ReadReceipt(JsonElement body) =>
        new(Text(body, "id"), body.GetProperty("block").GetInt64(), Text(body, "status") == "SUCCESS");

    private async Task<Call?> CallAsync(HttpRequestMessage request, Func<JsonElement, Call> read, Call? notFound = null)
    {
        long invoked = Stopwatch.GetTimestamp();
        if (await SendAsync(request) is not var (status, body) || Text(body, "status") == "PENDING")
        {
            return null;
        }

        long returned = Stopwatch.GetTimestamp();
        Call call = status switch
        {
            HttpStatusCode.OK => read(body),
            HttpStatusCode.NotFound when notFound is not null => notFound,
            _ => throw new InvalidOperationException($"{member.Name} answered {request.RequestUri} with {body}"),
        };
        bool isLocalCopy = Find(body, "localCopy").ValueKind == JsonValueKind.True;
        return call with { Invoked = invoked, Returned = returned, IsLocalCopy = isLocalCopy };
    }

    private async Task<(HttpStatusCode Status, JsonElement Body)?> SendAsync(HttpRequestMessage request)
    {
        try
        {
            using HttpResponseMessage response = await _http.SendAsync(request, abort);
            return response.StatusCode == HttpStatusCode.ServiceUnavailable
                ? null
                : (response.StatusCode, await response.Content.ReadFromJsonAsync<JsonElement>(abort));
        }
        catch (Exception fault) when (fault is HttpRequestException or IOException or SocketException)
        {
            return null;
        }
    }
}
