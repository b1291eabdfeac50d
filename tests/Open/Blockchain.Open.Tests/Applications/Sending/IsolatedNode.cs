using Blockchain.Open.Core;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Messages;
using Blockchain.Open.Core.Node;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Service;
using Blockchain.Open.Tests.Node;

namespace Blockchain.Open.Tests.Applications.Sending;

/// <summary>A real node without peers. A test mines its blocks, and carries them to other nodes.</summary>
internal sealed class IsolatedNode(HostedNode node) : IPeerLink, IAsyncDisposable
{
    private int _visits;

    public Uri Address => node.Host.Address;

    public HttpMessageInvoker Http { get; } = new(new SocketsHttpHandler { UseProxy = false });

    private NodeService Service => node.Host.Service;

    public Task<BlockHash[]> HashesAsync() => Service.ReadAsync(full => full.Chain.Hashes.ToArray(), default);

    public Task<Transaction[]> MempoolAsync() =>
        Service.ReadAsync(full => full.Mempool.Entries.Select(entry => entry.Transaction).ToArray(), default);

    public async Task<Transaction[]> ConfirmedAsync() =>
        [.. (await HashesAsync()).SelectMany(hash => Service.FindBlock(hash)!.Transactions.Skip(1))];

    /// <summary>Mines the mempool, or an empty block.</summary>
    /// <param name="payee">The number of the seed that gets the reward; null for the node's own.</param>
    public async Task MineAsync(bool isEmpty = false, int? payee = null)
    {
        BlockHash[] chain = await HashesAsync();
        Transaction[] taken = isEmpty ? [] : await MempoolAsync();
        long reward = HostedNode.Easy.RewardUnits + taken.OfType<Transaction.Payment>().Sum(each => each.Fee.Units);
        Block block = BlockMaker.Make(chain[^1], chain.Length, taken, payee ?? node.Number, reward);
        (await Service.SubmitAsync(block, default)).Should().Be(BlockRefusal.None);
    }

    /// <summary>Receives another node's chain, and reorganizes if that is longer.</summary>
    public async Task HearBlocksAsync(IsolatedNode other)
    {
        PeerId peer = new(++_visits);
        await Service.AttachAsync(peer, outgoing: false, string.Empty, this);
        await Service.ReceiveAsync(
            peer, new NodeMessage.Hello(FullNode.ProtocolVersion, Service.GenesisHash, 99, string.Empty, 0, default));
        BlockHash[] theirs = await other.HashesAsync();
        foreach (BlockHash hash in theirs.Except(await HashesAsync()))
        {
            await Service.ReceiveAsync(peer, new NodeMessage.BlockBody(other.Service.FindBlock(hash)!));
        }

        Service.Detach(peer);
        (await HashesAsync()).Length.Should().BeGreaterThanOrEqualTo(theirs.Length);
    }

    public async Task HearMempoolAsync(IsolatedNode other)
    {
        foreach (Transaction transaction in await other.MempoolAsync())
        {
            await Service.SubmitAsync(transaction, default);
        }
    }

    /// <summary>Mines until the other node has switched to this chain.</summary>
    public async Task OvertakeAsync(IsolatedNode other)
    {
        do
        {
            await MineAsync();
        }
        while ((await HashesAsync()).Length <= (await other.HashesAsync()).Length);
        await other.HearBlocksAsync(this);
    }

    public void Send(NodeMessage message)
    {
    }

    public void Close(string reason, TimeSpan ban)
    {
    }

    public void Ready(string address)
    {
    }

    public ValueTask DisposeAsync()
    {
        Http.Dispose();
        return node.DisposeAsync();
    }
}
