using Blockchain.WebUi.Feed;

namespace Blockchain.WebTests.Feed;

public sealed class StepLogTests
{
    private readonly StepLog _feed = new();

    [Fact]
    public async Task Whoever_has_seen_some_lines_gets_the_others()
    {
        _feed.Add("a");
        StepPage first = _feed.After(0);
        first.More.IsCompleted.Should().BeFalse();
        _feed.Add("b");
        await first.More;

        _feed.After(1).Should().BeEquivalentTo(new { First = 2L, Lines = new[] { "b" } });
    }

    [Fact]
    public void The_latest_lines_are_kept_and_their_numbers_stay()
    {
        for (int i = 1; i <= StepLog.Capacity + 5; i++)
        {
            _feed.Add($"{i}");
        }

        StepPage all = _feed.After(2);

        all.First.Should().Be(6);
        all.Lines.Should().HaveCount(StepLog.Capacity).And.StartWith("6").And.EndWith($"{StepLog.Capacity + 5}");
    }
}
