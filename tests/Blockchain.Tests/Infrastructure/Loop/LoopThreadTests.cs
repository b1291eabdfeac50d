using System.Threading.Channels;
using Blockchain.Infrastructure.Loop;

namespace Blockchain.Tests.Infrastructure.Loop;

public sealed class LoopThreadTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private readonly Channel<bool> _inbox =
        Channel.CreateUnbounded<bool>(new UnboundedChannelOptions { AllowSynchronousContinuations = true });

    [Fact]
    public async Task A_lender_runs_its_own_item_and_no_other()
    {
        (await RunAsync(2, () =>
        {
            using LoopThread.Loan loan = LoopThread.Lend();
            _inbox.Writer.TryWrite(false);
        })).Should().Equal("poster, borrowed", "pool");
    }

    [Fact]
    public void A_loan_is_good_for_one_turn()
    {
        using (LoopThread.Lend())
        {
            (LoopThread.TakeTurn(64), LoopThread.TakeTurn(64), LoopThread.IsBorrowed).Should().Be((1, 0, true));
        }

        (LoopThread.TakeTurn(64), LoopThread.IsBorrowed).Should().Be((64, false));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_listener_that_waits_inline_continues_only_when_the_loop_says_so(bool hasEvent)
    {
        Broadcast<string> events = new();
        using Broadcast<string>.Listener listener = events.Follow(happened => happened == "mine");
        Task waiting = listener.WaitInlineAsync();
        events.Publish("another's");
        events.ResumeWaiters();

        (hasEvent ? () => events.Publish("mine") : (Action)(() => listener.Complete()))();
        waiting.IsCompleted.Should().BeFalse();
        events.ResumeWaiters();

        (waiting.IsCompleted, listener.WaitInlineAsync().IsCompleted).Should().Be((true, true));
    }

    [Fact]
    public async Task A_poster_that_does_not_lend_runs_nothing() =>
        (await RunAsync(1, () => _inbox.Writer.TryWrite(false))).Should().Equal("pool");

    [Fact]
    public async Task The_loop_can_leave_in_the_middle_of_an_item()
    {
        (await RunAsync(1, () =>
        {
            using LoopThread.Loan loan = LoopThread.Lend();
            _inbox.Writer.TryWrite(true);
        })).Should().Equal("pool");
    }

    /// <summary>Has a thread outside the pool start a loop and wake it. Each item posts the next.</summary>
    private Task<List<string>> RunAsync(int items, Action post) => Task.Factory.StartNew(
        () =>
        {
            Task<List<string>> loop = LoopAsync(items);
            post();
            LoopThread.IsBorrowed.Should().BeFalse("the loan has ended");
            return loop;
        },
        CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default).Unwrap().WaitAsync(Patience);

    private async Task<List<string>> LoopAsync(int items)
    {
        List<string> places = [];
        while (places.Count < items && await LoopThread.WaitAsync(_inbox.Reader))
        {
            if (LoopThread.TakeTurn(1) == 0 || !_inbox.Reader.TryRead(out bool blocks))
            {
                continue;
            }

            if (blocks)
            {
                await LoopThread.LeaveAsync();
            }

            string thread = Thread.CurrentThread.IsThreadPoolThread ? "pool" : "poster";
            places.Add(LoopThread.IsBorrowed ? $"{thread}, borrowed" : thread);
            _inbox.Writer.TryWrite(false);
        }

        return places;
    }
}
