using System.Text.Json;
using Blockchain.Core.Bytes;
using Blockchain.Hosting.Http;
using Blockchain.Open.Core;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Node;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;
using Blockchain.Open.Node.Service;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Blockchain.Open.Node.Web;

/// <summary>What the best chain amounts to: transactions, balances, elections; and the way to hand in a
/// transaction.</summary>
internal sealed class LedgerEndpoints(NodeService service)
{
    private const int ListedElections = 100;
    private const int ListedVoters = 10_000;
    private readonly string _nodeId = Guid.NewGuid().ToString("n");

    /// <summary>Adds the routes.</summary>
    public void Map(WebApplication app)
    {
        app.MapGet(NodeRoutes.Info, InfoAsync).Describe("The network as this node knows it, with the rich list.");
        app.MapGet(NodeRoutes.Transactions, PendingAsync).Describe("The transactions in the mempool.");
        app.MapGet(NodeRoutes.Transaction, TransactionAsync).Describe("The status of a transaction.");
        app.MapGet(NodeRoutes.Utxo, UtxoAsync).Describe("The unspent outputs (UTXOs) of an address.");
        app.MapGet(NodeRoutes.Address, AddressAsync).Describe("Balance and history of an address.");
        app.MapGet(NodeRoutes.Election, ElectionAsync).Describe("An election and its tally.");
        app.MapGet(NodeRoutes.Ballot, BallotAsync).Describe("The ballot of a voter.");
        app.MapPost(NodeRoutes.Transactions, SubmitAsync)
            .WithSummary("Submits a transaction as JSON or bytes, and responds once it is on disk.")
            .ProducesProblem(400).ProducesProblem(413).ProducesProblem(415).ProducesProblem(503);
    }

    private async Task<Ok<NodeInfoDto>> InfoAsync(CancellationToken cancel) => TypedResults.Ok(
        await service.ReadAsync(
            node => new NodeInfoDto(
                service.Parameters.Name,
                node.Chain.Height,
                node.Chain.TransactionCount,
                node.Chain.AddressCount,
                service.Parameters.SpacingSeconds,
                NodeConvert.ToDecimal(node.Chain.RewardAt(node.Chain.NextHeight)),
                [
                    .. node.Chain.RichList.Take(NodeLimits.RichList).Select(static rich =>
                        new BalanceDto(rich.Address.ToString(), NodeConvert.ToDecimal(rich.Balance))),
                ],
                node.Chain.GenesisHash.ToString(),
                node.Chain.Tip.ToString(),
                node.Tip.Work.ToString(),
                node.Tree.NextBits(node.Tip).ToString(),
                node.Mempool.Count,
                service.Parameters.CoinbaseMaturity,
                NodeConvert.ToDecimal(node.Chain.Supply),
                node.Peers.Count,
                node.IsSyncing,
                service.Reward?.ToString())
            {
                Tcp = service.TcpPort,
                NodeId = _nodeId,
                Mismatched = service.HasMismatch && node.Peers.Count == 0,
                Elections = [.. node.Chain.Elections.Keys.TakeLast(ListedElections)],
            },
            cancel));

    private async Task<Ok<TransactionsDto>> PendingAsync(CancellationToken cancel)
    {
        (int count, Transaction[] listed) = await service.ReadAsync(
            static node => (
                node.Mempool.Count,
                node.Mempool.Entries.Take(NodeLimits.ListedPending)
                    .Select(static entry => entry.Transaction).ToArray()),
            cancel);
        return TypedResults.Ok(new TransactionsDto(count, [.. listed.Select(NodeConvert.ToDto)]));
    }

    private async Task<Results<Ok<SubmitAnswerDto>, ProblemHttpResult>> SubmitAsync(
        JsonElement body, CancellationToken cancel) => NodeProblems.Answer(
            await service.SubmitAsync(new TransactionBody(service.GenesisHash).Read(body), cancel));

    private async Task<Ok<TransactionStatusDto>> TransactionAsync(string txid, CancellationToken cancel)
    {
        TransactionId id = NodeProblems.ParseId(txid);
        Where? where = await service.ReadAsync(node => Find(node, id), cancel);
        return where is { } found
            ? TypedResults.Ok(Describe(id, found))
            : throw new NodeRequestException(Problems.NotFound(
                $"transaction {id} is not in the mempool or on the best chain."));
    }

    private async Task<Ok<UtxoDto>> UtxoAsync(
        string address, string? from, string? limit, CancellationToken cancel)
    {
        (int first, int count) = NodeProblems.Page(from, limit);
        Address owner = NodeProblems.ParseAddress(address);
        return TypedResults.Ok(
            await service.ReadAsync(node => new AddressOutputs(node, owner).Page(first, count), cancel));
    }

    private async Task<Ok<AddressDto>> AddressAsync(
        string address, string? from, string? limit, CancellationToken cancel)
    {
        (int first, int count) = NodeProblems.Page(from, limit);
        Address owner = NodeProblems.ParseAddress(address);
        return TypedResults.Ok(await service.ReadAsync(
            node =>
            {
                IReadOnlyList<HistoryEntry> history = node.Chain.HistoryOf(owner);
                AddressEntryDto[] entries = [.. history.Skip(first).Take(count).Select(ToDto)];
                return new AddressDto(
                    owner.ToString(),
                    NodeConvert.ToDecimal(node.Chain.BalanceOf(owner)),
                    NodeConvert.ToDecimal(new AddressOutputs(node, owner).Spendable()),
                    entries,
                    first + entries.Length < history.Count && entries.Length > 0 ? first + entries.Length : null)
                {
                    Tip = node.Chain.Tip.ToString(),
                };
            },
            cancel));
    }

