using Blockchain.Infrastructure;
using Blockchain.Open.Applications.Nodes;
using Blockchain.Open.Applications.Voting;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Node;
using Blockchain.Open.Node.Store;
using Blockchain.Open.Tests.Node;
using Blockchain.Tests;

namespace Blockchain.Open.Tests.Applications.Voting;

/// <summary>When <c>vote</c> may start a node of its own.</summary>
public sealed class NodeChoiceTests : IDisposable
{
    private static readonly NetworkParameters Default = NetworkParameters.Open(NetworkParameters.Local);
    private static readonly NetworkParameters Chosen = Default with { SpacingSeconds = 77 };
    private static readonly NetworkParameters Easy = HostedNode.Easy with { Name = NetworkParameters.Local };
    private readonly TemporaryFolder _nodes = new();
    private readonly NetworkPin _pin = new();

    private Action Start => new NodeChoice(_nodes.Path, _pin).EnsureDefaultNetwork;

    public void Dispose() => _nodes.Dispose();

    [Fact]
    public async Task A_named_node_of_the_default_network_is_not_replaced()
    {
        Ran("node", Default, hoursAgo: 2);
        Ran("ann", Default, hoursAgo: 1);

        Start.Should().Throw<CliException>().WithMessage("*'blockchain node --name ann'*");
        await PinAsync(Default);
        Start.Should().Throw<HttpRequestException>().WithMessage("*Start it again");

        Ran("node", Default, hoursAgo: 0);
        Start.Should().NotThrow("the default node ran last");
    }

    [Theory]
    [InlineData(2)]
    [InlineData(1)]
    public async Task The_default_node_replaces_one_whose_blocks_it_has(int height)
    {
        Mined("node", height: 2, hoursAgo: 2);
        Mined("second", height, hoursAgo: 1);

        Start.Should().NotThrow();
        await PinAsync(Easy);
        Start.Should().NotThrow();
    }

    [Fact]
    public void A_node_with_blocks_that_the_default_node_lacks_is_not_replaced()
    {
        Mined("node", height: 1, hoursAgo: 2);
        Mined("second", height: 2, hoursAgo: 1);

        Start.Should().Throw<CliException>().WithMessage("*may lack blocks*'blockchain node --name second'*");
    }

    [Fact]
    public async Task A_running_command_starts_only_a_node_with_its_genesis_block()
    {
        Start.Should().NotThrow("no node has run here");

        await PinAsync(Chosen);
        Start.Should().Throw<HttpRequestException>();
        Ran("node", Default, hoursAgo: 0);
        Start.Should().Throw<HttpRequestException>();
        Ran("node", Chosen, hoursAgo: 0);
        Start.Should().NotThrow();
    }

    [Fact]
    public async Task A_node_of_another_data_folder_is_not_replaced()
    {
        Ran("node", Default, hoursAgo: 1);
        await PinAsync(Default);
        NodeChoice choice = new(_nodes.Path, _pin);
        Uri address = new("http://127.0.0.1:1");

        await choice.UseAsync(address, default);
        choice.Invoking(each => each.EnsureDefaultNetwork()).Should().Throw<HttpRequestException>();

        using IDisposable announced = RunningNodes.Tell(_nodes.File("node"), address);
        await choice.UseAsync(address, default);
        choice.Invoking(each => each.EnsureDefaultNetwork()).Should().NotThrow();
    }

    private async Task PinAsync(NetworkParameters network)
    {
        using FakeNode node = new() { NetworkId = $"{Genesis.Of(network).Hash}" };
        await _pin.CheckAsync(node, default);
    }

    private void Mined(string name, int height, int hoursAgo)
    {
        Block tip = Genesis.Of(Easy);
        using (NodeStore store = NodeStore.Open(_nodes.File(name), tip))
        {
            for (int next = 1; next <= height; next++)
            {
                tip = BlockMaker.Make(tip.Hash, next, []);
                store.Commit([new StoreChange.PutBlock(tip, next, true)]);
            }

            store.Close();
        }

        Ran(name, Easy, hoursAgo);
    }

    private void Ran(string name, NetworkParameters network, int hoursAgo)
    {
        string folder = Directory.CreateDirectory(_nodes.File(name)).FullName;
        NetworkNumbers.Remember(new NodeOptions { Parameters = network, Folder = folder });
        DateTime written = TimeProvider.System.GetUtcNow().UtcDateTime.AddHours(-hoursAgo);
        Array.ForEach(Directory.GetFiles(folder), file => File.SetLastWriteTimeUtc(file, written));
    }
}
