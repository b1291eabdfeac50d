using Blockchain.Tests.Lab;

namespace Blockchain.Tests.Releases;

/// <summary>A counterexample that the lab of 0.11.0 saved, in which a link is down for 100 ticks.</summary>
public sealed class ReleasedScheduleTests
{
    [ProgramFact("python3")]
    public void A_schedule_with_an_outage_fails_only_the_node_that_gives_up()
    {
        string header = File.ReadLines(new Release("0.11.0").PathOf("lab-outage.jsonl")).First();

        Corpus.Replay("lamport selective gives-up=100", header).Summary
            .Should().StartWith("Client 1 with (1,1) waits forever");
        Corpus.Replay("lamport selective", header).Summary.Should().Contain("3 of 3");
    }
}
