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

    private LedgerWriter Create() => new(_store, batch => _persisted.Writer.TryWrite(batch));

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
