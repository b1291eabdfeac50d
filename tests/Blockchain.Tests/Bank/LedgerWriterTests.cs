using System.Threading.Channels;
using Blockchain.Bank.Service;
using Blockchain.Bank.Store;
using Blockchain.Core.Protocol;
using Blockchain.Tests.Audit;

namespace Blockchain.Tests.Bank;

/// <summary>Group commit: what is committed together, and what is not committed at all.</summary>
public sealed class LedgerWriterTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);
    private readonly Channel<LedgerBatch> _persisted = Channel.CreateUnbounded<LedgerBatch>();
    private readonly SlowStore _store = new(new MemoryLedgerStore());
    private readonly SampleLedger _sample = SampleLedger.Create();
    private int _added;

    [Fact]
    public async Task What_gathers_during_a_commit_goes_into_the_next()
    {
        LedgerWriter writer = Create();
        Task running = writer.RunAsync();
        await HoldFirstAsync(writer);
        writer.Add(Next());
        writer.Add(Next());
        _store.Release();

        (await TakeAsync()).Blocks.Should().HaveCount(1);
        (await TakeAsync()).Blocks.Should().HaveCount(2);
        writer.Complete();
        await running.WaitAsync(Patience);
        writer.Commits.Should().Be(2);
    }

    [Fact]
    public async Task What_was_handed_over_is_committed_before_the_end_and_dropped_after_a_fault()
    {
        LedgerWriter writer = Create();
        writer.Add(Next());
        writer.Complete();
        await writer.RunAsync().WaitAsync(Patience);
        _store.Count.Should().Be(1);

        LedgerWriter abandoned = Create();
        abandoned.Add(Next());
        abandoned.Abandon();
        await abandoned.RunAsync().WaitAsync(Patience);
        _store.Count.Should().Be(1);
    }

    /// <summary>The sample begins with five blocks of the bank; then client 2 pays, client 3 twice, and client 1 three
    /// times.</summary>
    [Fact]
    public async Task A_commit_waits_for_the_next_who_pays_but_not_for_one_who_pays_alone()
    {
        LedgerWriter writer = Create(Timeout.InfiniteTimeSpan);
        for (int i = 0; i < 7; i++)
        {
            writer.Add(Next());
        }

        Task running = writer.RunAsync();
        (await TakeAsync()).Blocks.Should().HaveCount(7);
        writer.Add(Next());
        (await TakeAsync()).Blocks.Should().HaveCount(1, "client 3 pays again, and nobody else does");

        writer.Add(Next());
        Task<LedgerBatch> next = TakeAsync();
        SpinWait.SpinUntil(() => writer.Delays == 1, Patience).Should().BeTrue("client 3 may be about to pay, too");
        writer.Waiting.Should().Be(1);
        next.IsCompleted.Should().BeFalse();
        writer.Add(Next());
        (await next).Blocks.Should().HaveCount(2);
        writer.Complete();
        await running.WaitAsync(Patience);
    }

    private LedgerWriter Create(TimeSpan moment = default) =>
        new(_store, batch => _persisted.Writer.TryWrite(batch), moment);

    /// <summary>Has a first commit under way until the store is released.</summary>
    private async Task HoldFirstAsync(LedgerWriter writer)
    {
        _store.Hold();
        writer.Add(Next());
        while (writer.Waiting > 0)
        {
            await Task.Yield();
        }
    }

    private BankOutput.Persist Next()
    {
        int index = _added++;
        return new BankOutput.Persist(index, [_sample.Blocks[index]], [_sample.Hashes()[index]]);
    }

    private async Task<LedgerBatch> TakeAsync() => await _persisted.Reader.ReadAsync().AsTask().WaitAsync(Patience);
}
