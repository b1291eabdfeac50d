using System.Net;
using System.Text;
using System.Text.Json;
using Blockchain.Bank.Treasurer;
using Blockchain.Bank.Treasurer.Downloads;
using Blockchain.Bank.Treasurer.Sheets;
using Blockchain.Cli.Ledgers;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Tests.Scenarios.Import;
using Blockchain.Tests.Scenarios.Operations;
using Microsoft.Extensions.Logging;

namespace Blockchain.Tests.Bank.Treasurer;

/// <summary>A bank with three unclaimed accounts, and the treasurer's server behind an imagined proxy.</summary>
internal sealed class Desk : IAsyncDisposable
{
    public const string Origin = "https://treasurer.test";

    public static readonly ColumnChoices Columns = ColumnChoices.None with { Columns = ["to=IBAN"] };

    private readonly HttpClient _http = new();
    private readonly Logs _logs = new(LogLevel.Information, interactive: true);
    private readonly int _port = IntegrationTests.Support.Ports.Free();
    private Uri _site = new(Origin);

    public Site Site { get; private init; } = null!;

    public TreasurerServer Server { get; private set; } = null!;

    public TreasurerAccess Access => new(Folder, TimeProvider.System);

    public string Folder => Site.PathOf("treasurer");

    public string Key { get; set; } = new('a', 64);

    public string Invitation { get; private set; } = null!;

    public static async Task<Desk> StartAsync(string? members = "name\nclub\nann\nbob\n")
    {
        Desk desk = new() { Site = await Site.StartAsync(options => options.Deposit = default) };
        await (members is null ? Task.CompletedTask : desk.Site.ImportAsync(members));
        Directory.CreateDirectory(desk.Folder);
        await desk.StartServerAsync();
        (await desk.SignInAsync(desk.Invite(), desk.Key)).Should().Be(HttpStatusCode.NoContent);
        return desk;
    }

    public static DownloadRequest Download(string csv, params (string Payer, string Account)[] payers) =>
        new(Encoding.UTF8.GetBytes(csv), Columns, Changes: new(payers.ToDictionary(e => e.Payer, e => e.Account)!));

    public static string[] StatesOf(DownloadAnswer answer) =>
    [
        .. answer.Review!.Rows.Select(
            row => $"{string.Join('+', (row.Shares ?? []).Select(each => each.Account))} {row.Status}".Trim()),
    ];

    /// <summary>What Change sends for a row. Without shares, it is left out.</summary>
    public static Decision Change(DownloadRow row, params Share[] shares) =>
        new(row.Id) { Shares = shares, Ties = row.Ties, Seen = row.Seen };

    public string Invite() => Invitation = Access.Invite().Split("#treasurer-")[1];

    public async Task<HttpStatusCode> SignInAsync(string invitation, string key) =>
        (await SendAsync("POST /page/sign-in", new SignInRequest(key), invitation)).Status;

    public async Task RestartAsync(bool isBehindProxy = true)
    {
        _site = new Uri(isBehindProxy ? Origin : $"http://127.0.0.1:{_port}");
        await Server.DisposeAsync();
        await Site.StopBankAsync();
        await Site.StartBankAsync(options => options.Deposit = default);
        await StartServerAsync();
    }

    /// <param name="key">Empty for none.</param>
    public async Task<(HttpStatusCode Status, string Body)> SendAsync(
        string request, object? body = null, string? key = null, Action<HttpRequestMessage>? change = null)
    {
        string[] words = request.Split(' ');
        using HttpRequestMessage message = new(new HttpMethod(words[0]), $"http://127.0.0.1:{_port}{words[1]}");
        message.Content = body is null ? null : JsonContent.Create(body);
        message.Headers.Host = _site.Authority;
        message.Headers.Add("Origin", _site.GetLeftPart(UriPartial.Authority));
        message.Headers.Authorization = key == "" ? null : new("Bearer", key ?? Key);
        change?.Invoke(message);
        using HttpResponseMessage response = await _http.SendAsync(message);
        return (response.StatusCode, await response.Content.ReadAsStringAsync());
    }

    public async Task<T> PostAsync<T>(string route, object body)
    {
        (HttpStatusCode status, string json) = await SendAsync($"POST /page/{route}", body);
        status.Should().Be(HttpStatusCode.OK, json);
        return JsonSerializer.Deserialize<T>(json, JsonSerializerOptions.Web)!;
    }

    /// <returns>The words that the page shows.</returns>
    public async Task<string> RefuseAsync(string route, object body)
    {
        (HttpStatusCode status, string json) = await SendAsync($"POST /page/{route}", body);
        ((int)status).Should().BeInRange(400, 499, json);
        return JsonDocument.Parse(json).RootElement.GetProperty("detail").GetString()!;
    }

    public Task<DownloadAnswer> CheckAsync(DownloadRequest request) => PostAsync<DownloadAnswer>("download", request);

    /// <summary>Reviews a download, and confirms it if it has anything to book.</summary>
    public async Task<DownloadAnswer> BookAsync(DownloadRequest request) =>
        await CheckAsync(request with { Reviewed = (await CheckAsync(request)).Digest });

    public Task<DownloadAnswer> DecideAsync(DownloadRequest request, params Decision[] decisions) =>
        CheckAsync(request with
        {
            Changes = new(Decisions: decisions, Revision: DownloadMemory.Load(Folder).Read().Revision),
        });

    /// <summary>Presses a button of one row.</summary>
    public async Task<DownloadAnswer> AnswerAsync(DownloadRequest request, int row, string label) => await DecideAsync(
        request,
        (await CheckAsync(request)).Review!.Rows[row].Answers.Should()
            .ContainSingle(answer => answer.Label.StartsWith(label)).Which.Decisions);

    /// <summary>Enters one deposit, whatever the page warns of.</summary>
    public async Task<OrderAnswer> EnterAsync(string? kind, string account, string amount, string date)
    {
        DepositOrder order = new(Guid.NewGuid(), account, amount, date, "", Reviewed: null, kind);
        string[] doubts = (await PostAsync<OrderAnswer>("deposit", order)).Doubts;
        return await PostAsync<OrderAnswer>("deposit", order with { Reviewed = doubts });
    }

    /// <summary>Has a member give back all or a part of their latest deposit.</summary>
    public async Task GiveBackAsync(string name, string amount = "")
    {
        long block = await Site.Bank.Service.ReadAsync(
            bank => bank.Ledger.TryFind(
                bank.Ledger.KeyedDeposits.Last(each => each.To == bank.Ledger.FindNamed(name)!.Id).Id,
                out long index, out _) ? index : 0,
            default);
        await ActAsAsync(name, $"refund {block} {amount}");
    }

    /// <summary>Runs a script as an unclaimed account.</summary>
    public async Task<string> ActAsAsync(string name, string script, int exit = 0)
    {
        await Club.ManageAsync(Site.InvitationOf(name), Site.Data);
        Blockchain.Client.Hosting.ClientHost client = await Club.JoinAsync(name, Site.Data);
        string output = await client.ScriptAsync(script, exit);
        await Site.QuitAsync(client);
        return output;
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await Server.DisposeAsync();
        _logs.Dispose();
        await Site.DisposeAsync();
    }

    private async Task StartServerAsync() => Server = await TreasurerServer.StartAsync(
        new(new DataFolders(Site.Data), new(IPAddress.Loopback, _port), _site.IsLoopback ? null : _site),
        new LeaverStatement().ReadAsync, _logs, default);
}
