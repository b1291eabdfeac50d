using System.CommandLine;
using System.Globalization;
using System.Net;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Open.Applications.Nodes;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node;

namespace Blockchain.Open.Applications.Verbs;

/// <summary>The settings of <c>blockchain node</c>.</summary>
internal sealed class NodeSettings
{
    private readonly Setting<string> _network = new(
        "--network", "Name of the network; every name is a network of its own. Without this option, a node resumes "
            + "the network in its folder.", "NAME", NetworkParameters.Local,
        Texts.Text);

    private readonly Setting<string> _name = new(
        "--name", "Name of this node's folder in the data folder, for running several nodes.", "NAME",
        NetworkNumbers.UsualNode, Texts.Name);

    private readonly Setting<string> _data = CommonSettings.Data();

    private readonly Setting<IPEndPoint> _listen = new(
        "--listen",
        "Address and port for HTTP and peers; port 0 picks a free port. If the default port is busy, another is used.",
        "ADDRESS", RunningNodes.Usual.Authority, Texts.Endpoint);

    private readonly Setting<string[]> _allowHost = CommonSettings.AllowHost();

    private readonly Setting<string> _advertise = new(
        "--advertise", "Host name to advertise to peers, if different from --listen.", "HOST", null, Texts.Host);

    private readonly Setting<int?> _tcp = new(
        "--tcp", "Port for clients that send signed messages over TCP; 0 picks a free port.", "PORT", null,
        static text => Texts.Port(text));

    private readonly Option<string[]> _trackers = new("--tracker")
    {
        Description =
            "Tracker to join. Repeatable. Without --tracker, --peer or --alone, the node joins or starts the local "
                + "tracker.",
        HelpName = "URL",
    };

    private readonly Option<string[]> _peers = new("--peer")
    {
        Description = "Address of a peer to connect to. Repeatable.",
        HelpName = "URL",
    };

    private readonly Option<bool> _alone = new("--alone", "--no-discovery")
    {
        Description =
            "Do not join or start the local tracker. The node still accepts connections, and dials peers that it "
                + "remembers or learns of.",
    };

    private readonly Option<bool> _mine = new("--mine") { Description = "Mine blocks." };

    private readonly Setting<int> _threads = new(
        "--threads", "Number of mining threads.", "N", "1", Texts.Number(1, NodeLimits.MinerThreads));

    private readonly Setting<Address?> _reward = new(
        "--reward",
        $"Address that receives block rewards. Defaults to the wallet '{RewardWallet.DefaultName}', which is created "
            + "if needed.", "ADDRESS", null, ParseAddress);

    private readonly Setting<TimeSpan> _slow = new(
        "--slow", "Delay before announcing each mined block, plus up to 25% at random, to demonstrate forks.",
        "DURATION", "0s", Texts.Duration);

    private readonly Setting<int?> _spacing = Number(
        "--spacing",
        "Target block time in seconds. If this and the next three consensus parameters are omitted, the node adopts "
            + "its network's.", "SECONDS", 1, 86_400);

    private readonly Setting<int?> _window = Number(
        "--window", "Blocks between difficulty adjustments; 0 disables them.", "BLOCKS", 0, 1_000_000);

    private readonly Setting<CompactTarget?> _startBits = new(
        "--start-bits",
        "Initial target in compact form (8 hexadecimal digits); 207fffff is the easiest.", "BITS", null, ParseBits);

    private readonly Setting<int?> _maturity = Number(
        "--maturity", "Coinbase maturity: blocks before a reward can be spent.", "BLOCKS", 1, 1_000_000);

    private readonly Option<bool> _allowRemote = CommonSettings.AllowRemote();

    /// <summary>Commands on standard input.</summary>
    public Option<bool> Commands { get; } = new("--commands")
    {
        Description =
            "Read commands from standard input: 'cut' disconnects all peers, 'join' reconnects, and 'quit' or end of "
                + "input stops the node.",
    };

    /// <summary>Say nothing after the start.</summary>
    public Option<bool> Quiet { get; } = OpenSettings.Quiet();

    /// <summary>Output for programs.</summary>
    public Option<bool> Json { get; } = CommonSettings.Json();

    /// <summary>Stop when standard input ends.</summary>
    public Option<bool> WithParent { get; } = CommonSettings.WithParent();

