using System.Globalization;
using Blockchain.Open.Core;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Node;
using Blockchain.Open.Core.Proof;
using Blockchain.Simulator.Worlds;

namespace Blockchain.Open.Simulator;

/// <summary>One thing that happened in a scripted open network, as the page "Proof of work" is told it.</summary>
/// <param name="Event">What: hello, info, mined, block, fork, reorganization, returned, pays, cut, sleeps, down or
/// verdict.</param>
/// <param name="TimeMs">When, in milliseconds since the script began.</param>
/// <param name="Node">The node; 0 for none.</param>
/// <param name="Text">In words, behind the name of the node; empty for what only a picture needs.</param>
/// <param name="Fields">What else belongs to it, by name.</param>
public sealed record OpenEvent(
    string Event, long TimeMs, int Node, string Text, IReadOnlyList<(string Name, object? Value)> Fields)
{
    /// <summary>As a line for a terminal.</summary>
    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture, $"{TimeMs,7} ms  {(Node == 0 ? string.Empty : $"node {Node} ")}{Text}");
}

/// <summary>Records a scripted open network.</summary>
public sealed class OpenFilm
{
    // The little that a script leaves to chance is always the same.
    private const ulong ScriptSeed = 1;
    private readonly List<OpenEvent> _events = [];
    private readonly Dictionary<int, (int Peers, int Pending)> _infos = [];
    private readonly long _beginMs;

    private readonly CancellationToken _cancel;

    private OpenFilm(long beginMs, CancellationToken cancel) => (_beginMs, _cancel) = (beginMs, cancel);

    /// <summary>Plays a script.</summary>
    /// <param name="violation">The invariant that does not hold, and why; null when all held.</param>
    /// <returns>What happened, in order; the blocks before the script began, too.</returns>
    public static IReadOnlyList<OpenEvent> Play(
        Script script, out string? violation, CancellationToken cancel = default)
    {
        OpenFilm film = new(OpenScriptPlayer.BeginMs(script, NetworkParameters.Test.CoinbaseMaturity), cancel);
        OpenWorld world = new(
            ScriptSeed, new OpenWorldOptions(script.Clients, Fault.None, OpenRules.All, script), null) { Film = film };
        violation = null;
        try
        {
            world.Play();
        }
        catch (ViolationException fault)
        {
            violation = fault.Message;
        }

        film.Tell(world, "verdict", 0, violation ?? "every invariant holds");
        return film._events;
    }

    /// <summary>Takes what came of a step of a node.</summary>
    internal void Take(OpenWorld world, OpenHost host, NodeInput input, IReadOnlyList<NodeOutput> outputs)
    {
        _cancel.ThrowIfCancellationRequested();
        foreach (NodeOutput output in outputs)
        {
            switch (output)
            {
                case NodeOutput.TipChanged tip:
                    TellTip(world, host, (input as NodeInput.BlockMined)?.Block, tip);
                    break;
                case NodeOutput.Noted { Event: NodeEvent.ForkSeen fork }:
                    Tell(world, "fork", host.Place, $"sees block {fork.Block.Height} on a side branch",
                        ("hash", fork.Block.Hash.ToString()), ("height", fork.Block.Height));
                    break;
                case NodeOutput.Noted { Event: NodeEvent.TransactionsReturned { Ids: var ids } }:
                    Tell(world, "returned", host.Place, "returns a payment to the mempool",
                        ("txid", ids[0].ToString()));
                    break;
            }
        }

        (int Peers, int Pending) info = (host.Links.Count, host.Node!.Mempool.Count);
        if (!_infos.TryGetValue(host.Place, out (int, int) last) || last != info)
        {
            _infos[host.Place] = info;
            Tell(world, "info", host.Place, string.Empty, ("peers", info.Peers), ("pending", info.Pending),
                ("miner", host.Wallet.Address.ToString()));
        }
    }

    /// <summary>Adds a line.</summary>
    internal void Tell(
        OpenWorld world,
        string what,
        int node,
        string text,
        params IReadOnlyList<(string Name, object? Value)> fields) =>
        _events.Add(new OpenEvent(what, world.Schedule.Now - _beginMs, node, text, fields));

    private void TellTip(OpenWorld world, OpenHost host, Block? mined, NodeOutput.TipChanged tip)
    {
        (string hash, int height) = (tip.NewTip.Hash.ToString(), tip.NewTip.Height);
        if (mined is not null)
        {
            int transactions = mined.Transactions.Count - 1;
            string paid = transactions > 0 ? ", with a payment" : string.Empty;
            Tell(world, "mined", 0, $"node {host.Place} finds block {height}{paid}",
                ("hash", hash), ("height", height), ("previous", tip.OldTip.Hash.ToString()),
                ("transactions", transactions), ("miner", host.Wallet.Address.ToString()));
        }

        if (tip.Disconnected.Count > 0)
        {
            int common = height - tip.Connected.Count;
            Tell(world, "reorganization", host.Place,
                $"disconnects {tip.Disconnected.Count} and connects {tip.Connected.Count} after block {common}",
                ("off", tip.Disconnected.Count), ("on", tip.Connected.Count), ("common", common));
        }

        Tell(world, "block", host.Place, string.Empty, ("hash", hash), ("height", height));
    }
}
