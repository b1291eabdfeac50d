using Blockchain.Bank.Store;
using Blockchain.Bank.Web;
using Blockchain.Client.Hosting;
using Blockchain.Client.Links;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Messages;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Infrastructure.Links;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests.Client;
using Blockchain.Tests.Listener;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Bank.Listener;

/// <summary>A bank with a web listener and a small site, and callers that use one transport.</summary>
internal sealed class WebBank : IAsyncDisposable
{
    public const string Module = "_framework/core.0123abcdef.wasm";

    private static readonly string[] Files =
    [
        "index.html", "member/app.js", "manifest.webmanifest", "_framework/dotnet.js", "_framework/icudt.dat",
        ".hidden", Module, Module + ".br", Module + ".gz",
    ];

    private readonly HttpClient _http = new();

    public WebBank()
    {
        Options = new WebListenerOptions($"127.0.0.1:{Ports.Free()}") { Files = Site.PathOf("site") };
        foreach (string name in Files)
        {
            string path = Path.Combine(Options.Files, name);
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            File.WriteAllText(path, name);
        }
    }

    public Site Site { get; } = new();

    public KeyPair Keys { get; } = KeyPair.Create();

    public WebListenerOptions Options { get; set; }

    public bool Tls { get; set; }

    public ITransport Transport
    {
        get => field ??= new WebTransport(Listener, BankPin, () => Task.CompletedTask);
        set;
    }

    public Uri Listener => new($"http://{Options.Listen}");

    public Hash BankPin => Pin.Of(Invited)!.Value;

    /// <summary>The address that a tab stores.</summary>
    public Uri Invited => new Invitation(Site.Folder).Find()!;

    public Uri Uninvited => Pin.Attach(Invited, BankPin, []);

    /// <summary>Account 1, with <see cref="Keys"/>, and the bank.</summary>
    public LinkParties Parties => new(Site.Bank.Service.LedgerId, 1, Keys, Limits.Bank, Site.Bank.Service.BankKey);

    /// <returns>The problem type, without its prefix.</returns>
    public static async Task<string> RefusalOfAsync(Task call) =>
        (await Assert.ThrowsAsync<ApiException>(() => call)).Type[ProblemTypes.Prefix.Length..];

    public Task StartAsync() => Site.StartBankAsync(bank => (bank.Web, bank.Tls) = (Options, Tls));

    public Task<T> RunAsync<T>(Func<Task<T>> work) => ScopedTransport.RunAsync(Transport, work);

    public Task<T> CallAsync<T>(Uri address, KeyPair? keys, Func<IBankApi, Task<T>> call) => RunAsync(async () =>
    {
        using IBankApi api = Rest.Bank(address, keys);
        return await call(api);
    });

    public Task<AccountDto[]> ReadAsync(Uri address, KeyPair? keys = null) =>
        CallAsync(address, keys, api => api.GetAccountsAsync(default));

    public JoinBody JoinBodyOf(string name, KeyPair keys, string endpoint = "") =>
        JoinBody.Signed(Parties.Ledger, new JoinRequest(name, keys.PublicKey, 1, 1, endpoint, null), keys.Sign);

    /// <summary>Joins as ann, with <see cref="Keys"/>.</summary>
    public Task<JoinAnswerDto> JoinAsync(Uri? address = null) =>
        CallAsync(address ?? Invited, Keys, api => api.JoinAsync(JoinBodyOf("ann", Keys), default));

    public Task<DialedLink> DialAsync(LinkParties? parties = null, Uri? address = null) =>
        Transport.DialAsync(Dialing.LinkAddress(address ?? Uninvited), parties ?? Parties, default);

    /// <summary>Starts a whole client. It announces an https endpoint, which only the main listener accepts.</summary>
    public Task<ClientHost> ClientAsync(string name) => RunAsync(() => ClientHost.StartAsync(
        new() { Bank = Invited, Name = name, DataDirectory = Site.Data, Tls = true }, null, default));

    public async Task<ClientHost> MemberAsync(string name)
    {
        ClientHost client = await ClientAsync(name);
        await SmallNetwork.UntilAsync(client, process => process.IsReady);
        return client;
    }

    /// <param name="line">The method and the path.</param>
    /// <param name="headers">Each as "Name: value".</param>
    public async Task<HttpResponseMessage> SendAsync(string line, params string[] headers)
    {
        using HttpRequestMessage request = new(new(line.Split(' ')[0]), new Uri(Listener, line.Split(' ')[1]));
        foreach (string[] header in headers.Select(each => each.Split(": ", 2)))
        {
            request.Headers.Add(header[0], header[1]);
        }

        return await _http.SendAsync(request);
    }

    public async Task<int> StatusAsync(string line, params string[] headers)
    {
        using HttpResponseMessage answer = await SendAsync(line, headers);
        return (int)answer.StatusCode;
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await Site.DisposeAsync();
        Keys.Dispose();
    }
}
