using System.Globalization;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Blockchain.Open.Node.Http;
using Blockchain.WebUi.Feed;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Blockchain.WebUi.Nodes;

/// <summary>A block, and what became of it.</summary>
/// <param name="Block">The block, with its first transactions.</param>
/// <param name="Confirmations">Blocks from this one to the tip; 0 when it is not on the chain.</param>
/// <param name="LostTo">Hash of the block that has its place on the chain; null when there is none.</param>
public sealed record BlockPageDto(NodeBlockDto Block, int Confirmations, string? LostTo);

/// <summary>A transaction, and where it stands.</summary>
/// <param name="Status">confirmed, pending, or lost: only blocks that have lost had it.</param>
/// <param name="Confirmations">Blocks from its own to the tip.</param>
/// <param name="Height">Height of its block; null while it waits for one.</param>
public sealed record TransactionPageDto(
    TransactionDto Transaction, string Status, int Confirmations, int? Height, string? BlockHash);

/// <summary>What the page Proof of work is drawn from.</summary>
/// <param name="archive">Has the blocks that lost.</param>
internal sealed class NodeEndpoints(NodeCollector collector, BlockArchive archive, TimeProvider time)
{
    private const int Entries = 100;
    private const int NotFound = 404;

    private readonly LineStream _stream = new(collector.Log, time);

    /// <summary>Adds them.</summary>
    public void Map(IEndpointRouteBuilder app)
    {
        RouteGroupBuilder nodes = app.MapGroup("/api/nodes");
        nodes.MapGet("/feed", _stream.Follow);
        nodes.MapGet("/info", (CancellationToken cancel) => AskAsync((api, _) => api.GetInfoAsync(cancel)));
        nodes.MapGet("/election", (string name, CancellationToken cancel) =>
            AskAsync((api, _) => api.GetElectionAsync(name, cancel)));
        nodes.MapGet("/blocks/{block}", BlockAsync);
        nodes.MapGet("/transactions/{txid}", (string txid, CancellationToken cancel) =>
            AskAsync((api, node) => FindTransactionAsync(api, node, txid, cancel)));
        nodes.MapGet("/addresses/{address}", (string address, string? from, CancellationToken cancel) =>
            int.TryParse(from ?? "0", CultureInfo.InvariantCulture, out int first)
                ? AskAsync((api, _) => api.GetAddressAsync(address, first, Entries, cancel))
                : throw new FormatException(PageQuery.FromRule));
    }

    /// <param name="block">Its hash, or its height on the chain.</param>
    private Task<IResult> BlockAsync(string block, CancellationToken cancel) => AskAsync(async (api, node) =>
    {
        block = await ShortIds.ExpandAsync(node, archive, block, cancel);
        NodeBlockDto found = int.TryParse(block, NumberStyles.None, CultureInfo.InvariantCulture, out int height)
            ? await api.GetBlockAsync(height, cancel)
            : await FindAsync(() => api.FindBlockAsync(block, cancel))
                ?? (archive.Find(block) ?? throw Absent("no node here has this block.")) with { Confirmations = 0 };
        NodeBlockDto? there = found.Confirmations > 0
            ? null
            : await FindAsync(() => api.GetBlockAsync(found.Header.Height, cancel));
        return new BlockPageDto(found, found.Confirmations, there?.Header.Hash);
    });

    private async Task<TransactionPageDto> FindTransactionAsync(
        INodeApi api, Uri node, string txid, CancellationToken cancel)
    {
        txid = await ShortIds.ExpandAsync(node, archive, txid, cancel);
        if (await FindAsync(() => api.GetTransactionAsync(txid, cancel)) is { } found)
        {
            return new TransactionPageDto(
                found.Transaction, found.Status, found.Confirmations, found.Height, found.BlockHash);
        }

        NodeBlockDto lost = archive.FindWith(txid)
            ?? throw Absent("this transaction is neither in the mempool nor in a block.");
        return new TransactionPageDto(
            lost.Transactions!.First(transaction => transaction.Txid == txid), "lost", 0, lost.Header.Height,
            lost.Header.Hash);
    }

    /// <summary>Asks the first node that can be reached.</summary>
    private async Task<IResult> AskAsync<T>(Func<INodeApi, Uri, Task<T>> ask)
    {
        foreach (Uri node in collector.Nodes)
        {
            using INodeApi api = NodeRest.Connect(node);
            try
            {
                return TypedResults.Ok(await ask(api, node));
            }
            catch (HttpRequestException)
            {
                // The next one may be there.
            }
        }

        return Problems.Unavailable("no node can be reached.");
    }

    private static async Task<T?> FindAsync<T>(Func<Task<T>> ask)
        where T : class
    {
        try
        {
            return await ask();
        }
        catch (ApiException fault) when (fault.Status == NotFound)
        {
            return null;
        }
    }

    private static ApiException Absent(string detail) =>
        new(NotFound, ProblemTypes.NotFound, "Not found", detail);
}
