using Blockchain.Open.Simulator;
using Blockchain.Simulator.Lessons;

namespace Blockchain.Open.Tests.Simulator;

/// <summary>What the lessons without a bank tell is what happens in their worlds.</summary>
public sealed class OpenLessonTests
{
    [Fact]
    public void Who_was_cut_off_leaves_its_block_for_the_chain_with_more_work() =>
        Play("no-bank").Where(happened => happened.Event == "reorganization")
            .Should().ContainSingle(happened => happened.Node == 3)
            .Which.Text.Should().Be("disconnects 1 and connects 2 after block 6");

    [Fact]
    public void A_payment_whose_block_has_lost_comes_into_another_one() =>
        Play("final").Where(happened => happened.Text.Contains("payment") || happened.Event == "pays")
            .Select(happened => happened.Text).Should().Equal(
                "pays node 1 5.00", "node 3 finds block 6, with a payment",
                "returns a payment to the mempool", "node 1 finds block 8, with a payment");

    private static IReadOnlyList<OpenEvent> Play(string lesson)
    {
        IReadOnlyList<OpenEvent> events =
            OpenFilm.Play(Lesson.All.Single(one => one.Name == lesson).Script, out string? violation);
        violation.Should().BeNull();
        return events;
    }
}
