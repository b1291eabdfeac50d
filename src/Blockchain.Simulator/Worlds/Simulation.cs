using Blockchain.Core;
using Blockchain.Core.Tracing;

namespace Blockchain.Simulator.Worlds;

/// <summary>One seed's world, run to its end or to the first invariant that does not hold.</summary>
public static class Simulation
{
    private const int LastEvents = 30;

    /// <summary>The little that a script leaves to chance, such as how long a signature takes, is always the
    /// same.</summary>
    private const ulong ScriptSeed = 1;

    /// <summary>Runs one seed.</summary>
    /// <param name="seed">Everything follows from it.</param>
    /// <param name="rules">Rules of the protocol in force; <see cref="ProtocolRules.All"/> but for sabotage.</param>
    /// <param name="trace">Takes every line of the trace; null when nobody reads it, which is much faster.</param>
    public static SeedResult Run(
        ulong seed,
        int clients = 3,
        Fault faults = Fault.All,
        ProtocolRules rules = ProtocolRules.All,
        Action<string>? trace = null) => Run(seed, new WorldOptions(clients, faults, rules), trace);

    /// <summary>Runs one seed and tells each step of it, and at the end the verdict.</summary>
    /// <param name="seed">Everything follows from it.</param>
    /// <param name="tell">Told everything, in order. What it throws ends the world.</param>
    public static SeedResult Watch(
        ulong seed, int clients, Fault faults, ProtocolRules rules, Action<TraceEvent> tell) =>
        Watch(seed, new WorldOptions(clients, faults, rules), tell);

    /// <summary>Plays a script and tells each step of it, and at the end the verdict. The clients join before time
    /// 0.</summary>
    /// <param name="tell">Told everything, in order. What it throws ends the world.</param>
    public static SeedResult Watch(Script script, Action<TraceEvent> tell) =>
        Watch(ScriptSeed, new WorldOptions(script.Clients, Fault.None, script.Rules, script), tell);

    /// <summary>Plays a script as text.</summary>
    /// <param name="trace">Takes every line.</param>
    public static SeedResult Run(Script script, Action<string> trace) =>
        Run(ScriptSeed, new WorldOptions(script.Clients, Fault.None, script.Rules, script), trace);

    /// <summary>Runs a seed again for the last lines of its trace.</summary>
    public static IReadOnlyList<string> LastEventsOf(
        ulong seed, int clients = 3, Fault faults = Fault.All, ProtocolRules rules = ProtocolRules.All)
    {
        Queue<string> last = new();
        Run(seed, clients, faults, rules, line => Remember(last, line));
        return [.. last];
    }

    private static SeedResult Run(ulong seed, WorldOptions options, Action<string>? trace)
    {
        SeedResult result = Run(new World(seed, options, trace is null ? null : new Trace(trace)), seed);
        if (result.Violation is not null)
        {
            trace?.Invoke($"# VIOLATION {result.Violation}");
        }

        return result;
    }

    private static SeedResult Watch(ulong seed, WorldOptions options, Action<TraceEvent> tell)
    {
        World world = new(seed, options, new StepTrace(tell));
        SeedResult result = Run(world, seed);
        tell(new TraceEvent.Verdict(world.NowMs, result.Violation) { Details = result.Details });
        return result;
    }

    private static SeedResult Run(World world, ulong seed)
    {
        try
        {
            world.Run();
            return new SeedResult(seed, world.Coverage, null);
        }
        catch (ViolationException violation)
        {
            return new SeedResult(seed, world.Coverage, violation.Message) { Details = violation.Details };
        }
    }

    /// <summary>Keeps the last lines.</summary>
    public static void Remember(Queue<string> last, string line)
    {
        last.Enqueue(line);
        if (last.Count > LastEvents + 1)
        {
            last.Dequeue();
        }
    }
}

/// <summary>What became of a seed.</summary>
/// <param name="Violation">The invariant that does not hold and why; null when all held.</param>
public sealed record SeedResult(ulong Seed, Coverage Coverage, string? Violation)
{
    /// <summary>The violation in structured form.</summary>
    public ViolationDetails? Details { get; init; }
}
