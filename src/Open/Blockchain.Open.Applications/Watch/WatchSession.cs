using System.Text.Json;
using System.Threading.Channels;
using Blockchain.Infrastructure.Http;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Watch;

/// <summary>How a node is watched.</summary>
/// <param name="Form">What is shown.</param>
/// <param name="Blocks">Ends after so many new blocks; null for no end.</param>
/// <param name="Last">Blocks of the readable chain that are shown.</param>
/// <param name="ToldHeight">The height that the watcher has been told when the node started; null when this is the
/// first that is heard of the node.</param>
/// <param name="Held">The events of a node in this process since its start. They are shown until they end.</param>
internal sealed record WatchOptions(
    WatchForm Form, int? Blocks, int Last, int? ToldHeight = null, ChannelReader<NodeEventDto>? Held = null);

/// <summary>The forms in which events are shown.</summary>
internal enum WatchForm
{
    /// <summary>A line each, in columns.</summary>
    Table,

    /// <summary>An object of JSON each.</summary>
    Json,

    /// <summary>The end of the chain, whole, at every change.</summary>
    Chain,
}

/// <summary>Follows what happens at a node, over interruptions of the connection.</summary>
/// <param name="address">Where the node is.</param>
/// <param name="output">Takes what happens.</param>
/// <param name="errors">Takes what goes wrong on the way.</param>
internal sealed class WatchSession(
    Uri address, INodeApi node, TextWriter output, TextWriter errors, TimeProvider time)
{
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan OldAfter = TimeSpan.FromHours(1);
    private static readonly TimeSpan TellOldEvery = TimeSpan.FromSeconds(1);
    private readonly HeaderChain _chain = new(node);
    private readonly NetworkPin _network = new();
    private int _blocks;

    // Peers that the watcher has been told of.
    private readonly HashSet<string> _peers = [];
    private int _old;
    private NodeEventDto? _lastOld;
    private Task _tellingOld = Task.CompletedTask;
    private string? _tip;

    // Held events from before the watch that are still to be shown. Their blocks are summarized like old ones.
    private int _backlog;

    /// <summary>Watches until told to stop, or until enough blocks have been seen.</summary>
    /// <exception cref="HttpRequestException">The node cannot be reached at the start.</exception>
    public async Task RunAsync(WatchOptions options, CancellationToken cancellation)
    {
        await BeginAsync(options, cancellation);
        if (options.Held is { } held)
        {
            _backlog = held.Count;
            await foreach (NodeEventDto happened in held.ReadAllAsync(cancellation))
            {
                await ShowAsync(happened, options, cancellation);
                _backlog = Math.Max(0, _backlog - 1);
            }
        }

        TimeSpan pause = FirstPause;
        while (true)
        {
            string cause = "the node does not answer";
            try
            {
                // A node's own console follows that node, whichever network it joins.
                if (options.ToldHeight is null)
                {
                    await _network.CheckAsync(node, cancellation);
                }

                await foreach (NodeEventDto happened in node.WatchAsync(cancellation))
                {
                    pause = FirstPause;
                    await ShowAsync(happened, options, cancellation);
                    if (_blocks >= (options.Blocks ?? int.MaxValue))
                    {
                        TellOld();
                        return;
                    }
                }
            }
            catch (Exception fault) when (fault is HttpRequestException or IOException
                or ApiException { Status: >= 500 })
            {
                // Told below; the node may come back.
                cause = fault is NetworkChangedException ? fault.Message : cause;
            }

            await errors.WriteLineAsync(
                $"{time.GetLocalNow():HH:mm:ss}  {cause}; retrying in {pause.TotalSeconds:0.##} s");
            await Task.Delay(pause, time, cancellation);
            pause = pause * 2 < LongestPause ? pause * 2 : LongestPause;
        }
    }

    private async Task BeginAsync(WatchOptions options, CancellationToken cancellation)
    {
        NodeInfoDto info = await node.GetInfoAsync(cancellation);
        switch (options.Form)
        {
            case WatchForm.Table:
                if (options.ToldHeight is null)
                {
                    await output.WriteLineAsync(WatchText.Banner(address, info));
                }

                await output.WriteLineAsync(WatchText.Heading);
                break;
            case WatchForm.Chain:
                await output.WriteLineAsync(WatchText.Banner(address, info));
                await ShowChainAsync(options, cancellation);
                break;
        }

        await output.FlushAsync(cancellation);
    }

    private async Task ShowAsync(NodeEventDto happened, WatchOptions options, CancellationToken cancellation)
    {
        // The first event of every connection says where the node stands: news only when that has changed meanwhile.
        bool isNews = happened.Event != "listening" || (_tip is not null && happened.Hash != _tip);
        bool isFirst = _tip is null;
        _tip = happened.Event is "listening" or "block" or "reorganization" ? happened.Hash : _tip;
        _blocks += happened.Event == "block" ? 1 : 0;
        switch (options.Form)
        {
            case WatchForm.Json:
                await output.WriteLineAsync(JsonSerializer.Serialize(happened, NodeJson.Default.NodeEventDto));
                break;
            case WatchForm.Table when IsOld(happened):
                // A node that catches up has thousands of these.
                AddOld(1, happened);
                _tellingOld = _tellingOld.IsCompleted ? TellOldLaterAsync(cancellation) : _tellingOld;
                break;
            case WatchForm.Table when isFirst && happened.Event == "listening" && options.ToldHeight is { } told:
                await CatchUpAsync(told, happened, cancellation);
                break;
            case WatchForm.Table when isNews && !IsTold(happened):
                TellOld();
                await output.WriteLineAsync(WatchText.Line(time.GetLocalNow(), happened));
                break;
            case WatchForm.Chain when isNews && happened.Event is "listening" or "block" or "reorganization":
                await ShowChainAsync(options, cancellation);
                break;
        }

        await output.FlushAsync(cancellation);
    }

    /// <summary>Says what happened between the start of the node and the beginning of the watch.</summary>
    private async Task CatchUpAsync(int told, NodeEventDto listening, CancellationToken cancellation)
    {
        foreach (NodePeerDto peer in (await node.GetPeersAsync(cancellation)).Peers)
        {
            NodeEventDto connected = new("peer") { Address = peer.Address.Length == 0 ? null : peer.Address };
            if (!IsTold(connected))
            {
                await output.WriteLineAsync(WatchText.Line(time.GetLocalNow(), connected));
            }
        }

        if (listening.Height > told)
        {
            AddOld(listening.Height.Value - told, listening);
            TellOld();
        }
    }

    private bool IsTold(NodeEventDto happened)
    {
        if (happened is { Event: "gone", Address: { } left })
        {
            _peers.Remove(left);
        }

        return happened is { Event: "peer", Address: { } address } && !_peers.Add(address);
    }

    private void AddOld(int count, NodeEventDto last)
    {
        Interlocked.Add(ref _old, count);
        Volatile.Write(ref _lastOld, last);
    }

    private async Task TellOldLaterAsync(CancellationToken cancellation)
    {
        await Task.Delay(TellOldEvery, time, cancellation);
        TellOld();
    }

    private void TellOld()
    {
        int count = Interlocked.Exchange(ref _old, 0);
        if (count > 0 && Volatile.Read(ref _lastOld) is { } last)
        {
            output.WriteLine(WatchText.Row(
                time.GetLocalNow(), "blocks", $"{last.Height}", WatchText.Short(last.Hash ?? string.Empty),
                $"{WatchText.Count(count, "block")} added"));
            output.Flush();
        }
    }

    private bool IsOld(NodeEventDto happened) => happened is { Event: "block", Time: { } made }
        && (_backlog > 0 || time.GetUtcNow() - DateTimeOffset.FromUnixTimeSeconds(made) > OldAfter);

    private async Task ShowChainAsync(WatchOptions options, CancellationToken cancellation)
    {
        ChainView? view = await _chain.ReadAsync(options.Last, cancellation);
        if (view is not null)
        {
            await output.WriteLineAsync(ChainText.Describe(view));
        }
    }
}
