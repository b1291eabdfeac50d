using Blockchain.Cli.Member;
using Blockchain.Core.Tracing;
using Blockchain.Host.Http;

namespace Blockchain.Tests.Listener;

public sealed class StepReporterTests
{
    [Fact]
    public async Task A_slow_bank_never_holds_up_the_client_and_learns_which_steps_are_missing()
    {
        using FlakyBank bank = new();
        StepReporter reporter = new(bank, new BankClock(TimeProvider.System), TimeProvider.System);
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
