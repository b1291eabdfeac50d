using Blockchain.Tests.Overload;

namespace Blockchain.Tests.Simulator;

public sealed class FollowerClassTests
{
    [Fact]
    public void Sixty_followers_that_pay_at_once_all_succeed()
    {
        ClassOutcome outcome = ClassSimulation.RunFollowers(1, 60, cores: 2, slowdown: 1, payers: 60, atOnce: 60);

        (outcome.Paid, outcome.Agreeing, outcome.Evictions).Should().Be((60, 60, 0));
    }

    [Slow]
    [Fact]
    public void More_followers_than_a_view_can_hold_keep_the_ledger_while_five_pay_at_a_time()
    {
        int clients = LongRun.Amount(270, 1_000);

        ClassOutcome outcome = ClassSimulation.RunFollowers(1, clients, cores: 2, slowdown: 1, payers: 20, atOnce: 5);

        (outcome.Paid, outcome.Agreeing, outcome.Evictions).Should().Be((20, clients, 0));
    }
}
