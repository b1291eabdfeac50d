using System.CommandLine;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Open.Applications.Nodes;
using Blockchain.Open.Applications.Verbs;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Node;
using Blockchain.Open.Node.Http;
using Blockchain.Open.Tests.Node;
using Blockchain.Tests;
using Microsoft.Extensions.Configuration;

namespace Blockchain.Open.Tests.Applications.Nodes;

/// <summary>Nodes that are told nothing find each other, and commands find them.</summary>
[Slow]
public sealed class LocalNodeTests : IDisposable
{
    private static readonly NodeChoices All = new(Port: true, Tracker: true, Numbers: true);

    private static readonly NodeChoices Told = new(Port: true, Tracker: false, Numbers: false);
    private static readonly NodeChoices Untold = Told with { Numbers = true };

    // Other runs on this machine may use the same tracker: the name keeps their nodes away.
    private readonly NetworkParameters _network = NetworkParameters.Test with { Name = Guid.NewGuid().ToString("n") };
    private readonly TemporaryFolder _data = new();

    public void Dispose() => _data.Dispose();

    [Fact]
    public async Task Two_nodes_that_are_told_nothing_take_two_ports_and_connect()
    {
        await using LocalNode first = await StartAsync("first");
        await using LocalNode second = await StartAsync("second");

        first.Host.Address.Should().NotBe(second.Host.Address);
        foreach (LocalNode node in (LocalNode[])[first, second])
        {
            using INodeApi api = NodeRest.Connect(node.Host.Address);
            await HostedNode.UntilAsync(async () => (await api.GetInfoAsync(default)).Peers == 1, "both have a peer");
        }
    }

    [Fact]
    public async Task A_running_node_is_found_and_one_that_has_ended_or_was_killed_is_not()
    {
        RunningNodes nodes = new(_data.Path);
        Uri killed = new("http://127.0.0.1:1");
        RunningNodes.Tell(Directory.CreateDirectory(Path.Combine(_data.Path, "a")).FullName, killed);
        Uri address;
        await using (LocalNode node = await StartAsync("b"))
        {
            address = node.Host.Address;
            (await nodes.FindAsync(default)).Should().Be(address);
        }

        (await nodes.FindAsync(default)).Should().NotBe(address).And.NotBe(killed);
    }

    // Before, such a node stayed alone at height 0 and said nothing.
    [Fact]
    public async Task A_node_that_was_told_no_numbers_takes_those_of_its_network_and_keeps_them()
    {
        NetworkParameters usual = NetworkParameters.Open(_network.Name);
        NetworkParameters slow = usual with { SpacingSeconds = 77, Retargets = false, CoinbaseMaturity = 3 };
        using SharedWriter errors = new();
        await using (LocalNode first = await StartAsync("first", slow, Told))
        await using (LocalNode second = await StartAsync("second", usual, Untold, peer: first.Host.Address))
        await using (LocalNode stubborn = await StartAsync("third", usual, Told, errors, first.Host.Address))
        {
            second.Host.Service.Parameters.Should().Be(slow);
            stubborn.Host.Service.Parameters.Should().Be(usual);
            errors.ToString().Should().Contain("has different consensus parameters at " + first.Host.Address.Authority)
                .And.Contain(
                    ": --spacing is 77 there and 10 here, --window is 0 there and 20 here, --maturity is 3 there and "
                        + "10 here. To join");
        }

        string own = Directory.CreateDirectory(Path.Combine(_data.Path, "node")).FullName;
        NetworkNumbers.FolderFor(_data.Path, "class").Should().Be(own);
        NetworkNumbers.Remember(new NodeOptions { Parameters = slow, Folder = own, Listen = string.Empty });
        NetworkNumbers.FolderFor(_data.Path, slow.Name).Should().Be(own);
        NetworkNumbers.FolderFor(_data.Path, "class").Should().Be(Path.Combine(_data.Path, "class"));
        await using LocalNode again = await StartAsync("second", usual, Untold);
        again.Host.Service.Parameters.Should().Be(slow, "nobody else is there to ask");
    }

