using System.Runtime.CompilerServices;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Open.Core;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Wallet;

/// <summary>What a wallet asks of a node, in values of the core.</summary>
internal static class NodeAccess
{
    private const int PageSize = 2_000;
    private const string AlreadyPending = ProblemTypes.Prefix + "already-pending";
    private const string AlreadyOnChain = ProblemTypes.Prefix + "already-on-chain";
    private const string PoolFull = ProblemTypes.Prefix + "pool-full";
    private static readonly ConditionalWeakTable<INodeApi, Uri> Addresses = [];

    /// <summary>The current address of a node that <see cref="UseAsync"/> connected to; null for any other.</summary>
    public static string? AddressOf(INodeApi node) =>
        Addresses.TryGetValue(node, out Uri? address) ? address.GetLeftPart(UriPartial.Authority) : null;

    /// <summary>What an address can spend now.</summary>
    /// <exception cref="CliException">The node answers what cannot be.</exception>
    public static async Task<IReadOnlyList<Coin>> GetCoinsAsync(
        this INodeApi node, Address address, CancellationToken cancellation)
    {
        List<Coin> coins = [];
        int? from = 0;
        while (from is { } start)
        {
            UtxoDto page = await node.GetUtxoAsync(address.ToString(), start, PageSize, cancellation);
            coins.AddRange(page.Outputs.Where(output => output.IsSpendable).Select(ToCoin));
            from = page.Next > start ? page.Next : null;
        }

        // A block that arrives between two pages can shift an output onto the next one.
        return [.. coins.DistinctBy(coin => coin.Source)];
    }

    /// <summary>The IDs of the payments from an address that are in a block, oldest first.</summary>
    public static async Task<List<string>> GetOutgoingIdsAsync(
        this INodeApi node, Address owner, CancellationToken cancellationToken) =>
    [
        .. (await node.GetHistoryAsync(owner, cancellationToken))
            .Where(entry => entry.Received == 0).Select(entry => entry.Txid),
    ];

    /// <summary>What an address has received and sent in blocks, oldest first.</summary>
    public static async Task<List<AddressEntryDto>> GetHistoryAsync(
        this INodeApi node, Address owner, CancellationToken cancellationToken)
    {
        List<AddressEntryDto> entries = [];
        int? from = 0;
        while (from is { } start)
        {
            AddressDto page = await node.GetAddressAsync($"{owner}", start, NodeLimits.Page, cancellationToken);
            entries.AddRange(page.Entries);
            from = page.Next > start ? page.Next : null;
        }

        return entries;
    }

    /// <summary>Which network the node is of: what signatures are made for.</summary>
    /// <exception cref="CliException">The node answers what cannot be.</exception>
    public static async Task<BlockHash> GetNetworkAsync(this INodeApi node, CancellationToken cancellation) =>
        NetworkOf(await node.GetStatusAsync(cancellation));

    /// <summary>The node's status.</summary>
    /// <exception cref="CliException">The server is not a node.</exception>
    public static async Task<NodeInfoDto> GetStatusAsync(this INodeApi node, CancellationToken cancellation)
    {
        try
        {
            return await node.GetInfoAsync(cancellation);
        }
        catch (ApiException fault) when (fault.Status == 404)
        {
            throw new CliException(
                ExitCode.Failed,
                "the server at that address is not an open network node. Specify one with --node.", fault);
        }
    }

    /// <summary>Does something with the node at an address.</summary>
    /// <param name="next">Finds the node to go on with when that one has ended; null for none.</param>
    /// <returns>The exit code.</returns>
    /// <exception cref="CliException">No node answers there.</exception>
    public static async Task<int> UseAsync(
        Uri address, Func<INodeApi, Task<int>> run, Func<CancellationToken, Task<Uri>>? next = null)
    {
        using INodeApi node = Connect(address, next);
        try
        {
            return await run(node);
        }
        catch (HttpRequestException fault)
        {
            throw new CliException(
                ExitCode.Unreachable,
                $"no node answers at {address.GetLeftPart(UriPartial.Authority)}: {fault.Message.TrimEnd('.')}. Start "
                    + "one with 'blockchain node', or specify another with --node.",
                fault);
        }
        catch (ApiException fault) when (fault.Status == 404)
        {
            // Either the node lacks what was asked for, or it is no node: then it lacks this, too.
            await node.GetNetworkAsync(CancellationToken.None);
            throw;
        }
    }

