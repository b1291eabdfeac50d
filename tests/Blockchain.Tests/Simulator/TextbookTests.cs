using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Tracing;
using Blockchain.Simulator.Lessons;
using Blockchain.Simulator.Recordings;
using Blockchain.Simulator.Worlds;

namespace Blockchain.Tests.Simulator;

/// <summary>Replying to every request, and re-sorting the chain.</summary>
public sealed class TextbookTests
{
    [Theory]
    [InlineData(2)]
    [InlineData(5)]
    public void Each_entry_takes_three_messages_per_peer(int clients)
    {
        Recording run = Recorder.Play(
            Script.Read($"replies always\nclients {clients}\nat 0ms 1 pays 2 1.00\nat 0ms 2 pays 1 1.00"));

        int each = 2 * (clients - 1);
        StepText.CountMessages(run.Events)
            .Should().Be($"{each} REQUEST, {each} REPLY, 2 APPLY, 2 RECEIPT, {each} RELEASE");
    }

    [Fact]
    public void Both_kinds_of_client_share_a_run()
    {
        Recording[] runs =
        [
            .. new ulong[] { 4, 8, 12 }.Select(
                seed => Recorder.Record(new SoakOptions { First = seed, Last = seed, Faults = Fault.None })),
        ];

        runs.Select(run => run.Violation).Should().OnlyContain(violation => violation == null);
        runs.Select(run => run.Events.OfType<ClientStep>()
            .Where(step => step is { In.Name: "REQUEST", Own: not null } && step.Clock != step.ClockBefore)
            .DistinctBy(step => step.Out.Any(message => message.Name == "REPLY")).Count()).Should().Contain(2);
    }

    [Fact]
    public void A_late_release_is_reported_once_with_the_hash_that_becomes_final()
    {
        ClientStep[] steps =
            [.. Recorder.Play(Lesson.All.Single(lesson => lesson.Name == "rehash").Script).Events.OfType<ClientStep>()];
        ClientEvent[] told = [.. steps.SelectMany(step => step.Told)];

        ClientEvent.Reordered late = told.OfType<ClientEvent.Reordered>().Should().ContainSingle().Which;
        HashChange change = late.Rehashed.Should().ContainSingle().Which;
        change.After.Should().Be(told.OfType<ClientEvent.Settled>().Single(settled => settled.Index == 11).Hash)
            .And.NotBe(change.Before);
        Wording.Numbers.Of(late).Should().Match($"block 10 *block 11 ({change.Before.Short} -> {change.After.Short})");
    }
}
