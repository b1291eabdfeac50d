using BenchmarkDotNet.Attributes;
using Blockchain.Open.Core;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Node;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node;
using Blockchain.Open.Node.Store;
using Blockchain.Open.Node.Web;

namespace Blockchain.Benchmarks.Micro;

/// <summary>A node on a short branch of high difficulty adopts a peer's long branch with slightly more work. Both
/// nodes are real, with SQLite and a loopback connection. The time runs from connection to reorganization.</summary>
[WarmupCount(1)]
[IterationCount(15)]
[GcForce(false)]
public class ReorganizationBenchmarks
{
    private static readonly NetworkParameters Network =
        NetworkParameters.Test with { Retargets = true, SpacingSeconds = 1, HalvingInterval = 210_000 };

    private DirectoryInfo _scratch = null!;
    private StoreChange[] _heavy = [];
    private NodeHost _peer = null!;
    private NodeHost _node = null!;

    /// <summary>The length of the adopted branch.</summary>
    [Params(2_000, 20_000)]
    public int Blocks { get; set; }

    [GlobalSetup]
    public void StartPeer()
    {
        _scratch = Directory.CreateTempSubdirectory("blockchain-bench-");
        (StoreChange Change, Work Work)[] light = [.. Mine(parent => parent.Header.Time + 2).Take(Blocks)];
        _heavy =
        [
            .. Mine(parent => BlockTree.MedianTimeOf(parent) + 1)
                .TakeWhile(block => block.Work < light[^1].Work).Select(block => block.Change),
        ];
        _peer = Start([.. light.Select(block => block.Change)], []);

        // The same warm-up for both lengths, or the JIT would slow the short branch and flatter the ratio.
        for (int adopted = 0; adopted < 60_000; adopted += Blocks)
        {
            Connect();
            Adopt();
            StopNode();
        }
    }

    [IterationSetup]
    public void Connect()
    {
        // Not between setup and measurement, where the download would get a head start.
        GC.Collect();
        _node = Start(_heavy, [_peer.Address]);
        WaitUntil(node => node.Peers.Count > 0);
    }

    [Benchmark]
    public void Adopt() => WaitUntil(node => node.Chain.Height == Blocks);

    [IterationCleanup]
    public void StopNode() => _node.DisposeAsync().AsTask().Wait();

    [GlobalCleanup]
    public void StopPeer()
    {
        _peer.DisposeAsync().AsTask().Wait();
        _scratch.Delete(recursive: true);
    }

    private void WaitUntil(Func<FullNode, bool> holds)
    {
        while (!_node.Service.ReadAsync(holds, default).Result)
        {
            Task.Delay(1).Wait();
        }
    }

    private NodeHost Start(StoreChange[] blocks, Uri[] peers)
    {
        string folder = _scratch.CreateSubdirectory(Path.GetRandomFileName()).FullName;
        using (NodeStore store = NodeStore.Open(folder, Genesis.Of(Network)))
        {
            store.Commit(blocks);
        }

        NodeHost host = NodeHost.Build(new NodeOptions { Parameters = Network, Folder = folder, Peers = peers });
        host.StartAsync(default).Wait();
        return host;
    }

    private static IEnumerable<(StoreChange Change, Work Work)> Mine(Func<BlockNode, uint> timeAfter)
    {
        BlockTree tree = new(Network);
        for (BlockNode? tip = tree.GenesisNode; ;)
        {
            TransactionOutput reward = new(Address.Of(default), new Coins(Network.RewardUnits));
            Transaction[] coinbase = [new Transaction.Coinbase(tip!.Height + 1, 0, string.Empty, [reward])];
            Header header = new(
                Header.CurrentVersion, tip.Hash, Block.RootOf(coinbase, out _), timeAfter(tip), tree.NextBits(tip), 0);
            header = header with { Nonce = Miner.Search(header, 0, uint.MaxValue, MinerPath.Scalar)!.Value };
            tree.TryRestore(header, out tip);
            yield return (new StoreChange.PutBlock(new Block(header, coinbase), tip!.Height, true), tip.Work);
        }
    }
}
