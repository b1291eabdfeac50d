using Blockchain.Host.Files;
using Blockchain.Host.Http;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Node;
using Blockchain.Open.Node.Http;
using Blockchain.Open.Node.Store;

namespace Blockchain.Open.Applications.Nodes;

/// <summary>The numbers of a network travel with its name: a node that was told none takes those that its folder
/// remembers, else those of the nodes there are. Nodes with other numbers would be on another network, each
/// alone.</summary>
internal static class NetworkNumbers
{
    /// <summary>The name of a node that was given none.</summary>
    public const string UsualNode = "node";

    private const string FormerDefault = "main";
    private const string FileName = "network";
    private const int Asked = 4;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);

    /// <summary>Finds the numbers.</summary>
    /// <param name="isTold">Whether a person gave some.</param>
    /// <param name="tell">Is told of a network of this name with other numbers.</param>
    public static async Task<NetworkParameters> FindAsync(
        NodeOptions options, bool isTold, Action<string> tell, CancellationToken cancellation)
    {
        NetworkParameters own = options.Parameters;
        if (Remembered(options.Folder) is { } remembered && remembered.Name == own.Name
            && (!isTold || remembered == WithFormerDifficulty(own)))
        {
            (own, isTold) = (remembered, true);
        }

        (Uri? node, NetworkParameters? others) = await AskAsync(options, cancellation);
        if (others is null || others == own)
        {
            return own;
        }

        if (!isTold)
        {
            return others;
        }

        tell(
            $"the network '{own.Name}' has different consensus parameters at {node!.Authority}, so this node does not "
                + $"join it: {DifferenceOf(others, own)}. To join, start a node under another --name without these "
                + "options.");
        return own;
    }

    /// <summary>Remembers the numbers for the next start.</summary>
    public static void Remember(NodeOptions options) =>
        File.WriteAllText(Path.Combine(options.Folder, FileName), Genesis.TextOf(options.Parameters));

    /// <summary>Name of the network that a folder was made for; null when it has none yet.</summary>
    public static string? NameIn(string folder) => Remembered(folder)?.Name;

    /// <summary>The network that a node resumes when neither a name nor a network is given; null for the default
    /// one.</summary>
    public static string? NameToResume(string nodes)
    {
        string usual = Path.Combine(nodes, UsualNode);
        string? name = StoppedNode.IsOne(Path.Combine(nodes, NetworkParameters.Local)) ? null : NameIn(usual);

        // Beside a running node of an explicitly named network, a plain node starts the default network.
        return name is null or FormerDefault || !FolderLock.IsHeld(usual) ? name : null;
    }

    /// <summary>The folder of a node that was given no name: the usual one, or one that is called like the network when
    /// the usual one has the blocks of another.</summary>
    /// <param name="nodes">The folder that holds one folder per node.</param>
    public static string FolderFor(string nodes, string network)
    {
        string usual = Path.Combine(nodes, UsualNode);
        bool isTaken = Remembered(usual) is { } remembered && remembered.Name != network;
        bool isFolder = network.All(static sign => char.IsAsciiLetterOrDigit(sign) || sign == '-');
        return isTaken && isFolder ? Path.Combine(nodes, network) : usual;
    }

    // In 0.1.0, a network named 'local' started with the same difficulty as any other.
    private static NetworkParameters WithFormerDifficulty(NetworkParameters network) =>
        network.StartBits == NetworkParameters.Open(network.Name).StartBits
            ? network with { StartBits = NetworkParameters.Open(FormerDefault).StartBits }
            : network;

    private static NetworkParameters? Remembered(string folder) =>
        Path.Combine(folder, FileName) is var file && File.Exists(file)
            && Genesis.TryParse(File.ReadAllText(file), out NetworkParameters? network)
            ? network
            : StoppedNode.FindNetwork(folder);

    /// <summary>The numbers that differ, by the names of their options.</summary>
    private static string DifferenceOf(NetworkParameters there, NetworkParameters here)
    {
        (string Option, Func<NetworkParameters, object> Of)[] numbers =
        [
            ("--spacing", static network => network.SpacingSeconds),
            ("--window", static network => network.Retargets ? network.RetargetWindow : 0),
            ("--start-bits", static network => network.StartBits),
            ("--maturity", static network => network.CoinbaseMaturity),
        ];
        string[] different =
        [
            .. numbers.Where(number => !number.Of(there).Equals(number.Of(here)))
                .Select(number => $"{number.Option} is {number.Of(there)} there and {number.Of(here)} here"),
        ];

        // No option sets the others; they can differ only between versions of the program.
        return different.Length > 0
            ? string.Join(", ", different)
            : $"'{Genesis.TextOf(there)}' there and '{Genesis.TextOf(here)}' here";
    }

    /// <summary>The numbers that the first node of this name says.</summary>
    private static async Task<(Uri? Node, NetworkParameters? Numbers)> AskAsync(
        NodeOptions options, CancellationToken cancellation)
    {
        using CancellationTokenSource patience = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        patience.CancelAfter(Patience);
        List<Uri> nodes = [.. options.Peers];
        foreach (Uri address in options.Trackers)
        {
            using ITrackerApi tracker = NodeRest.Tracker(address);
            NodesDto? list = await TryAsync(
                () => tracker.GetNamesakesAsync(options.Parameters.Name, patience.Token), cancellation);
            nodes.AddRange((list?.Nodes ?? []).Select(static node => new Uri(node)));
        }

        foreach (Uri address in nodes.Take(Asked))
        {
            using INodeApi node = NodeRest.Connect(address);
            TransactionsDto? first = await TryAsync(
                () => node.GetBlockTransactionsAsync(0, patience.Token), cancellation);
            if (first?.Transactions is [{ Text: { } text }, ..]
                && Genesis.TryParse(text, out NetworkParameters? numbers) && numbers.Name == options.Parameters.Name)
            {
                return (address, numbers);
            }
        }

        return default;
    }

    /// <returns>Null when nobody answers in time: then the node goes on with what it knows.</returns>
    private static async Task<T?> TryAsync<T>(Func<Task<T>> ask, CancellationToken cancellation)
        where T : class
    {
        try
        {
            return await ask();
        }
        catch (Exception fault) when (fault is HttpRequestException or ApiException or OperationCanceledException)
        {
            cancellation.ThrowIfCancellationRequested();
            return null;
        }
    }
}
