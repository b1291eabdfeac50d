using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Text;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Node;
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

    /// <summary>Finds the parameters to start with, and prepares the folder for them.</summary>
    /// <param name="isTold">Whether a person gave some.</param>
    /// <param name="others">The result of a <see cref="NetworkSurvey"/>.</param>
    /// <param name="tell">Is told when the folder gives up its guessed parameters.</param>
    /// <exception cref="CliException">They would start a new network that must halt.</exception>
    public static NetworkParameters Choose(NodeOptions options, bool isTold, SurveyedNode? others, Action<string> tell)
    {
        NetworkParameters own = options.Parameters;
        NetworkParameters? stored = Remembered(options.Folder) is { } found && found.Name == own.Name ? found : null;
        if (stored is not null && (!isTold || stored == WithFormerDifficulty(own)))
        {
            own = stored;
        }

        if (own != stored && own != others?.Parameters && MustHalt(own))
        {
            throw new CliException(
                ExitCode.Usage,
                $"with --window {own.RetargetWindow} and --spacing {own.SpacingSeconds}, the difficulty can rise until "
                    + "no block is ever found. Use a window of at least 2 blocks and "
                    + $"{own.MaxAdjustment} seconds, or --window 0.");
        }

        NetworkParameters chosen = !isTold && others?.Offers(own.Name) == true ? others.Parameters : own;
        return stored is null || stored == chosen || TryAbandon(options.Folder, stored, chosen, tell) ? chosen : own;
    }

    /// <summary>Why a node with these parameters cannot join the other one, and what to do.</summary>
    /// <param name="address">Where other nodes reach this one.</param>
    public static string DescribeMismatch(SurveyedNode other, NodeOptions options, string address)
    {
        NetworkParameters own = options.Parameters;
        if (other.Parameters.Name != own.Name)
        {
            string name = PlainText.Line(other.Parameters.Name);
            return $"{other.Address.Authority} is on the network '{name}', and this node is on '{own.Name}'. To join, "
                + $"start a node under another --name with --network {name}.";
        }

        string join = $"'blockchain node --name {UnusedName(options.Folder)} "
            + $"{JoinOptions(own.Name, other.Address.GetLeftPart(UriPartial.Authority))}'";
        string advice = other switch
        {
            { HasOnlyGuessed: true } => "That node has the defaults and no blocks. It adopts this node's parameters "
                + "when --peer or --tracker leads it here.",
            _ when MustHalt(other.Parameters) => "That --window can halt the chain. To join anyway, start a node "
                + "under another --name with that node's options.",
            _ when NetworkSurvey.IsGuess(other.Parameters) => "That node has the defaults and keeps its blocks. Either "
                + $"restart it under a new --name with '{JoinOptions(own.Name, address)}', or give up this node's "
                + $"parameters: {join}.",
            _ => $"To join, start a new node: {join}.",
        };
        return $"the network '{own.Name}' has different consensus parameters at {other.Address.Authority}, so this "
            + $"node does not join it: {DifferenceOf(other.Parameters, own)}. {Invocation.Here(advice)}";
    }

    /// <summary>The options with which a new node joins a peer and adopts its parameters.</summary>
    /// <param name="peer">The peer's address; null if it is unknown.</param>
    public static string JoinOptions(string network, string? peer)
    {
        string name = network == NetworkParameters.Local
            ? string.Empty
            : $"--network {ShellText.Quote(PlainText.Line(network), OperatingSystem.IsWindows())}";
        return peer is null ? name : $"{name} --peer {peer}".TrimStart();
    }

    /// <summary>Remembers the numbers for the next start.</summary>
    public static void Remember(NodeOptions options) =>
        FolderOwner.WriteText(Path.Combine(options.Folder, FileName), Genesis.TextOf(options.Parameters));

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

    /// <summary>The parameters that a folder was made for; null when it has none yet.</summary>
    public static NetworkParameters? Remembered(string folder) =>
        Path.Combine(folder, FileName) is var file && File.Exists(file)
            && Genesis.TryParse(File.ReadAllText(file), out NetworkParameters? network)
            ? network
            : StoppedNode.FindNetwork(folder);

    /// <summary>Whether the difficulty can rise without bound. A window of one block measures no time, and the lower
    /// bound on a shorter window's time rounds to zero.</summary>
    public static bool MustHalt(NetworkParameters network) =>
        network.Retargets && (network.RetargetWindow < 2 || network.WindowSeconds < network.MaxAdjustment);

    private static string UnusedName(string folder) => Path.GetFileName(Enumerable.Range(2, int.MaxValue - 2)
        .Select(number => $"{folder}-{number}").First(static path => !Directory.Exists(path)));

    // In 0.1.0, a network named 'local' started with the same difficulty as any other.
    private static NetworkParameters WithFormerDifficulty(NetworkParameters network) =>
        network.StartBits == NetworkParameters.Open(network.Name).StartBits
            ? network with { StartBits = NetworkParameters.Open(FormerDefault).StartBits }
            : network;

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

    /// <summary>Frees a folder that has guessed parameters and no blocks.</summary>
    private static bool TryAbandon(
        string folder, NetworkParameters stored, NetworkParameters chosen, Action<string> tell)
    {
        if (!NetworkSurvey.IsGuess(stored))
        {
            return false;
        }

        using NodeStore store = NodeStore.Open(folder, Genesis.Of(stored));
        if (store.ReadChain().Blocks.Count > 0)
        {
            return false;
        }

        // The file goes first: after a crash, the database alone identifies the network.
        FolderOwner.Delete(Path.Combine(folder, FileName));
        tell($"this node had default consensus parameters and no blocks, so it adopts those chosen for the network "
            + $"'{chosen.Name}': {DifferenceOf(chosen, stored)}.");
        foreach (TransactionId id in store.ForgetNetwork())
        {
            tell($"transaction {id} is dropped: it was signed for the default parameters. Submit it again.");
        }

        return true;
    }
}
