using Blockchain.Cli.Ledgers;
using Blockchain.Client.Application;
using Blockchain.Commands.Settings;
using Blockchain.Core.Ledger;
using Blockchain.Host.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Blockchain.Cli.Member;

/// <summary>What the page needs of a running client beyond the client API: names, a history that starts with the
/// newest entry, receipts and CSV lists.</summary>
internal static class PageEndpoints
{
    public static void MapPage(this IEndpointRouteBuilder routes)
    {
        routes.MapGet("/page/parties", PartiesAsync);
        routes.MapGet("/page/entries", EntriesAsync);
        routes.MapGet("/page/receipts/{txid}", ReceiptAsync);
        routes.MapPost("/page/lists", ListEndpoint.RunAsync);
    }

    // A follower learns of blocks up to two seconds late, and a payee may just have joined or changed its name.
    private static async Task<Party[]> PartiesAsync(ClientApplication app)
    {
        await app.Session.SyncAsync();
        return await app.Accounts.PartiesAsync();
    }

    private static async Task<IResult> EntriesAsync(
        ClientApplication app, string? account, long? from, long? before, string? search, string? kind,
        CancellationToken cancel)
    {
        EntryFilter filter = new(account, from ?? 0, before ?? long.MaxValue, search ?? string.Empty, kind);
        return from < 0 || before < 0 ? Problems.BadRequest("'from' and 'before' are block indexes.")
            : await app.Entries.ReadAsync(filter, cancel) is { } page ? TypedResults.Ok(page)
            : Problems.NotFound("there is no such account.");
    }

    // From the bank, which signs for exactly this block. A later checkpoint would disclose the blocks in between.
    private static async Task<IResult> ReceiptAsync(
        string txid, RequestAccount account, MemberClient client, CancellationToken cancel)
    {
        if (!TransferId.TryParse(txid, out TransferId id))
        {
            return Problems.BadRequest("a transfer id has 32 hexadecimal digits.");
        }

        using UrlSource bank = new("the bank", account.Host.Bank, new DataFolders(client.Options.DataDirectory));
        Receipt receipt = await Receipt.MakeAsync(await bank.ResolveAsync(cancel), id, cancel);
        return TypedResults.Bytes((byte[])[.. receipt.ToBytes(), (byte)'\n'], "application/json");
    }
}
