using System.Runtime.InteropServices.JavaScript;
using System.Text;
using System.Text.Json;
using Blockchain.Client.AccountPage;
using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Client.Service;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Audit;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Infrastructure.Links;

namespace Blockchain.Browser;

/// <summary>What <c>tab/worker.js</c> calls.</summary>
internal static partial class Tab
{
    private static readonly JsonSerializerOptions Json =
        new(JsonSerializerDefaults.Web) { TypeInfoResolver = PageApi.Json };

    private static MemberClient? _client;
    private static PageApi? _api;

    private static string Data => _client!.Options.DataDirectory;

    /// <param name="args">The data folder, the web listener, the bank's own address, and the pin of its key.</param>
    public static void Main(string[] args)
    {
        if (args is not [var data, var listener, var bank, var hex] || !Hash.TryParse(hex, out Hash pin))
        {
            throw new FormatException("client.json does not name a bank.");
        }

        IndexedDbStore store = new();
        Sha256.Substitute = ScriptSha256.HashData;
        PlatformEcdsa.Substitute = static () => new ManagedEcdsa { Verifying = CountSignature };
        VerifiedSignatures.Platform = WebCrypto.IsAvailable() ? WebCrypto.VerifyAsync : null;
        VerifiedLedger.Progress = static (verified, total) => TellProgress(verified, total);

        // The bank must never hear of a key that a reload would lose.
        Transport.Current = new WebTransport(new Uri(listener), pin, store.CommitAsync);
        TabPlatform platform = new(new Uri(bank).To(pin, []), store, TellCurrent);
        _client = new MemberClient(new ClientOptions { DataDirectory = data }, platform, CancellationToken.None);
        _api = new PageApi(_client);
    }

    /// <param name="response">Receives <c>status</c>, <c>type</c> and <c>body</c>.</param>
    [JSExport]
    public static async Task HandleAsync(
        string method, string path, string[] query, string[] headers, byte[] body, JSObject response)
    {
        ApiResponse result = await _api!.AnswerAsync(method, path, new TabRequest(query, headers, body));
        response.SetProperty("status", result.Status);
        response.SetProperty("type", result.ContentType ?? "application/json");
        response.SetProperty("body", result.Body switch
        {
            null => null,
            byte[] bytes => bytes,
            string text => Encoding.UTF8.GetBytes(text),
            var value => JsonSerializer.SerializeToUtf8Bytes(value, Json.GetTypeInfo(value.GetType())),
        });
    }

    [JSExport]
    public static Task StopAsync() => _client!.DisposeAsync().AsTask();

    /// <summary>The accounts that have reached the bank.</summary>
    [JSExport]
    public static string[] ListAccounts() => Array.FindAll(
        LocalAccounts.In(Data), name => LocalAccounts.Read(ClientFolder.PathOf(Data, name)) is { Ledger: not null });

    [JSImport("countSignature", "progress")]
    private static partial void CountSignature();

    [JSImport("tellProgress", "progress")]
    private static partial void TellProgress(double verified, double total);

    [JSImport("tellCurrent", "progress")]
    private static partial void TellCurrent();
}