    /// <summary>Which network the node is of.</summary>
    /// <exception cref="CliException">The node answers what cannot be.</exception>
    public static BlockHash NetworkOf(NodeInfoDto info) => BlockHash.TryParse(info.NetworkId, out BlockHash network)
        ? network
        : throw Nonsense($"the network {info.NetworkId}");

    /// <summary>Hands a transaction over.</summary>
    /// <returns>Its id.</returns>
    public static async Task<string> SubmitAsync(
        this INodeApi node, Transaction transaction, CancellationToken cancellation)
    {
        string hex = Convert.ToHexStringLower(transaction.Canonical.Span);
        return (await node.SubmitAsync(new SubmitBody(hex), cancellation)).Txid;
    }

    /// <summary>Whether the node itself has refused a transaction, and would do so again a little later.</summary>
    public static bool IsFinalRefusal(this Exception error) =>
        error is ApiException { Outcome: WriteOutcome.NotApplied, Status: not 429, Type: not PoolFull };

    /// <summary>Whether the node already has this very transaction.</summary>
    public static bool IsDuplicate(this ApiException fault) => fault.Type is AlreadyPending or AlreadyOnChain;

    /// <summary>Where a transaction stands; null when the node does not know it.</summary>
    public static Task<TransactionStatusDto?> FindTransactionAsync(
        this INodeApi node, string txid, CancellationToken cancellation) =>
        node.GetTransactionAsync(txid, cancellation).OrNullAsync();

    /// <summary>An election; null when the node has neither an opening nor a ballot of this name.</summary>
    public static Task<ElectionDto?> FindElectionAsync(
        this INodeApi node, string name, CancellationToken cancellation) =>
        node.GetElectionAsync(name, cancellation).OrNullAsync();

    /// <summary>The response to a request; null for status 404.</summary>
    public static async Task<T?> OrNullAsync<T>(this Task<T> request)
        where T : class
    {
        try
        {
            return await request;
        }
        catch (ApiException fault) when (fault.Status == 404)
        {
            return null;
        }
    }

    /// <summary>The result of a query that must not change a command's result; null if the node fails.</summary>
    public static async Task<T?> OrNullOnFailureAsync<T>(this Task<T> query, CancellationToken cancellation)
        where T : class?
    {
        try
        {
            return await query;
        }
        catch (Exception fault) when (fault is HttpRequestException or ApiException or CliException
            or OperationCanceledException)
        {
            cancellation.ThrowIfCancellationRequested();
            return null;
        }
    }

    /// <summary>The transaction of a proof.</summary>
    /// <exception cref="CliException">It is malformed.</exception>
    public static Transaction Decode(ProvenDto proven)
    {
        try
        {
            return Transaction.Decode(Convert.FromHexString(proven.Hex));
        }
        catch (Exception fault) when (fault is FormatException or FormatFaultException)
        {
            throw Nonsense($"the transaction {proven.Proof.Txid}");
        }
    }

    /// <summary>A JSON number as an amount.</summary>
    /// <exception cref="CliException">It is none.</exception>
    public static Coins ToCoins(decimal value)
    {
        decimal units = value * Coins.UnitsPerCoin;
        return units >= 0 && units <= long.MaxValue && decimal.IsInteger(units)
            ? new Coins((long)units)
            : throw Nonsense($"the amount {value}");
    }

    private static INodeApi Connect(Uri address, Func<CancellationToken, Task<Uri>>? next)
    {
        INodeApi? node = null;
        node = NodeRest.Connect(address, next is null ? null : async cancellation =>
        {
            Uri moved = await next(cancellation);
            Addresses.AddOrUpdate(node!, moved);
            return moved;
        });
        Addresses.Add(node, address);
        return node;
    }

    private static Coin ToCoin(UnspentDto output) => TransactionId.TryParse(output.Txid, out TransactionId id)
        ? new Coin(new OutPoint(id, output.Output), ToCoins(output.Value))
        : throw Nonsense($"the transaction {output.Txid}");

    private static CliException Nonsense(string what) =>
        new(ExitCode.Integrity, $"the node returned {what}, which is invalid. Use another node.");
}
