using Blockchain.Benchmarks.Runs;
using Blockchain.Infrastructure;

namespace Blockchain.IntegrationTests.Cli;

public sealed class RunSummaryTests
{
    private readonly RunSummary _summary = new();

    [Fact]
    public void A_run_that_exceeds_a_limit_counts()
    {
        _summary.TryAdd(ExitCode.Done, ["""{"ms":2}"""]);
        _summary.TryAdd(ExitCode.Failed, ["""{"ms":90}"""]).Should().BeTrue();
        _summary.TryAdd(ExitCode.Done, ["""{"ms":1}"""]);

        _summary.Complete.Select(row => (row.Min, row.Median, row.Max)).Should().Equal((1, 2, 90));
        _summary.ExitCodes.Should().Equal(ExitCode.Done, ExitCode.Failed, ExitCode.Done);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    public void A_figure_that_one_run_lacks_has_no_median(int interrupted)
    {
        string[] whole = ["""{"join":1,"pay":2}""", """{"join":3}"""];

        for (int run = 0; run < 3; run++)
        {
            _summary.TryAdd(ExitCode.Failed, run == interrupted ? ["""{"join":1}"""] : whole);
        }

        _summary.Complete.Select(row => (row.Case, row.Figure)).Should().Equal(("1", "join"));
        _summary.Incomplete.Select(row => (row.Case, row.Figure)).Should().Equal(("1", "pay"), ("2", "join"));
    }

    [Fact]
    public void A_run_with_wrong_balances_is_refused()
    {
        _summary.TryAdd(ExitCode.Integrity, ["""{"ms":1}"""]).Should().BeFalse();

        _summary.Complete.Should().BeEmpty();
    }
}
