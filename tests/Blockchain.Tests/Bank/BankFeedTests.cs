using Blockchain.Bank.Prompt;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Microsoft.Extensions.Time.Testing;

namespace Blockchain.Tests.Bank;

/// <summary>Nothing is printed until a test ends, as with a terminal that is paused.</summary>
public sealed class BankFeedTests : IAsyncLifetime
{
    private readonly FakeTimeProvider _time = new();
    private readonly MemoryLedgerStore _store = new();
    private readonly BankWorld _world;
    private readonly BankFeed _feed;
    private BankClient _alice = null!;
    private long _clock = 20;

    public BankFeedTests() => (_world, _feed) = (new BankWorld(_store), new BankFeed(_time));

    public async ValueTask InitializeAsync()
    {
        _alice = (await _world.JoinAsync("alice", "bob"))[0];
        await _world.Service.ReadAsync(_ => _world.Service.Observer = _feed, default);
    }

    public async ValueTask DisposeAsync()
    {
        await _world.DisposeAsync();
        _feed.Dispose();
        _store.Dispose();
    }

    [Fact]
    public async Task Each_transfer_of_a_commit_has_its_own_outcome_and_balances()
    {
        await PayAsync(4_00, 7_00, 1_00);
        await PayAsync(2_00);

        (await PrintAsync()).Should().Equal(
            "(20,1) alice pays bob 4.00: SUCCESS   now alice 6.00, bob 14.00",
            "(20,1)#1 alice pays bob 7.00: ABORT INSUFFICIENT_FUNDS",
            "(20,1)#2 alice pays bob 1.00: SUCCESS   now alice 5.00, bob 15.00",
            "(21,1) alice pays bob 2.00: SUCCESS   now alice 3.00, bob 17.00");
    }

    [Fact]
    public async Task Transfers_are_counted_while_the_load_lasts()
    {
        await PayAsync(1);
        await PayAsync([.. Enumerable.Repeat(1L, BankFeed.MaxShown), 99_00]);
        _time.Advance(BankFeed.Period);
        await PayAsync(1);
        _time.Advance(BankFeed.Period);
        await PayAsync(1);
        _time.Advance(BankFeed.Period);

        (await PrintAsync()).Should().Equal(
            "(20,1) alice pays bob 0.01: SUCCESS   now alice 9.99, bob 10.01",
            "summary of 11 transfers: 10 SUCCESS, 1 ABORT",
            "summary of 1 transfer: 1 SUCCESS, 0 ABORT",
            "(23,1) alice pays bob 0.01: SUCCESS   now alice 9.87, bob 10.13");
    }

    [Fact]
    public async Task A_full_feed_drops_its_oldest_lines_and_does_not_stop_the_ledger()
    {
        for (int i = 0; i < BankFeed.Capacity; i++)
        {
            _feed.OnEvent(new BankEvent.Restored(1, i, 1), Wording.Numbers);
        }

        await PayAsync(1, 2);

        List<string> lines = await PrintAsync();
        lines.Should().HaveCount(BankFeed.Capacity + 1);
        lines[0].Should().StartWith("skipped 2 lines");
        lines[^1].Should().EndWith("now alice 9.97, bob 10.03");
    }

    private async Task PayAsync(params long[] amounts)
    {
        var (epoch, count) = await _world.Service.ReadAsync(bank => (bank.View!.Epoch, bank.DurableCount), default);
        _alice.Apply(_alice.Pay(epoch, _clock++, 2, amounts));
        await _alice.ExpectAsync<FromBank.Durable>(durable => durable.Index >= count);
    }

    private async Task<List<string>> PrintAsync()
    {
        List<string> lines = [];
        _feed.Dispose();
        await _feed.PrintAsync(line => lines.Add(line.Split("  ", 2)[^1]), default);
        return lines;
    }
}
