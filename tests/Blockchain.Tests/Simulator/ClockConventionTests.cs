using Blockchain.Core.Protocol;
using Blockchain.Core.Tracing;
using Blockchain.Simulator.Soak;
using Blockchain.Simulator.Worlds;

namespace Blockchain.Tests.Simulator;

/// <summary>Checks "Clock convention" in docs/protocol.md against simulated runs with faults.</summary>
public sealed class ClockConventionTests
{
    [Fact]
    public void Every_event_has_a_higher_clock_than_its_causes()
    {
        HashSet<Type> seen = [];

        // Few runs release a request that has not entered.
        for (ulong seed = 1; seed <= (seen.Contains(typeof(ClientEvent.Released)) ? 40u : 200u); seed++)
        {
            List<TraceEvent> events = [];
            SoakRunner.RunWatched(new SoakOptions { First = seed, Faults = Fault.All & ~Fault.Liar }, events.Add);
            foreach (ClientStep step in events.OfType<ClientStep>())
            {
                if (FindViolation(step) is { } violation)
                {
                    Assert.Fail($"seed {seed}, {step.TimeMs} ms: {violation}");
                }

                seen.UnionWith(step.Told.Select(told => told.GetType()));
            }
        }

        seen.Should().Contain([typeof(ClientEvent.Left), typeof(ClientEvent.Released)]);
    }

    // FluentAssertions compiles each predicate that it is given, which is too slow for every step.
    private static string? FindViolation(ClientStep step)
    {
        List<long> clocks = [];
        foreach ((TracedMessage received, _, long clock) in step.Delivered)
        {
            if (clock <= received.Clock)
            {
                return $"{received} is received at clock {clock}";
            }

            if (received.Name == "REQUEST"
                && step.Out.Any(sent => sent.Name == "REPLY" && sent.Token == received.Token && sent.Clock != clock))
            {
                return $"the reply to {received} does not carry clock {clock}";
            }

            clocks.Add(clock);
        }

        clocks.AddRange(step.Told.SelectMany(told => step.Out.Where(sent => IsBroadcastOf(told, sent))
            .Select(sent => sent.Clock).Distinct()));
        return clocks.Distinct().Count(clock => clock > step.ClockBefore && clock <= step.Clock) == clocks.Count
            ? null
            : $"the clocks {string.Join(", ", clocks)} are not distinct values in ({step.ClockBefore}, {step.Clock}]";
    }

    private static bool IsBroadcastOf(ClientEvent told, TracedMessage sent) => (told, sent.Name) switch
    {
        (ClientEvent.Requested own, "REQUEST") => own.Token == sent.Token,
        (ClientEvent.Left own, "RELEASE") => own.Token == sent.Token,
        (ClientEvent.Released own, "RELEASE") => own.Token == sent.Token,
        _ => false,
    };
}
