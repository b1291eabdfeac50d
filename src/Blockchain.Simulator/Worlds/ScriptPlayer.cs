using Blockchain.Core;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;

namespace Blockchain.Simulator.Worlds;

/// <summary>Lets a world do what its script says. Before the script begins the clients join, one after the other, so
/// that client 1 is the first.</summary>
public sealed class ScriptPlayer(World world, Script script)
{
    private const int JoinEveryMs = 300;
    private const int QuietMs = 1_000;
    private const int UsualDiskMs = 5;
    private const int BreakMs = 50;
    private readonly List<ScriptedMessage> _messages = [.. script.Messages];

    /// <summary>When the script begins, in milliseconds of the world.</summary>
    public int BeginMs { get; } = (script.Clients * JoinEveryMs) + QuietMs;

    /// <summary>How long the bank's disk takes now.</summary>
    public int FlushMs => HasBegun ? script.DiskMs : UsualDiskMs;

    /// <summary>How long a message usually takes now.</summary>
    public int MessageMs => HasBegun ? script.MessageMs : 1;

    /// <summary>How long a client stays inside before it asks the bank.</summary>
    public int InsideMs => script.InsideMs;

    private bool HasBegun => world.Schedule.Now >= BeginMs;

    /// <summary>Whether the script has a rule for this message, which counts once.</summary>
    /// <param name="ms">How long it takes; null when it is lost.</param>
    public bool TryTake(object? message, int from, int to, out int? ms)
    {
        string? name = message is Frame frame ? frame.Message.Name : message?.GetType().Name.ToUpperInvariant();
        int found = HasBegun
            ? _messages.FindIndex(rule => rule.Name == name && rule.From == from && rule.To == to)
            : -1;
        ms = found < 0 ? null : _messages[found].Ms;
        if (found >= 0)
        {
            _messages.RemoveAt(found);
        }

        return found >= 0;
    }

    /// <summary>Puts everything on the schedule.</summary>
    /// <returns>When the world ends.</returns>
    public long Begin()
    {
        if (script.Acts.Any(act => act.Deed is Deed.Lie))
        {
            world.Bank.GrowFace();
        }

        for (int i = 0; i < script.Clients; i++)
        {
            world.Schedule.After(i * JoinEveryMs, world.AddClient().Start);
        }

        foreach (ScriptedAct act in script.Acts)
        {
            world.Schedule.At(BeginMs + act.AtMs, act switch
            {
                { Deed: Deed.Cut cut } => () => Cut(act.Who, cut.IsOver),
                { Who: Limits.Bank } => () => DoAtBank(act.Deed),
                _ => () => Do(world.Client(act.Who), act.Deed),
            });
        }

        return BeginMs + script.EndMs;
    }

    private void Cut(int place, bool isOver)
    {
        Action<int, int> set = isOver ? world.Network.Unblock : world.Network.Block;
        world.Say(place, isOver ? "is back" : "is cut off");
        foreach (int other in Enumerable.Range(0, script.Clients + 1).Where(other => other != place))
        {
            set(place, other);
            set(other, place);
            if (!isOver)
            {
                world.Client(Math.Max(place, other)).Links.Break(Math.Min(place, other), BreakMs);
            }
        }
    }

    private void DoAtBank(Deed deed)
    {
        switch (deed)
        {
            case Deed.Lie lie:
                world.Bank.LieTo(world.Client(lie.To).Id);
                break;
            case Deed.Die:
                world.Bank.Kill("killed");
                break;
            case Deed.Start:
                world.Bank.Start();
                break;
            case Deed.Sleep sleep:
                world.Bank.Pause(sleep.Ms);
                break;
        }
    }

    private void Do(SimulatedClient client, Deed deed)
    {
        switch (deed)
        {
            case Deed.Pay pay:
                world.Users.Pay(client, pay.To, pay.Amount);
                break;
            case Deed.Look:
                client.Step(new ClientInput.LocalEvent());
                break;
            case Deed.Read:
                world.Users.Read(client);
                break;
            case Deed.Forge forge:
                client.Links.Forge(forge.Block);
                break;
            case Deed.Check check:
                CopyCheck.Run(world, client, world.Client(check.Whose));
                break;
            case Deed.Die:
                client.Kill("killed");
                break;
            case Deed.Start:
                client.Start();
                break;
            case Deed.Sleep sleep:
                client.Pause(sleep.Ms);
                break;
        }
    }
}
