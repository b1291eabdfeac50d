using Blockchain.Infrastructure.Http;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Node;
using Blockchain.Open.Node.Addresses;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Nodes;

/// <summary>A running node and its consensus parameters.</summary>
internal sealed record SurveyedNode(Uri Address, NetworkParameters Parameters, bool HasBlocks)
{
    /// <summary>Whether nobody chose its parameters, and it can still change them.</summary>
    public bool HasOnlyGuessed => !HasBlocks && NetworkSurvey.IsGuess(Parameters);

    /// <summary>Whether a node of this network that was given no parameters should adopt these.</summary>
    public bool Offers(string network) =>
        Parameters.Name == network && !HasOnlyGuessed && !NetworkNumbers.MustHalt(Parameters);
}

/// <summary>Asks a node's peers and trackers which network they are on.</summary>
internal static class NetworkSurvey
{
    private const int MaxAsked = 16;
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);

    /// <summary>Whether these are the defaults, which a node guesses when it has no other source.</summary>
    public static bool IsGuess(NetworkParameters parameters) => parameters == NetworkParameters.Open(parameters.Name);

    /// <summary>A node of the network to join, or else one that explains why this node stays alone. Null if
    /// neither answers.</summary>
    public static async Task<SurveyedNode?> FindAsync(NodeOptions options, CancellationToken cancellation)
    {
        NetworkParameters own = options.Parameters;
        SurveyedNode[] peers = await AskAllAsync(options.Peers, cancellation);
        if (MostCommon(peers, own) is { } peer)
        {
            return peer;
        }

        SurveyedNode[] members = await AskMembersAsync(options, cancellation);

        // A member that has only guessed finds this node through the tracker. A peer may have no way to.
        return MostCommon(members, own) ?? peers.Concat(members.Where(member => !member.HasOnlyGuessed))
            .FirstOrDefault(other => other.Parameters != own);
    }

    /// <summary>A node of this network's name with chosen parameters, even if the majority has the defaults.</summary>
    public static async Task<SurveyedNode?> FindChosenAsync(NodeOptions options, CancellationToken cancellation) =>
        (await AskAllAsync(options.Peers, cancellation)).Concat(await AskMembersAsync(options, cancellation))
            .FirstOrDefault(other => other.Parameters.Name == options.Parameters.Name && !IsGuess(other.Parameters));

    private static async Task<SurveyedNode[]> AskMembersAsync(NodeOptions options, CancellationToken cancellation)
    {
        NodesDto?[] lists = await Task.WhenAll(options.Trackers.Select(async address =>
        {
            using ITrackerApi tracker = NodeRest.Tracker(address);
            return await TryAsync(timeout => tracker.GetNamesakesAsync(options.Parameters.Name, timeout), cancellation);
        }));
        Uri[] addresses = [.. lists.SelectMany(list => list?.Nodes ?? []).Select(AddressOf).OfType<Uri>().Distinct()];
        Random.Shared.Shuffle(addresses);
        return await AskAllAsync(addresses, cancellation);
    }

    private static Uri? AddressOf(string? text) =>
        NodeAddress.TryParse(text, out string? address) ? new Uri(address) : null;

    // The majority decides, so that one node with stray options does not attract every newcomer.
    private static SurveyedNode? MostCommon(SurveyedNode[] nodes, NetworkParameters own) => nodes
        .Where(node => node.Offers(own.Name) || (node.Parameters == own && !node.HasOnlyGuessed))
        .GroupBy(node => node.Parameters)
        .OrderByDescending(network => network.Count())
        .ThenBy(network => IsGuess(network.Key))
        .FirstOrDefault()?.First();

    private static async Task<SurveyedNode[]> AskAllAsync(IEnumerable<Uri> nodes, CancellationToken cancellation) =>
    [
        .. (await Task.WhenAll(nodes.Take(MaxAsked).Select(
            node => TryAsync(timeout => AskAsync(node, timeout), cancellation)))).OfType<SurveyedNode>(),
    ];

    private static async Task<SurveyedNode?> AskAsync(Uri address, CancellationToken cancellation)
    {
        using INodeApi node = NodeRest.Connect(address);
        NodeBlockDto genesis = await node.GetBlockAsync(0, cancellation);
        return genesis.Transactions is [{ Text: { } text }, ..] && Genesis.TryParse(text, out NetworkParameters? found)
            ? new SurveyedNode(address, found, HasBlocks: genesis.Confirmations > 1)
            : null;
    }

    /// <returns>Null if there is no answer in time.</returns>
    private static async Task<T?> TryAsync<T>(Func<CancellationToken, Task<T>> ask, CancellationToken cancellation)
        where T : class?
    {
        using CancellationTokenSource timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(Timeout);
        try
        {
            return await ask(timeout.Token);
        }
        catch (Exception fault) when (fault is HttpRequestException or ApiException or OperationCanceledException)
        {
            cancellation.ThrowIfCancellationRequested();
            return null;
        }
    }
}
