using System.Globalization;
using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Threading.Channels;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Blockchain.Open.Node.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Blockchain.WebTests.Support;

/// <summary>Answers like a node of the open network that follows the chain that a test gives it.</summary>
internal sealed class FakeNode : IAsyncDisposable
{
    private readonly Channel<NodeEventDto> _events = Channel.CreateUnbounded<NodeEventDto>();
    private readonly Uri[] _peers;
    private readonly string _miner;
    private volatile NodeBlockDto[] _chain;
    private volatile NodeBlockDto[] _beside = [];
    private FakeServer _server = null!;

    private FakeNode(string miner, NodeBlockDto[] chain, Uri[] peers)
    {
        _miner = miner;
        _chain = chain;
        _peers = peers;
    }

    public Uri Address => _server.Address;

    /// <summary>Transactions in its mempool.</summary>
    public TransactionDto[] Pending { get; set; } = [];

    /// <summary>Blocks that only the list of whole blocks returns.</summary>
    public NodeBlockDto[] OldBlocks { get; set; } = [];

    public ElectionDto? Election { get; set; }

    /// <summary>Whether anyone has subscribed to its events.</summary>
    public bool IsWatched { get; private set; }

    public static async Task<FakeNode> StartAsync(string miner, NodeBlockDto[] chain, params Uri[] peers)
    {
        FakeNode node = new(miner, chain, peers);
        node._server = await FakeServer.StartAsync(NodeJson.Default, node.Map);
        return node;
    }

    /// <summary>A block with a reward for its miner and nothing else.</summary>
    /// <param name="name">Hexadecimal digits with which its hash begins.</param>
    public static NodeBlockDto Block(string name, int height, NodeBlockDto? previous, string miner)
    {
        string hash = name.PadRight(64, '0');
        long time = DateTimeOffset.UtcNow.ToUnixTimeSeconds() - 60 + height;
        HeaderDto header = new(
            height, hash, 1, previous?.Header.Hash ?? new string('0', 64), hash, time, "207fffff", 7, string.Empty);
        TransactionDto reward = new(name.PadRight(64, '1'), "coinbase", 100)
        {
            Outputs = [new OutputDto(miner, 50)],
            Value = 50,
        };
        return new NodeBlockDto(header, 1, 200, 50, 1, [reward]);
    }

    /// <summary>Leaves the blocks that another chain does not have, and takes that one.</summary>
    public void Take(NodeBlockDto[] chain)
    {
        NodeBlockDto[] before = _chain;
        int common = before.Zip(chain).TakeWhile(pair => pair.First.Header.Hash == pair.Second.Header.Hash).Count();
        _chain = chain;
        _events.Writer.TryWrite(new NodeEventDto("reorganization")
        {
            Hash = chain[^1].Header.Hash,
            Height = chain.Length - 1,
            PreviousHash = before[^1].Header.Hash,
            Disconnected = before.Length - common,
            Connected = chain.Length - common,
            CommonHeight = common - 1,
        });
        foreach (NodeBlockDto block in chain.Skip(common))
        {
            _events.Writer.TryWrite(
                new NodeEventDto("block") { Hash = block.Header.Hash, Height = block.Header.Height });
        }
    }

    /// <summary>Hears of blocks beside its chain, and tells of the last one.</summary>
    public void See(params NodeBlockDto[] blocks)
    {
        _beside = [.. _beside, .. blocks];
        _events.Writer.TryWrite(
            new NodeEventDto("fork") { Hash = blocks[^1].Header.Hash, Height = blocks[^1].Header.Height });
    }

    public ValueTask DisposeAsync()
    {
        _events.Writer.TryComplete();
        return _server.DisposeAsync();
    }

    private void Map(WebApplication app)
    {
        app.MapGet(NodeRoutes.Info, () => TypedResults.Ok(new NodeInfoDto(
            "test", _chain.Length - 1, 1, 1, 10, 50, [new BalanceDto(_miner, 1.00000001m)], string.Empty,
            _chain[^1].Header.Hash, string.Empty, "207fffff", 0, 10, 50, _peers.Length, false, _miner)
        {
            NodeId = _miner,
            Elections = Election is null ? [] : [Election.Name],
        }));
        app.MapGet(NodeRoutes.Election, () => TypedResults.Ok(Election));
        app.MapGet(NodeRoutes.Blocks, (bool transactions, int from) =>
            TypedResults.Ok(new NodeBlocksDto(transactions ? OldBlocks[from..] : [], null)));
        app.MapGet(NodeRoutes.Transactions, () => TypedResults.Ok(new TransactionsDto(Pending.Length, Pending)));
        app.MapGet(NodeRoutes.Peers, () => TypedResults.Ok(new NodePeersDto(
            [.. _peers.Select((peer, i) => new NodePeerDto(i, peer.GetLeftPart(UriPartial.Authority), true, 0))])));
        app.MapGet(NodeRoutes.Headers, (int from) => TypedResults.Ok(
            new HeadersDto([.. _chain.Skip(from).Select(block => block.Header)], null)));
        app.MapGet(NodeRoutes.Forks, () => TypedResults.Ok(
            new HeadersDto([.. _beside.Select(block => block.Header)], null)));
        app.MapGet(NodeRoutes.Block, (string height) =>
            _chain.FirstOrDefault(block => IsMeant(block, height)) is { } found
                ? (IResult)TypedResults.Ok(found with { Confirmations = _chain.Length - found.Header.Height })
                : _beside.FirstOrDefault(block => block.Header.Hash == height) is { } lost
                    ? TypedResults.Ok(lost with { Confirmations = 0 })
                    : Problems.NotFound("there is no such block."));
        app.MapGet(NodeRoutes.Transaction, (string txid) => Pending.FirstOrDefault(each => each.Txid == txid) is { } one
            ? (IResult)TypedResults.Ok(new TransactionStatusDto(txid, "pending", 0, null, null, null, one, "00"))
            : Problems.NotFound("there is no such transaction."));
        app.MapGet(NodeRoutes.Address, (string address) => TypedResults.Ok(
            new AddressDto(address, 50, 0, [new AddressEntryDto(new string('1', 64), 1, 50, 0)], null)));
        app.MapGet(SharedRoutes.Events, (CancellationToken cancel) =>
            TypedResults.ServerSentEvents(FollowAsync(cancel)));
    }

    private static bool IsMeant(NodeBlockDto block, string name) =>
        block.Header.Hash == name || block.Header.Height.ToString(CultureInfo.InvariantCulture) == name;

    private async IAsyncEnumerable<SseItem<string>> FollowAsync([EnumeratorCancellation] CancellationToken cancel)
    {
        IsWatched = true;
        yield return Item(new NodeEventDto("listening") { Hash = _chain[^1].Header.Hash, Height = _chain.Length - 1 });
        await foreach (NodeEventDto happened in _events.Reader.ReadAllAsync(cancel))
        {
            yield return Item(happened);
        }
    }

    private static SseItem<string> Item(NodeEventDto happened) =>
        new(JsonSerializer.Serialize(happened, NodeJson.Default.NodeEventDto), happened.Event);
}
