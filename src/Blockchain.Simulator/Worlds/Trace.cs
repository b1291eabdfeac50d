using System.Globalization;
using Blockchain.Core;
using Blockchain.Core.Protocol;

namespace Blockchain.Simulator.Worlds;

/// <summary>Is told everything that happens in a world.</summary>
public interface ITrace
{
    /// <summary>The world is about to begin.</summary>
    void Begin(World world, ulong seed);

    /// <summary>A step of a client.</summary>
    void Client(SimulatedClient host, long clock, ClientInput input, IReadOnlyList<ClientOutput> outputs);

    /// <summary>A step of the bank.</summary>
    void Bank(SimulatedBank host, BankInput input, IReadOnlyList<BankOutput> outputs);

    /// <summary>What is no step, such as the end of a life; null stands for the bank and the world.</summary>
    void Note(SimulatedClient? client, string what);

    /// <summary>What somebody sees or finds out; 0 stands for the bank.</summary>
    void Say(int process, string what);
}

/// <summary>A world as text, one line a step: when, who, what came in, what the clock did, what went out.</summary>
internal sealed class Trace(Action<string> write) : ITrace
{
    private const int MaxOutputs = 16;
    private World? _world;

    /// <inheritdoc/>
    public void Begin(World world, ulong seed)
    {
        _world = world;
        write(string.Create(
            CultureInfo.InvariantCulture,
            $"# seed {seed}, {world.Options.Clients} clients, rules {world.Options.Rules}, deposit {world.Deposit}, "
                + $"batch {world.MaxBatch}"));
        write($"# faults: {world.Plan.Chosen}");
        write("# step, virtual seconds, who: input @clock -> @clock | outputs");
    }

    /// <inheritdoc/>
    public void Client(SimulatedClient host, long clock, ClientInput input, IReadOnlyList<ClientOutput> outputs)
    {
        string clocks = clock == host.Process!.Clock ? $"@{clock}" : $"@{clock} -> @{host.Process.Clock}";
        Line($"client {host.Id} ({host.Endpoint})", $"{Wording.Numbers.Of(input)} {clocks}",
            outputs.Select(Wording.Numbers.Of));
    }

    /// <inheritdoc/>
    public void Bank(SimulatedBank host, BankInput input, IReadOnlyList<BankOutput> outputs) =>
        Line("bank", $"{Wording.Numbers.Of(input)} [{host.Process!.DurableCount}/{host.Process.Ledger.Count}]",
            outputs.Select(Wording.Numbers.Of));

    /// <inheritdoc/>
    public void Note(SimulatedClient? client, string what)
    {
        string who = client is null ? what.StartsWith('(') ? "world" : "bank"
            : $"client {client.Id} ({client.Endpoint})";
        Line(who, $"-- {what}", []);
    }

    /// <inheritdoc/>
    public void Say(int process, string what) =>
        Line(process == Limits.Bank ? "bank" : $"client {process}", what, []);

    private void Line(string who, string what, IEnumerable<string> outputs)
    {
        string[] all = [.. outputs];
        string after = string.Join("; ", all.Take(MaxOutputs));
        after += all.Length > MaxOutputs ? $"; and {all.Length - MaxOutputs} more" : string.Empty;
        string seconds = (_world!.NowMs / 1_000m).ToString("0.000", CultureInfo.InvariantCulture);
        write(string.Create(
            CultureInfo.InvariantCulture,
            $"{_world.Coverage[Happening.Step],6} {seconds,8} {who,-15} "
                + $"{what}{(after.Length > 0 ? " | " : string.Empty)}{after}"));
    }
}
