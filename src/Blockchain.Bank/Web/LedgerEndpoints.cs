using Blockchain.Bank.Service;
using Blockchain.Bank.Store;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Routing;

namespace Blockchain.Bank.Web;

/// <summary>What can be asked about the ledger. Everything answered is durable.</summary>
internal static class LedgerEndpoints
{
    private const int DefaultLimit = 100;

    /// <summary>Adds the routes.</summary>
    public static void MapLedger(this IEndpointRouteBuilder app)
    {
        app.MapGet(BankRoutes.Accounts, AccountsAsync).WithName("listAccounts")
            .WithSummary("Every account with its balance.").ProducesProblem(503);
        app.MapGet(BankRoutes.Account, AccountAsync).WithName("getAccount")
            .WithSummary("One account with its balance.")
            .ProducesProblem(404).ProducesProblem(503);
        app.MapGet(BankRoutes.History, HistoryAsync).WithName("getHistory").QueueForStore()
            .WithSummary("An account's entries, in ledger order.")
            .ProducesProblem(400).ProducesProblem(404).ProducesProblem(503);
        app.MapGet(BankRoutes.Ledger, Ledger).WithName("getLedger").QueueForStore()
            .WithSummary($"Blocks of the ledger: JSON, or canonical bytes when {BlockStream.ContentType} is accepted.")
            .ProducesBlocks();
        app.MapGet(BankRoutes.Members, MembersAsync).WithName("getMembers")
            .WithSummary("The current view.").ProducesProblem(503);
        app.MapGet(BankRoutes.Checkpoint, CheckpointAsync).WithName("getCheckpoint").QueueForStore()
            .WithSummary("The latest checkpoint that the bank has signed, or with 'index' one for that block.")
            .ProducesProblem(404).ProducesProblem(503);
        app.MapGet(BankRoutes.Transfer, TransferAsync).WithName("getTransfer").QueueForStore()
            .WithSummary("The block of a transfer.")
            .ProducesProblem(400).ProducesProblem(404);
    }

    private static Task<Results<Ok<AccountDto[]>, ProblemHttpResult>> AccountsAsync(
        BankService service, CancellationToken cancel) =>
        service.ReadAsync<Results<Ok<AccountDto[]>, ProblemHttpResult>>(
            static bank => BankStates.WhyOutdated(bank) is { } reason
                ? Problems.Unavailable(reason)
                : TypedResults.Ok(
                    Enumerable.Range(1, bank.DurableAccounts).Select(id => Describe(bank, id)!).ToArray()),
            cancel);

    private static Task<Results<Ok<AccountDto>, ProblemHttpResult>> AccountAsync(
        int id, BankService service, CancellationToken cancel) =>
        service.ReadAsync<Results<Ok<AccountDto>, ProblemHttpResult>>(
            bank => BankStates.WhyOutdated(bank) is { } reason ? Problems.Unavailable(reason)
                : Describe(bank, id) is { } account ? TypedResults.Ok(account)
                : BankProblems.NoSuchAccount(id),
            cancel);

    private static async Task<Results<Ok<HistoryDto>, ProblemHttpResult>> HistoryAsync(
        int id, BankService service, ILedgerStore store, CancellationToken cancel, [FromQuery] long from = 0,
        [FromQuery] int limit = DefaultLimit)
    {
        if (CheckPage(from, limit) is { } problem)
        {
            return problem;
        }

        if (await service.ReadAsync(BankStates.WhyOutdated, cancel) is { } reason)
        {
            return Problems.Unavailable(reason);
        }

        // One more than asked for tells where the next page starts.
        long[]? indexes = await service.FindHistoryAsync(id, from, limit + 1, cancel);
        if (indexes is null)
        {
            return BankProblems.NoSuchAccount(id);
        }

        HistoryEntryDto[] entries = [.. indexes.Take(limit).Select(index => DescribeEntry(Row(store, index)))];
        return TypedResults.Ok(new HistoryDto(id, entries, indexes.Length > limit ? indexes[limit] : null));
    }

    private static IResult Ledger(
        HttpRequest request, ILedgerStore store, [FromQuery] long from = 0, [FromQuery] int limit = DefaultLimit)
    {
        if (CheckPage(from, limit) is { } problem)
        {
            return problem;
        }

        bool wantsBytes = request.GetTypedHeaders().Accept.Any(
            static accept => accept.MediaType.Equals(BlockStream.ContentType, StringComparison.OrdinalIgnoreCase));
        IResult answer = wantsBytes
            ? new BinaryPage([.. store.Read(from, limit).Select(row => Block.Decode(row.Bytes.Span))])
            : TypedResults.Ok(Page(store, from, limit));
        return store.IsHeld() ? answer : throw BankBusyException.WaitingForStore();
    }

