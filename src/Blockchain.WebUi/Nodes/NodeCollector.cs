using System.Collections.Concurrent;
using System.Text.Json;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Blockchain.Open.Node.Http;
using Blockchain.WebUi.Feed;
using Microsoft.Extensions.Hosting;

namespace Blockchain.WebUi.Nodes;

/// <summary>
/// Follows a node of the open network and the nodes that it is connected with: which blocks each takes for the chain,
/// and what becomes of those that lose.
/// </summary>
/// <param name="first">The node that is asked first.</param>
internal sealed class NodeCollector(Uri first, BlockArchive archive, TimeProvider time) : BackgroundService
{
    private const int MostNodes = 12;

    /// <summary>Blocks before the present that a page shows when it is opened.</summary>
    private const int History = 40;

    /// <summary>Blocks beside the chain that are asked for at once.</summary>
    private const int MostForks = 200;

    private static readonly TimeSpan LookAgain = TimeSpan.FromSeconds(1);
    private readonly ConcurrentDictionary<Uri, Task> _followed = [];
    private readonly ConcurrentDictionary<string, Uri> _identities = [];
    private readonly Lock _gate = new();

    /// <summary>What happened, for the page.</summary>
    public StepLog Log { get; } = new();

    /// <summary>The nodes that have been found.</summary>
    public IEnumerable<Uri> Nodes => _followed.Keys;

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken cancel)
    {
        Discover(first, cancel);
        await Task.Delay(Timeout.Infinite, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Task.WhenAll(_followed.Values);
    }

    private void Discover(Uri node, CancellationToken cancel)
    {
        // "localhost" and 127.0.0.1 are one node.
        Uri plain = node.IsLoopback ? new UriBuilder(node) { Host = "127.0.0.1" }.Uri : node;
        lock (_gate)
        {
            if (_followed.Count < MostNodes && !_followed.ContainsKey(plain))
            {
                _followed[plain] = FollowAlwaysAsync(plain, _followed.Count + 1, cancel);
            }
        }
    }

    private async Task FollowAlwaysAsync(Uri node, int number, CancellationToken cancel)
    {
        await Task.Yield();
        while (!cancel.IsCancellationRequested && !await IsAliasAsync(node, cancel))
        {
            using CancellationTokenSource ended = CancellationTokenSource.CreateLinkedTokenSource(cancel);
            Task asking = AskAsync(node, number, ended.Token);
            await FollowAsync(node, number, cancel);
            await ended.CancelAsync();
            await asking;
            await Task.Delay(LookAgain, time, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Whether this node is already followed under another address.</summary>
    private async Task<bool> IsAliasAsync(Uri node, CancellationToken cancel)
    {
        using INodeApi api = NodeRest.Connect(node);
        try
        {
            return (await api.GetInfoAsync(cancel)).NodeId is { } id && _identities.GetOrAdd(id, node) != node;
        }
        catch (Exception fault) when (IsAbsence(fault))
        {
            return false;
        }
    }

    private async Task FollowAsync(Uri node, int number, CancellationToken cancel)
    {
        using INodeApi api = NodeRest.Connect(node);
        bool isHere = false;
        try
        {
            await foreach (NodeEventDto happened in api.WatchAsync(cancel))
            {
                isHere = true;
                await HearAsync(api, node, number, happened, cancel);
            }
        }
        catch (Exception fault) when (IsAbsence(fault))
        {
            // It is not there, or not any more.
        }

        if (isHere && !cancel.IsCancellationRequested)
        {
            Tell("down", number);
        }
    }

    /// <summary>Asks again and again for what a node does not tell by itself.</summary>
    private async Task AskAsync(Uri node, int number, CancellationToken cancel)
    {
        using INodeApi api = NodeRest.Connect(node);
        (int Peers, int Pending, string? Miner) last = (-1, 0, null);
        while (!cancel.IsCancellationRequested)
        {
            try
            {
                NodeInfoDto info = await api.GetInfoAsync(cancel);
                if (last != (info.Peers, info.Pending, info.Miner))
                {
                    last = (info.Peers, info.Pending, info.Miner);
                    Tell("info", number, ("peers", info.Peers), ("pending", info.Pending), ("miner", info.Miner));
                }

                await DiscoverPeersAsync(api, cancel);
            }
            catch (Exception fault) when (IsAbsence(fault))
            {
                // The stream of its events tells that it is gone.
            }

            await Task.Delay(LookAgain, time, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task DiscoverPeersAsync(INodeApi api, CancellationToken cancel)
    {
        foreach (NodePeerDto peer in (await api.GetPeersAsync(cancel)).Peers.OrderBy(peer => peer.Address))
        {
            if (Uri.TryCreate(peer.Address, UriKind.Absolute, out Uri? address) && address.Scheme == Uri.UriSchemeHttp)
            {
                Discover(address, cancel);
            }
        }
    }

    private async Task HearAsync(
        INodeApi api, Uri node, int number, NodeEventDto happened, CancellationToken cancel)
    {
        switch (happened.Event)
        {
            case "listening":
                Tell("hello", number, ("address", node.Authority));
                await TellHistoryAsync(api, number, happened.Height ?? 0, cancel);
                break;
            case "block":
                await KeepAsync(api, happened.Hash!, cancel);
                Tell("block", number, ("hash", happened.Hash), ("height", happened.Height));
                break;
            case "reorganization":
                Tell(
                    "reorganization", number, ("off", happened.Disconnected), ("on", happened.Connected),
                    ("common", happened.CommonHeight), ("left", happened.PreviousHash));
                break;
            case "fork":
                await KeepForksAsync(api, happened.Height ?? 0, cancel);
                Tell("fork", number, ("hash", happened.Hash), ("height", happened.Height));
                break;
            case "returned":
                Tell("returned", number, ("txid", happened.Txid));
                break;
        }
    }

    private async Task TellHistoryAsync(INodeApi api, int number, int height, CancellationToken cancel)
    {
        HeadersDto known = await api.GetHeadersAsync(Math.Max(0, height - History), History + 1, cancel);
        foreach (HeaderDto header in known.Headers)
        {
            await KeepAsync(api, header.Hash, cancel);
            Log.Add(EventJson.Write(
                ("event", "block"), ("t", TimeOf(header)), ("n", number), ("hash", header.Hash),
                ("height", header.Height)));
        }

        await KeepForksAsync(api, height, cancel);
    }

    /// <summary>Keeps what stands beside the chain: all of it, for a node tells only of the last block of a branch that
    /// came in another order.</summary>
    private async Task KeepForksAsync(INodeApi api, int height, CancellationToken cancel)
    {
        HeadersDto forks = await api.GetForksAsync(Math.Max(0, height - History), MostForks, cancel);
        foreach (HeaderDto header in forks.Headers)
        {
            await KeepAsync(api, header.Hash, cancel);
        }
    }

    /// <summary>Keeps a block and tells of it when it is new.</summary>
    private async Task KeepAsync(INodeApi api, string hash, CancellationToken cancel)
    {
        if (archive.Find(hash) is null && await api.FindBlockAsync(hash, cancel) is { } block && archive.Add(block))
        {
            Log.Add(EventJson.Write(
                ("event", "mined"), ("t", TimeOf(block.Header)), ("hash", hash), ("height", block.Header.Height),
                ("previous", block.Header.PreviousHash), ("transactions", block.TransactionCount - 1),
                ("miner", block.Transactions?[0].Outputs?.FirstOrDefault()?.Address)));
        }
    }

    // The page hides events that lie in the future, and a miner's clock may be up to two hours fast.
    private long TimeOf(HeaderDto header) => Math.Min(header.Time * 1_000, time.GetUtcNow().ToUnixTimeMilliseconds());

    private void Tell(string kind, int node, params ReadOnlySpan<(string Name, object? Value)> fields) =>
        Log.Add(EventJson.Write(
            [("event", kind), ("t", time.GetUtcNow().ToUnixTimeMilliseconds()), ("n", node), .. fields]));

    private static bool IsAbsence(Exception fault) => fault
        is HttpRequestException or ApiException or IOException or JsonException or OperationCanceledException;
}