    [Fact]
    public void A_node_that_is_named_stays_on_the_network_of_its_folder()
    {
        string own = Directory.CreateDirectory(Path.Combine(_data.Path, "nodes", "second")).FullName;
        NetworkNumbers.Remember(new NodeOptions { Parameters = _network, Folder = own, Listen = string.Empty });
        NodeSettings settings = new();
        Command node = new("node");
        settings.Symbols.OfType<Option>().ToList().ForEach(node.Options.Add);

        NodeOptions options = settings.Read(new SettingsReader(
            node.Parse(["--name", "second", "--data", _data.Path]),
            new ConfigurationBuilder().Build().GetSection("node")));

        options.Folder.Should().Be(own);
        options.Parameters.Name.Should().Be(_network.Name);
    }

    [Fact]
    public async Task A_command_whose_node_ends_goes_on_with_one_of_its_own()
    {
        LocalNode first = await StartAsync("first");
        Uri? running = first.Host.Address;
        await using NodeAtHand hand = new(_ => Task.FromResult<Uri?>(running), _ => StartAsync("own"));
        using INodeApi api = NodeRest.Connect(await hand.FindAsync(default), hand.FindAsync);
        string before = (await api.GetInfoAsync(default)).Name;
        await first.DisposeAsync();
        running = null;

        NodeInfoDto[] after = await Task.WhenAll(api.GetInfoAsync(default), api.GetInfoAsync(default));

        after.Should().OnlyContain(info => info.Name == before, "one node took the place, not one for each request");
    }

    [Fact]
    public async Task The_console_reports_a_reorganization_from_before_its_start()
    {
        await using HostedNode ahead = await HostedNode.StartAsync(1, _data.Path);
        BlockHash genesis = ahead.Host.Service.GenesisHash;
        Block first = BlockMaker.Make(genesis, 1, []);
        await ahead.Host.Service.SubmitAsync(first, default);
        await ahead.Host.Service.SubmitAsync(BlockMaker.Make(first.Hash, 2, []), default);
        await using (HostedNode apart = await HostedNode.StartAsync(2, _data.Path))
        {
            await apart.Host.Service.SubmitAsync(BlockMaker.Make(genesis, 1, [Sample.Message()]), default);
        }

        NodeOptions options = new()
        {
            Parameters = HostedNode.Easy,
            Folder = _data.File("node2"),
            Peers = [ahead.Host.Address],
        };
        await using LocalNode node = await LocalNode.StartAsync(
            options, Told, static _ => { }, static _ => { }, default, holdsEvents: true);
        await HostedNode.UntilAsync(() => Task.FromResult(node.Host.Service.Size.Height == 2), "it reorganizes");
        using SharedWriter console = new();
        string Shown() => console.ToString();

        using CancellationTokenSource stop = new();
        Task talking = NodeVerb.TalkAsync(node, 1, options, console, stop.Token);
        await HostedNode.UntilAsync(
            () => Task.FromResult(Shown().Contains(" added", StringComparison.Ordinal)), "the console begins");
        Shown().Should().Contain("1 block disconnected and 2 connected");
        await HostedNode.UntilAsync(
            () => Task.FromResult(Shown().Contains("back in the mempool", StringComparison.Ordinal)
                && Shown().Contains("2 blocks added", StringComparison.Ordinal)),
            "the console names the transaction and counts the blocks");
        Shown().Should().NotContain("1 block added", "the stored block is not new");
        await stop.CancelAsync();
        await talking;
    }

    private Task<LocalNode> StartAsync(string name) => StartAsync(name, _network, All);

    private Task<LocalNode> StartAsync(
        string name, NetworkParameters network, NodeChoices choices, TextWriter? errors = null, Uri? peer = null) =>
        LocalNode.StartAsync(
            new NodeOptions
            {
                Parameters = network,
                Folder = Path.Combine(_data.Path, name),
                Listen = RunningNodes.Usual.Authority,
                Peers = peer is null ? [] : [peer],
            },
            choices,
            static _ => { },
            (errors ?? TextWriter.Null).WriteLine,
            CancellationToken.None);
}
