using Blockchain.Tests.Overload;

namespace Blockchain.Tests.Simulator;

/// <summary>Followers at 100 ms from their bank. Times are in round trips.</summary>
public sealed class DistanceTests
{
    private const int RoundTripMs = 100;

    // A payment that takes longer than the minute until the next one counts as starved.
    private const int StarvedAfter = 60_000 / RoundTripMs;

    [Fact]
    public void A_seed_determines_the_outcome()
    {
        DistanceOutcome Run(ulong seed) => Start(10, seed).PayAndSleep(minutes: 3, meanAwakeMs: 30_000);

        Run(1).Should().Be(Run(1)).And.NotBe(Run(2));
    }

    [Fact]
    public void A_follower_that_pays_alone_needs_two_and_a_half_round_trips()
    {
        DistanceOutcome outcome = Start(60).PayAlone();

        ShouldBeSound(outcome, 60);
        outcome.Worst.Should().BeInRange(1, 2.5);
    }

    [Fact]
    public void Sixty_followers_that_pay_at_once_need_25_round_trips()
    {
        DistanceOutcome outcome = Start(60).PayAtOnce();

        ShouldBeSound(outcome, 60);
        outcome.Worst.Should().BeLessThanOrEqualTo(25);
    }

    [Fact]
    public void Nobody_waits_for_followers_that_freeze_after_paying()
    {
        DistanceOutcome outcome = Start(60).PayAndFreeze();

        ShouldBeSound(outcome, 60);
        outcome.P50.Should().BeLessThanOrEqualTo(3);
        outcome.Worst.Should().BeLessThanOrEqualTo(8);
    }

    [Slow]
    [Fact]
    public void Payments_settle_once_although_followers_often_fall_asleep_during_them()
    {
        DistanceOutcome outcome = Start(30).PayAndSleep(minutes: 10, meanAwakeMs: 60_000, midPaymentPerMille: 500);

        ShouldBeSound(outcome, 30);
        outcome.Interrupted.Should().BePositive();
        outcome.Worst.Should().BeLessThan(StarvedAfter);
    }

    [Fact]
    [Slow]
    public void Three_hundred_followers_that_pay_at_once_need_100_round_trips()
    {
        DistanceOutcome outcome = Start(300).PayAtOnce();

        ShouldBeSound(outcome, 300);
        outcome.Worst.Should().BeLessThanOrEqualTo(100);
    }

    [Fact]
    [Slow]
    public void A_follower_that_wakes_behind_a_long_line_does_not_call_the_bank_unreachable()
    {
        DistanceOutcome outcome =
            Start(300, seed: 2).PayAndSleep(minutes: 6, meanAwakeMs: 60_000, midPaymentPerMille: 500);

        ShouldBeSound(outcome, 300);
    }

    [Fact]
    [Slow]
    public void A_follower_whose_fetch_is_overtaken_does_not_wait_for_peers_that_it_cannot_dial()
    {
        DistanceSimulation simulation = new(seed: 1, followers: 300, roundTripMs: 300);
        simulation.PayAtOnce();

        DistanceOutcome outcome = simulation.PayAndSleep(minutes: 5, midPaymentPerMille: 500);

        ShouldBeSound(outcome, 300);
        outcome.Worst.Should().BeLessThan(100);
    }

    [Fact]
    [Slow]
    public void Lock_messages_per_payment_do_not_grow_from_100_to_1000_followers()
    {
        (DistanceOutcome few, DistanceOutcome many) = (Start(100).PayAtOnce(), Start(1_000).PayAtOnce());

        ShouldBeSound(many, 1_000);

        // The first and the last round are not full, which weighs more in the smaller crowd.
        many.LockMessages.Should().BeInRange(1, few.LockMessages * 1.1);
    }

    [LongFact]
    [Trait("Stage", "simulations")]
    public void Three_hundred_followers_pay_every_minute_and_sleep_for_an_hour()
    {
        DistanceOutcome outcome = Start(300).PayAndSleep(minutes: 60);

        ShouldBeSound(outcome, 300);
        outcome.Interrupted.Should().BePositive();
        outcome.Worst.Should().BeLessThan(StarvedAfter);
    }

    private static DistanceSimulation Start(int followers, ulong seed = 1) => new(seed, followers, RoundTripMs);

    private static void ShouldBeSound(DistanceOutcome outcome, int followers)
    {
        outcome.Payments.Should().BePositive();
        outcome.Should().Be(
            outcome with { SettledOnce = outcome.Payments, Unreachable = 0, Faults = 0, Agreeing = followers });
    }
}