    /// <summary>What is added to the command.</summary>
    public IReadOnlyList<Symbol> Symbols =>
    [
        _network.Option, _name.Option, _data.Option, _listen.Option, _advertise.Option, _allowHost.Option, _tcp.Option,
        _trackers, _peers, _alone, _mine, _threads.Option, _reward.Option, _slow.Option, _spacing.Option,
        _window.Option, _startBits.Option, _maturity.Option, _allowRemote, Commands, Quiet, Json, WithParent,
    ];

    /// <summary>What the node decides for itself.</summary>
    public NodeChoices ReadChoices(SettingsReader reader) => new(
        Port: !reader.IsGiven(_listen),
        Tracker: !reader.Read(_alone) && reader.ReadAll(_trackers).Count == 0 && reader.ReadAll(_peers).Count == 0,
        Numbers: !reader.IsGiven(_spacing) && !reader.IsGiven(_window) && !reader.IsGiven(_startBits)
            && !reader.IsGiven(_maturity));

    /// <summary>The data folder.</summary>
    public DataFolders ReadFolders(SettingsReader reader) => DataFolders.Find(reader.Read(_data));

    /// <summary>How the node is to run.</summary>
    public NodeOptions Read(SettingsReader reader) => new()
    {
        Parameters = ReadParameters(reader),
        Folder = ReadNamedFolder(reader)
            ?? NetworkNumbers.FolderFor(ReadFolders(reader).Nodes, ReadNetwork(reader)),
        Listen = reader.Read(_listen)?.ToString() ?? string.Empty,
        Advertise = reader.Read(_advertise),
        AllowedHosts = reader.Read(_allowHost) ?? [],
        TcpPort = reader.Read(_tcp),
        Trackers = ReadUrls(reader, _trackers),
        Peers = ReadUrls(reader, _peers),
        Mines = reader.Read(_mine),
        Threads = reader.Read(_threads),
        Reward = reader.Read(_reward),
        Slow = reader.Read(_slow),
        AllowRemote = reader.Read(_allowRemote),
    };

    private string? ReadNamedFolder(SettingsReader reader) => reader.IsGiven(_name) && reader.Read(_name) is { } name
        ? Path.Combine(ReadFolders(reader).Nodes, name)
        : null;

    private string ReadNetwork(SettingsReader reader)
    {
        string? known = reader.IsGiven(_network) ? null
            : ReadNamedFolder(reader) is { } folder ? NetworkNumbers.NameIn(folder)
            : NetworkNumbers.NameToResume(ReadFolders(reader).Nodes);
        return known ?? reader.Read(_network) ?? string.Empty;
    }

    private NetworkParameters ReadParameters(SettingsReader reader)
    {
        NetworkParameters standard = NetworkParameters.Open(ReadNetwork(reader));
        int window = reader.Read(_window) ?? standard.RetargetWindow;
        CompactTarget start = reader.Read(_startBits) ?? standard.StartBits;

        // A network that begins easier than the standard one may also become so.
        bool isEasier = Target.FromCompact(start, out Target target) == CompactFault.None
            && target.CompareTo(standard.Limit) > 0;
        return standard with
        {
            SpacingSeconds = reader.Read(_spacing) ?? standard.SpacingSeconds,
            RetargetWindow = window == 0 ? standard.RetargetWindow : window,
            Retargets = window != 0,
            StartBits = start,
            LimitBits = isEasier ? start : standard.LimitBits,
            CoinbaseMaturity = reader.Read(_maturity) ?? standard.CoinbaseMaturity,
        };
    }

    private static List<Uri> ReadUrls(SettingsReader reader, Option<string[]> option)
    {
        List<Uri> urls = [];
        foreach (string text in reader.ReadAll(option))
        {
            try
            {
                urls.Add(Texts.Url(text));
            }
            catch (FormatException)
            {
                reader.Fault($"{option.Name} '{text}': expected http://HOST:PORT, such as http://127.0.0.1:8100");
            }
        }

        return urls;
    }

    private static Setting<int?> Number(string name, string description, string value, int from, int to) =>
        new(name, description, value, null, text => Texts.Number(from, to)(text));

    private static Address? ParseAddress(string text)
    {
        AddressFault fault = Address.Parse(text, out Address address);
        return fault == AddressFault.None ? address : throw new FormatException(Address.Describe(fault));
    }

    private static CompactTarget? ParseBits(string text) => text.Length == 8
        && uint.TryParse(text, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out uint bits)
            ? new CompactTarget(bits)
            : throw new FormatException("a compact target has 8 hexadecimal digits, such as 1e00ffff");
}
