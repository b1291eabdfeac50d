using Blockchain.Infrastructure.Links;

namespace Blockchain.Tests.Infrastructure.Links;

public sealed class FirstAnswerTests
{
    [Fact]
    public async Task A_place_that_refuses_is_dialled_again_while_another_one_hangs()
    {
        int refusals = 0;

        (string place, MemoryStream link) = await FirstAnswer.TakeAsync(
            ["hangs", "starts"],
            async (place, cancel) =>
            {
                await Task.Delay(place == "hangs" ? Timeout.InfiniteTimeSpan : TimeSpan.Zero, cancel);
                return ++refusals > 2 ? new MemoryStream() : throw new IOException("refused");
            },
            CancellationToken.None).WaitAsync(TimeSpan.FromSeconds(30));

        place.Should().Be("starts");
        refusals.Should().Be(3);
        await link.DisposeAsync();
    }

    [Fact]
    public async Task Cancellation_ends_the_retries_while_another_dial_is_still_ending()
    {
        TaskCompletionSource<MemoryStream> slow = new();

        await Task.Run(async () =>
        {
            Task taking = FirstAnswer.TakeAsync(
                ["quick", "slow"],
                (place, cancel) => place == "slow" ? slow.Task : Task.FromCanceled<MemoryStream>(cancel),
                new CancellationToken(canceled: true));
            slow.SetCanceled();

            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => taking);
        }).WaitAsync(TimeSpan.FromSeconds(30));
    }

    [Fact]
    public async Task When_none_answers_the_last_failure_is_told()
    {
        int dials = 0;

        Func<Task> taking = () => FirstAnswer.TakeAsync<string, MemoryStream>(
            ["a", "b"],
            async (place, _) =>
            {
                dials++;
                await Task.Yield();
                throw new IOException("refused");
            },
            CancellationToken.None);

        await taking.Should().ThrowAsync<IOException>().WithMessage("refused");
        dials.Should().BeGreaterThanOrEqualTo(2);
    }
}
