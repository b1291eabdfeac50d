using Blockchain.Client.Lectures;
using Blockchain.Core.Tracing;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Tests.Bank.Listener;

public sealed class StepReporterTests
{
    [Slow]
    [Fact]
    public async Task A_slow_bank_never_holds_up_the_client_and_learns_which_steps_are_missing()
    {
        using FlakyBank bank = new();
        BankClock clock = new(TimeProvider.System);
        clock.Observe(0, DateTimeOffset.UtcNow, TimeSpan.Zero);
        StepReporter reporter = new(bank, clock, TimeProvider.System);
        ClientStep step = new(0, 1, null, [], []);
        for (int i = 0; i < StepReporter.Capacity + 10; i++)
        {
            reporter.Record(step);
        }

        bank.OnBatch = batch =>
        {
            if (bank.Batches.Count == 1)
            {
                reporter.Record(step);
                throw new HttpRequestException();
            }

            if (batch.First - bank.Batches[0].First + batch.Lines.Length > StepReporter.Capacity)
            {
                reporter.Stop();
            }
        };
        await reporter.RunAsync().WaitAsync(TimeSpan.FromMinutes(1));

        bank.Batches.Should().OnlyContain(batch => batch.Fits());
        bank.Batches.Skip(1).SelectMany(batch => batch.Lines.Select((_, i) => batch.First - bank.Batches[0].First + i))
            .Should().Equal([.. Enumerable.Range(0, StepReporter.Capacity), StepReporter.Capacity + 10]);
    }

    [Fact]
    public void After_a_suspension_the_banks_time_is_unknown_until_a_new_poll()
    {
        SuspendedTime time = new();
        BankClock clock = new(time);
        DateTimeOffset before = time.Wall;
        clock.Observe(1_000, before, TimeSpan.Zero);

        time.Wall += TimeSpan.FromSeconds(20);
        clock.IsStale.Should().BeTrue();
        clock.Observe(1_100, before, TimeSpan.Zero);
        clock.IsStale.Should().BeTrue("that response was waiting while the phone slept");
        clock.Observe(21_000, time.Wall, TimeSpan.Zero);

        (clock.IsStale, clock.NowMs).Should().Be((false, 21_000));
    }

    private sealed class SuspendedTime : TimeProvider
    {
        public DateTimeOffset Wall { get; set; } = DateTimeOffset.UnixEpoch;

        public override DateTimeOffset GetUtcNow() => Wall;

        public override long GetTimestamp() => 0;
    }

    private sealed class FlakyBank : IClassApi
    {
        public List<StepBatch> Batches { get; } = [];

        public Action<StepBatch> OnBatch { get; set; } = null!;

        public Task<ClassBoard?> GetBoardAsync(int delayMs, long? vote, int? choice, CancellationToken cancel) =>
            throw new NotSupportedException();

        public Task ReportAsync(StepBatch batch, CancellationToken cancellationToken)
        {
            Batches.Add(batch);
            OnBatch(batch);
            return Task.CompletedTask;
        }

        public void Dispose()
        {
        }
    }
}