    private static LedgerPageDto Page(ILedgerStore store, long from, int limit)
    {
        long count = store.Count;
        long first = Math.Max(0, from - 1);
        IReadOnlyList<StoredRow> rows = store.Read(first, from == first ? limit : limit + 1);
        Hash previous = Hash.Empty;
        List<BlockDto> blocks = [];
        foreach (StoredRow row in rows)
        {
            if (row.Index >= from)
            {
                blocks.Add(BlockJson.From(Block.Decode(row.Bytes.Span), row.Index, previous, row.Hash, settled: true));
            }

            previous = row.Hash;
        }

        Hash head = count > 0 ? Row(store, count - 1).Hash : Hash.Empty;
        return new LedgerPageDto([.. blocks], count, head.ToString());
    }

    private static async Task<Results<Ok<ViewDto>, ProblemHttpResult>> MembersAsync(
        BankService service, CancellationToken cancel) =>
        await service.ReadAsync(static bank => (bank.StandingView, bank.Followers.ToArray()), cancel)
            is ({ } view, var followers)
            ? TypedResults.Ok(WireConvert.ToDto(view) with
            {
                Followers = [.. followers.OrderBy(one => one.Id).Select(one => new MemberDto(one.Id, one.Endpoint))],
            })
            : Problems.Unavailable("no view is durable yet. Try again in a moment.");

    private static async Task<Results<Ok<LedgerCheckpointDto>, ProblemHttpResult>> CheckpointAsync(
        BankService service, ILedgerStore store, CancellationToken cancel, [FromQuery] long? index = null)
    {
        if (index is { } wanted && (wanted < 0 || wanted >= store.Count))
        {
            return Problems.NotFound($"there is no block {wanted} yet.");
        }

        Checkpoint? checkpoint = index is { } at
            ? service.Sign(at, Row(store, at).Hash)
            : await service.ReadAsync(static bank => bank.Checkpoint, cancel);
        return checkpoint is not null
            ? TypedResults.Ok(WireConvert.ToDto(checkpoint, service.LedgerId, service.BankKey))
            : Problems.Unavailable("no checkpoint is signed yet. Try again in a moment.");
    }

    private static async Task<Results<Ok<BlockDto>, ProblemHttpResult>> TransferAsync(
        string txid, BankService service, ILedgerStore store, CancellationToken cancel)
    {
        if (!TransferId.TryParse(txid, out TransferId id))
        {
            return Problems.BadRequest("a transfer id has 32 hexadecimal digits.");
        }

        long? index = await service.ReadAsync<long?>(
            bank => bank.Ledger.TryFind(id, out long at, out _) && at < bank.DurableCount ? at : null, cancel);
        return index is { } found
            ? TypedResults.Ok(Page(store, found, 1).Blocks[0])
            : Problems.NotFound($"no durable block holds transfer {id}. It may not have been applied yet.");
    }

    private static StoredRow Row(ILedgerStore store, long index) => store.Read(index, 1) is [var row]
        ? row
        : throw new InvariantException($"block {index} is durable");

    private static AccountDto? Describe(BankProcess bank, int id) =>
        bank.DurableBalance(id) is { } balance && bank.Ledger.Find(id) is { } account
            ? WireConvert.ToDto(account) with { Balance = balance.ToString() }
            : null;

    private static HistoryEntryDto DescribeEntry(StoredRow row)
    {
        BlockDto block = BlockJson.From(Block.Decode(row.Bytes.Span), row.Index, Hash.Empty, row.Hash, settled: true);
        return new HistoryEntryDto(
            row.Index, block.Kind, block.Txid, block.From, block.To, block.Amount ?? Money.Zero.ToString(),
            block.Status, block.Reason, block.Memo, block.Timestamp);
    }

    private static ProblemHttpResult? CheckPage(long from, int limit)
    {
        if (from < 0)
        {
            return Problems.BadRequest("'from' must be a non-negative block index.");
        }

        return limit is < 1 or > Limits.FetchBlocks
            ? Problems.BadRequest($"'limit' must be between 1 and {Limits.FetchBlocks}.")
            : null;
    }
}
