using Blockchain.Infrastructure.Loop;
using Blockchain.Open.Applications.Watch;
using Blockchain.Open.Core;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Messages;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node;
using Blockchain.Open.Node.Http;
using Blockchain.Open.Node.Keys;
using Blockchain.Open.Tests.Node.Peers;
using Blockchain.Tests;

namespace Blockchain.Open.Tests.Node;

/// <summary>What a node reports about the transactions of a block that loses.</summary>
public sealed class LostBlockTests : IDisposable
{
    private const int Payer = 21;
    private static readonly BlockHash First = Genesis.Of(HostedNode.Easy).Hash;
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_reorganization_names_each_transaction_that_it_drops_and_why()
    {
        await using HostedNode node = await HostedNode.StartAsync(1, _folder.Path);
        using HostilePeer peer = await HostilePeer.ConnectAsync(node);
        Block funded = BlockMaker.Make(First, 1, [], Payer);
        Transaction payment = Spend(funded);
        Transaction ballot = Ballot("17", "red");
        await ExtendAsync(peer, await ExtendAsync(peer, funded, []), [payment, ballot, Sample.Message()]);
        using Broadcast<NodeEventDto>.Listener events = node.Host.Service.Events.Follow();

        Block rival = BlockMaker.Make(First, 1, [Ballot("17", "blue")]);
        for (int i = 0; i < 3; i++)
        {
            rival = await ExtendAsync(peer, rival, []);
        }

        (await HearAsync(events, 3, "dropped", "returned")).Should().BeEquivalentTo(
            $"{payment.Id} its coins came from a reward or transfer that is not on the best chain",
            $"{ballot.Id} another ballot of this voter came first",
            $"{Sample.Message().Id} back in the mempool after a reorganization");
    }

    [Slow]
    [Fact]
    public async Task A_slow_miner_names_the_transactions_of_its_losing_block()
    {
        HostedNode idle = await HostedNode.StartAsync(1, _folder.Path);
        Transaction[] mined = [Sample.Message(), Ballot("17", "red"), Ballot("18", "red")];
        foreach (Transaction transaction in mined)
        {
            await idle.Host.Service.SubmitAsync(transaction, default);
        }

        await using HostedNode node = await idle.RestartAsync(mines: TimeSpan.FromSeconds(3));
        using Broadcast<NodeEventDto>.Listener events = node.Host.Service.Events.Follow();
        await HostedNode.UntilAsync(
            () => Task.FromResult(node.Host.Service.Counters.Of(NodeCounters.BlocksMined) > 0), "it holds a block");

        await node.Host.Service.SubmitAsync(BlockMaker.Make(First, 1, [mined[0], Ballot("17", "blue")]), default);

        (await HearAsync(events, 3, "stale")).Should().BeEquivalentTo(
            $"{mined[0].Id} was in this node's stale block; confirmed in block 1 instead",
            $"{mined[1].Id} was in this node's stale block; dropped: another ballot of this voter came first",
            $"{mined[2].Id} was in this node's stale block; still in the mempool");
    }

    [Fact]
    public async Task Miners_that_share_a_wallet_do_distinct_work()
    {
        async Task<string> FirstRootAsync(string folder)
        {
            await using HostedNode miner =
                await HostedNode.StartAsync(1, Path.Combine(_folder.Path, folder), TimeSpan.FromMilliseconds(100));
            await miner.UntilHeightAsync(1);
            return (await miner.Api.GetBlockAsync(1, default)).Header.MerkleRoot;
        }

        (await FirstRootAsync("a")).Should().NotBe(await FirstRootAsync("b"));
    }

    // Sends the parent and a new block on it. Only a peer can supply a side branch.
    private static async Task<Block> ExtendAsync(HostilePeer peer, Block parent, Transaction[] transactions)
    {
        int height = ((Transaction.Coinbase)parent.Transactions[0]).Height + 1;
        Block block = BlockMaker.Make(parent.Hash, height, transactions);
        await peer.SayAsync(
            new NodeMessage.BlockBody(parent), new NodeMessage.BlockBody(block), new NodeMessage.Ping(1));
        await peer.HearAsync<NodeMessage.Pong>();
        return block;
    }

    private static async Task<List<string>> HearAsync(
        Broadcast<NodeEventDto>.Listener events, int count, params string[] kinds)
    {
        using CancellationTokenSource timeout = new(TimeSpan.FromSeconds(30));
        return await events.Reader.ReadAllAsync(timeout.Token).Where(each => kinds.Contains(each.Event)).Take(count)
            .Select(each => $"{each.Txid} {WatchText.What(each)}").ToListAsync();
    }

    private static Transaction.Payment Spend(Block funded)
    {
        byte[] seed = Sample.Seed(Payer);
        Transaction reward = funded.Transactions[0];
        TransactionInput input = new(new OutPoint(reward.Id, 0), Ed25519.Platform.DeriveKey(seed), default);
        Transaction.Payment payment = new([input], reward.Outputs, Coins.Zero);
        return payment.WithSignatures([Ed25519.Platform.Sign(seed, payment.SignedBytes(First))]);
    }

    private static Transaction.Ballot Ballot(string voter, string choice)
    {
        byte[] seed = Sample.Seed(30);
        Transaction.Ballot ballot = new("board", voter, choice, Ed25519.Platform.DeriveKey(seed), default);
        return ballot.WithSignature(Ed25519.Platform.Sign(seed, ballot.SignedBytes(First)));
    }
}
