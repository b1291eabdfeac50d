using System.Diagnostics;
using System.Text.Json.Nodes;
using Blockchain.Benchmarks.Callers;
using Blockchain.Benchmarks.Network;
using Blockchain.Hosting.Commands.Processes;
using Blockchain.Open.Core;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;
using Blockchain.Open.Node.Store;

namespace Blockchain.Benchmarks.Wallets;

/// <summary>A node process that mines a block every two seconds, and the wallet that has all its rewards.</summary>
internal sealed class MiningNode(ChildProcess process, string url, string data, int blocks) : IAsyncDisposable
{
    private const string Name = "bench";
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(10);
    private static readonly Address Payee = Address.Of(default(Ed25519Key));

    private static readonly NetworkParameters Parameters =
        NetworkParameters.Test with { Name = Name, HalvingInterval = 210_000, CoinbaseMaturity = 10 };

    private readonly UsageMeter _meter = new([process.Id]);
    private readonly long _started = Stopwatch.GetTimestamp();

    /// <summary>Creates a wallet and a chain in a new subfolder, and starts the node.</summary>
    public static async Task<MiningNode> StartAsync(string folder, int blocks, CancellationToken cancel)
    {
        string data = Path.Combine(folder, $"{blocks}");
        JsonNode wallet = await RunWalletAsync(data, ["new", "--plain"], cancel);
        Address.Parse((string)wallet["address"]!, out Address miner);
        WriteChain(Path.Combine(data, "nodes", Name), miner, blocks, cancel);
        ChildProcess node = Checkout.Own.Start(
            "a node", "node", "--with-parent", "--json", "--name", Name, "--network", Name, "--alone", "--mine",
            "--slow", "2s", "--listen", "127.0.0.1:0", "--data", data);
        try
        {
            return new(node, (string)JsonNode.Parse(await node.ReadAsync(Timeout, cancel))!["address"]!, data, blocks);
        }
        catch
        {
            await node.DisposeAsync();
            throw;
        }
    }

    /// <summary>Runs <c>balance</c> or <c>send</c> without cached headers.</summary>
    /// <returns>The node's CPU time in milliseconds.</returns>
    public async Task<double> MeasureAsync(string command, CancellationToken cancel)
    {
        foreach (string headers in Directory.GetDirectories(data, "headers", SearchOption.AllDirectories))
        {
            Directory.Delete(headers, recursive: true);
        }

        string[] terms = command == "send" ? [$"{Payee}", "1"] : [];
        double before = ReadCpuMs();
        await RunWalletAsync(data, [command, .. terms, "--node", url], cancel);
        return ReadCpuMs() - before;
    }

    /// <summary>The mean number of seconds per block since the node started.</summary>
    public async Task<double> BlockIntervalAsync(CancellationToken cancel)
    {
        using INodeApi api = NodeRest.Connect(new Uri(url));
        int mined = (await api.GetInfoAsync(cancel)).Height - blocks;
        return Stopwatch.GetElapsedTime(_started).TotalSeconds / Math.Max(1, mined);
    }

    public ValueTask DisposeAsync() => process.DisposeAsync();

    private double ReadCpuMs() =>
        OperatingSystem.IsLinux() ? _meter.Read().CpuMs : process.Usage().Processor.TotalMilliseconds;

    // A command that fails prints no result, so the read throws with its error message.
    private static async Task<JsonNode> RunWalletAsync(string data, string[] arguments, CancellationToken cancel)
    {
        await using ChildProcess wallet =
            Checkout.Own.Start($"wallet {arguments[0]}", ["wallet", .. arguments, "--json", "--data", data]);
        return JsonNode.Parse(await wallet.ReadAsync(Timeout, cancel))!;
    }

    private static void WriteChain(string folder, Address miner, int blocks, CancellationToken cancel)
    {
        Block tip = Genesis.Of(Parameters);
        using NodeStore store = NodeStore.Open(folder, tip);
        long start = DateTimeOffset.UtcNow.ToUnixTimeSeconds() - blocks;
        List<StoreChange> changes = [];
        for (int height = 1; height <= blocks; height++)
        {
            cancel.ThrowIfCancellationRequested();
            TransactionOutput reward = new(miner, new Coins(Parameters.RewardUnitsAt(height)));
            Transaction[] body = [new Transaction.Coinbase(height, 0, string.Empty, [reward])];
            uint time = (uint)(start + height);
            Header header = new(
                Header.CurrentVersion, tip.Hash, Block.RootOf(body, out _), time, Parameters.StartBits, 0);
            while (!Parameters.Limit.IsMetBy(header.ComputeHash()))
            {
                header = header with { Nonce = header.Nonce + 1 };
            }

            tip = new Block(header, body);
            changes.Add(new StoreChange.PutBlock(tip, height, IsValidated: true));
        }

        store.Commit(changes);
        store.Close();
    }
}
