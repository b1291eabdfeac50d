using Blockchain.Lab.Exams;

namespace Blockchain.Tests.Lab;

public sealed class SideBySideTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    [Fact]
    public void Results_come_in_order_even_if_a_later_one_is_known_first()
    {
        using ManualResetEventSlim third = new(Environment.ProcessorCount == 1);

        SideBySide.Run(50, Work, default).Should().Equal(Enumerable.Range(0, 50));

        int Work(int index)
        {
            if (index == 2)
            {
                third.Set();
            }

            return index > 0 || third.Wait(Patience) ? index : -1;
        }
    }

    [Fact]
    public void A_result_does_not_wait_for_later_ones()
    {
        using ManualResetEventSlim seen = new();

        foreach (bool isInTime in SideBySide.Run(2, index => index == 0 || seen.Wait(Patience), default))
        {
            isInTime.Should().BeTrue();
            seen.Set();
        }
    }

    [Fact]
    public void A_fault_is_thrown_as_it_is_after_the_earlier_results()
    {
        List<int> results = [];
        IEnumerable<int> run = SideBySide.Run(9, index => index == 3 ? throw new IOException() : index, default);

        run.Invoking(results.AddRange).Should().Throw<IOException>();

        results.Should().Equal(0, 1, 2);
    }

    [Fact]
    public void Cancellation_begins_no_more_and_waits_for_those_under_way()
    {
        using CancellationTokenSource stop = new();
        (int begun, int ended) = (0, 0);

        SideBySide.Run(10_000, Work, stop.Token).Invoking(it => it.Count())
            .Should().Throw<OperationCanceledException>();

        ended.Should().Be(begun).And.BeInRange(1, Environment.ProcessorCount);

        int Work(int index)
        {
            Interlocked.Increment(ref begun);
            stop.Cancel();
            return Interlocked.Increment(ref ended);
        }
    }
}
