using Blockchain.Tests.Overload;

namespace Blockchain.Tests.Simulator;

[Slow]
public sealed class OverloadTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(4)]
    public void Sixty_clients_on_two_processors_share_views_and_none_is_evicted(int slowdown)
    {
        ClassOutcome outcome = ClassSimulation.Run(seed: 1, clients: 60, cores: 2, slowdown);

        (outcome.Paid, outcome.Agreeing, outcome.Evictions).Should().Be((60, 60, 0));
        outcome.Views.Should().BeLessThanOrEqualTo(30);
    }

    [Fact]
    public void Sixty_clients_all_pay_even_when_each_stalls_for_several_leases()
    {
        ClassOutcome outcome = ClassSimulation.Run(seed: 1, clients: 60, cores: 2, slowdown: 14);

        (outcome.Paid, outcome.Agreeing).Should().Be((60, 60));
        outcome.Views.Should().BeLessThanOrEqualTo(60);
    }

    [LongFact]
    [Trait("Stage", "simulations")]
    public void The_largest_group_joins_and_pays()
    {
        ClassOutcome outcome = ClassSimulation.Run(seed: 1, clients: 256, cores: 2);

        (outcome.Paid, outcome.Agreeing).Should().Be((256, 256));
    }
}
