using Blockchain.Client.Api;
using Blockchain.Client.Application;
using Blockchain.Client.Files;
using Blockchain.Client.Prompt;
using Blockchain.Client.Receipts;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.AccountPage;

/// <summary>The page's routes that read or act as the open account.</summary>
internal sealed class AccountRoutes(MemberClient client)
{
    private readonly BooksEndpoints _books = new();

    public delegate Task<ApiResponse> Handler(ApiRequest request, RunningClient host);

    /// <returns>Null if there is no such route.</returns>
    public Handler? Find(string method, string path) => (method, path.Split('/')[1..]) switch
    {
        ("GET", ["page", "parties"]) => (_, host) => PartiesAsync(host.Application),
        ("GET", ["page", "entries"]) => EntriesAsync,
        ("GET", ["page", "balances"]) => (request, host) => BooksEndpoints.BalancesAsync(request, host.Application),
        ("GET", ["page", "reconcile"]) => (request, host) => BooksEndpoints.ReconcileAsync(request, host.Application),
        ("GET", ["page", "report"]) => (request, host) => _books.ReportAsync(request, host.Application),
        ("GET", ["page", "report", "progress"]) => (request, _) => Task.FromResult(_books.Progress(request)),
        ("GET", ["page", "low-payers"]) => async (_, host) =>
            ApiResponse.Ok(await new OwedOperations(host.Application.Session).FindLowPayersAsync()),
        ("DELETE", ["page", "low-allowances"]) => (_, host) => DismissLowAllowancesAsync(host.Application),
        ("GET", ["page", "receipts", var id]) => (request, host) => ReceiptAsync(id, host, request.Aborted),
        ("GET", ["page", "earlier"]) => (_, host) => Task.FromResult(ApiResponse.Ok(EarlierOf(host).List())),
        ("GET", ["page", "earlier", var id]) => (request, host) => EarlierOf(host).AnswerAsync(id, request),
        ("POST", ["page", "lists"]) => (request, host) => ListEndpoint.RunAsync(request, host.Application),
        ("POST", ["page", "backup"]) => (_, host) => ExportAsync(host, "backup"),
        ("GET", ["page", "export"]) => (request, host) => ExportAsync(host, $"{request.Parameter("kind")}"),
        ("POST", ["page", "backed-up"]) => MarkBackedUpAsync,
        ("POST", ["page", "new-key"]) => ReplaceKeyAsync,
        ("GET", ["page", "algorithm"]) => async (request, host) =>
            ApiResponse.Ok(await host.AlgorithmView.ReadAsync(request.Aborted)),
        ("POST", ["page", "algorithm"]) => RunLineAsync,
        ("GET", ["page", "class"]) => async (request, host) =>
            ApiResponse.Ok(await host.ClassView.ReadAsync(request.Aborted)),
        ("POST", ["page", "class"]) => TapAsync,
        ("POST", ["page", "answer"]) => AnswerAsync,
        _ when OwnerRoutes.Find(method, path) is var (route, id) =>
            (request, host) => route.Handle(request, host.Application, id),
        _ => HeldRoutes.Find(method, path) ?? RequestRoutes.Find(method, path) ?? SplitRoutes.Find(method, path),
    };

    // A follower learns of blocks up to two seconds late, and a payee may just have joined or changed its name.
    private static async Task<ApiResponse> PartiesAsync(ClientApplication app)
    {
        await app.Session.SyncAsync();
        return ApiResponse.Ok(await app.Accounts.PartiesAsync());
    }

    private static async Task<ApiResponse> DismissLowAllowancesAsync(ClientApplication app)
    {
        await new OwedOperations(app.Session).DismissAsync(keepsClaims: true);
        return ApiResponse.Ok();
    }

    private static async Task<ApiResponse> EntriesAsync(ApiRequest request, RunningClient host)
    {
        long from = request.Parameter<long>("from") ?? 0, before = request.Parameter<long>("before") ?? long.MaxValue;
        if (from < 0 || before < 0)
        {
            return ApiResponse.BadRequest("'from' and 'before' are block indexes.");
        }

        EntryFilter filter = new(
            request.Parameter("account"), from, before, $"{request.Parameter("search")}", request.Parameter("kind"));
        return await host.Application.Entries.ReadAsync(filter, request.Aborted) is { } page
            ? ApiResponse.Ok(page)
            : ApiResponse.NotFound("there is no such account.");
    }

    private static async Task<ApiResponse> ReceiptAsync(string txid, RunningClient host, CancellationToken cancel)
    {
        if (!TransferId.TryParse(txid, out TransferId id))
        {
            return ApiResponse.BadRequest(TransferHandlers.BadId);
        }

        Receipt receipt = await Receipt.MakeAsync(new OwnChainSource(host), id, cancel);
        return ApiResponse.Ok((byte[])[.. receipt.ToBytes(), (byte)'\n'], "application/json");
    }

    private static async Task<ApiResponse> RunLineAsync(ApiRequest request, RunningClient host)
    {
        TypedLine line = await request.ReadAsync(AlgorithmJson.Default.TypedLine);
        await host.AlgorithmView.RunAsync(line, request.Aborted);
        return ApiResponse.Ok();
    }

    private static async Task<ApiResponse> AnswerAsync(ApiRequest request, RunningClient host)
    {
        host.ClassView.Answer(await request.ReadAsync(MemberJson.Default.ClassAnswer));
        return ApiResponse.Ok();
    }

    private static async Task<ApiResponse> TapAsync(ApiRequest request, RunningClient host)
    {
        await host.ClassView.PayAsync(await request.ReadAsync(MemberJson.Default.Tap), request.Aborted);
        return ApiResponse.Ok();
    }

    // A repeated request must not replace the new key, and an old backup must not count as one of the new key.
    private static void EnsureKey(string? publicKey, RunningClient host)
    {
        if (publicKey is not null && publicKey != $"{host.PublicKey}")
        {
            throw new CliException(ExitCode.Failed, "the key has been replaced since. Save a new backup.");
        }
    }

    private Task<ApiResponse> ExportAsync(RunningClient host, string kind) =>
        AccountExports.ReadAsync(client.Options.DataDirectory, host.FolderName, kind);

    private EarlierStatements EarlierOf(RunningClient host) => new(client.Options.DataDirectory, host.FolderName);

    private Task<ApiResponse> MarkBackedUpAsync(ApiRequest request, RunningClient host)
    {
        EnsureKey(request.Parameter("publicKey"), host);
        BackupMark.Write(ClientFolder.PathOf(client.Options.DataDirectory, host.FolderName));
        return Task.FromResult(ApiResponse.Ok());
    }

    private async Task<ApiResponse> ReplaceKeyAsync(ApiRequest request, RunningClient host)
    {
        if ((string?)request.Parameter("publicKey") is not { } publicKey)
        {
            return ApiResponse.BadRequest("'publicKey' is required.");
        }

        EnsureKey(publicKey, host);
        await client.ReplaceKeyAsync(host);
        return ApiResponse.Ok();
    }
}