    private async Task<Ok<ElectionDto>> ElectionAsync(string name, HttpContext context, CancellationToken cancel)
    {
        name = VotingNames.Of(RouteText.Decode(context, name, ^1));
        return TypedResults.Ok(await service.ReadAsync(node => Election(node, name), cancel)
            ?? throw new NodeRequestException(Problems.NotFound(
                "there is no election or ballot with this name.")));
    }

    private async Task<Ok<BallotDto>> BallotAsync(
        string name, string voter, HttpContext context, CancellationToken cancel)
    {
        name = VotingNames.Of(RouteText.Decode(context, name, ^3));
        voter = VotingNames.Of(RouteText.Decode(context, voter, ^1));
        (Where? where, TransactionId id) = await service.ReadAsync(
            node =>
            {
                if (node.Chain.Elections.GetValueOrDefault(name)?.Ballots is { } ballots
                    && ballots.TryGetValue(voter, out TransactionId counted))
                {
                    return (Find(node, counted), counted);
                }

                Transaction.Ballot? waiting = PendingBallots(node)
                    .FirstOrDefault(ballot => ballot.ElectionName == name && ballot.Voter == voter);
                return waiting is null ? default : (Find(node, waiting.Id), waiting.Id);
            },
            cancel);
        if (where is not { } found)
        {
            throw new NodeRequestException(Problems.NotFound("there is no ballot of this voter in this election."));
        }

        TransactionStatusDto status = Describe(id, found);
        return TypedResults.Ok(new BallotDto(
            name,
            voter,
            status.Transaction.Choice!,
            status.Transaction.Sender!,
            status.Txid,
            status.Status,
            status.Confirmations));
    }

    private static Where? Find(FullNode node, TransactionId id)
    {
        if (node.Chain.TryFind(id, out TransactionPlace place))
        {
            return new Where(null, node.Chain.Hashes[place.Height], place, node.Chain.Height);
        }

        return node.Mempool.Find(id) is { } waiting
            ? new Where(waiting.Transaction, default, default, node.Chain.Height)
            : null;
    }

    private static ElectionDto? Election(FullNode node, string name)
    {
        ElectionResult? result = ElectionResult.Of(name, node.Chain);
        string[] waiting =
            [.. PendingBallots(node).Where(ballot => ballot.ElectionName == name).Select(ballot => ballot.Voter)];
        int pending = waiting.Length;
        IEnumerable<string> counted = node.Chain.Elections.GetValueOrDefault(name)?.Ballots.Keys ?? [];
        string[]? voters = result is { RollSize: > 0 } ? null : [.. counted.Concat(waiting).Take(ListedVoters)];
        if (result is null)
        {
            return pending == 0
                ? null
                : new ElectionDto(name, [], 0, 0, pending, [], null, node.Chain.Height) { Voters = voters };
        }

        return new ElectionDto(
            name,
            [.. result.Definition?.Choices ?? []],
            result.RollSize,
            result.Ballots,
            pending,
            [.. result.Tallies.Select(static tally => new TallyDto(tally.Choice, tally.Votes))],
            result.Definition?.Id.ToString(),
            node.Chain.Height)
        {
            Voters = voters,
        };
    }

    private static IEnumerable<Transaction.Ballot> PendingBallots(FullNode node) =>
        node.Mempool.Entries.Select(static entry => entry.Transaction).OfType<Transaction.Ballot>();

    private static AddressEntryDto ToDto(HistoryEntry entry)
    {
        decimal delta = (decimal)entry.DeltaUnits / Coins.UnitsPerCoin;
        return new AddressEntryDto(
            entry.Transaction.ToString(), entry.Height, Math.Max(0, delta), Math.Max(0, -delta));
    }

    private TransactionStatusDto Describe(TransactionId id, Where where)
    {
        if (where.Waiting is { } waiting)
        {
            return new TransactionStatusDto(
                id.ToString(),
                TransactionStatusDto.Pending,
                0,
                null,
                null,
                null,
                NodeConvert.ToDto(waiting),
                Hex(waiting));
        }

        Block block = service.FindBlock(where.Block)
            ?? throw new InvariantException($"block {where.Block} is on the best chain");
        Transaction transaction = block.Transactions[where.Place.Index];
        return new TransactionStatusDto(
            id.ToString(),
            TransactionStatusDto.Confirmed,
            where.Tip - where.Place.Height + 1,
            where.Place.Height,
            where.Block.ToString(),
            where.Place.Index,
            NodeConvert.ToDto(transaction),
            Hex(transaction));
    }

    private static string Hex(Transaction transaction) => Convert.ToHexStringLower(transaction.Canonical.Span);

    /// <summary>Where a transaction is.</summary>
    private readonly record struct Where(Transaction? Waiting, BlockHash Block, TransactionPlace Place, int Tip);
}
