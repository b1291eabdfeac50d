using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Open.Applications.Nodes;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Wallet;

/// <summary>Finds out whether anybody makes blocks: a transaction that nobody mines waits for ever.</summary>
/// <param name="node">The node that has the transaction.</param>
internal sealed class MinerSearch(INodeApi node, TimeProvider time)
{
    // By chance, a block takes more than five times the usual time once in 150 blocks.
    private const int SilentBlocks = 5;
    private const int Asked = 8;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    /// <summary>Looks whether somebody mines.</summary>
    /// <returns>Why no block will come, and what to do; null when somebody mines or blocks come.</returns>
    /// <exception cref="HttpRequestException">The node does not answer.</exception>
    public async Task<string?> FaultAsync(CancellationToken cancellation)
    {
        NodeInfoDto info = await node.GetInfoAsync(cancellation);
        if (info.Miner is not null)
        {
            return null;
        }

        if (info.Peers == 0)
        {
            return Text("the node is not mining and has no peers", info);
        }

        HeadersDto tip = await node.GetHeadersAsync(info.Height, 1, cancellation);
        if (tip.Headers is not [{ } header, ..])
        {
            return null;
        }

        TimeSpan silence = time.GetUtcNow() - DateTimeOffset.FromUnixTimeSeconds(header.Time);
        if (silence < TimeSpan.FromSeconds(info.BlockTime) * SilentBlocks || await IsMinedByPeersAsync(cancellation))
        {
            return null;
        }

        string last = info.Height == 0 ? "there is no block yet" : $"the last block is {Text(silence)} old";
        return Text($"no known node is mining, and {last}", info);
    }

    private async Task<bool> IsMinedByPeersAsync(CancellationToken cancellation)
    {
        NodePeersDto peers = await node.GetPeersAsync(cancellation);
        bool[] answers = await Task.WhenAll(
            peers.Peers.Take(Asked).Select(peer => IsMinerAsync(peer.Address, cancellation)));
        return answers.Contains(true);
    }

    private static async Task<bool> IsMinerAsync(string address, CancellationToken cancellation)
    {
        if (!Uri.TryCreate(address, UriKind.Absolute, out Uri? url))
        {
            return false;
        }

        using CancellationTokenSource patience = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        patience.CancelAfter(Patience);
        using INodeApi peer = NodeRest.Connect(url);
        try
        {
            return (await peer.GetInfoAsync(patience.Token)).Miner is not null;
        }
        catch (Exception fault) when (fault is HttpRequestException or ApiException or OperationCanceledException)
        {
            cancellation.ThrowIfCancellationRequested();
            return false;
        }
    }

    private string Text(string cause, NodeInfoDto info)
    {
        string options = $"--mine --name miner {NetworkNumbers.JoinOptions(info.Name, NodeAccess.AddressOf(node))}";
        return Invocation.Here($"{cause}. Start a miner: 'blockchain node {options.TrimEnd()}'");
    }

    private static string Text(TimeSpan silence) => silence.TotalHours >= 2
        ? $"{(long)silence.TotalHours} hours"
        : $"{Math.Max(2, (long)silence.TotalMinutes)} minutes";
}
