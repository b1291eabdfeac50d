using Blockchain.Bank.Admin;
using Blockchain.Bank.Service;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Http;
using Microsoft.Extensions.Time.Testing;

namespace Blockchain.Tests.Bank;

/// <summary>An order waits for the disk and for the members, and for no timer: time stands still here.</summary>
public sealed class OrderWaitTests : IAsyncLifetime
{
    private readonly FakeTimeProvider _time = new(DateTimeOffset.UtcNow);
    private readonly SlowStore _store = new(new MemoryLedgerStore());
    private BankWorld _world = null!;
    private BankClient _alice = null!;

    private BankService Service => _world.Service;

    public async ValueTask InitializeAsync()
    {
        _world = new BankWorld(_store, _time);
        _alice = (await _world.JoinAsync("alice"))[0];
    }

    public ValueTask DisposeAsync()
    {
        _store.Release();
        return _world.DisposeAsync();
    }

    [Fact]
    public async Task A_deposit_is_answered_as_soon_as_it_is_on_disk()
    {
        _store.Hold();
        Task<BookingDto> deposit = await BeginDepositAsync();
        deposit.IsCompleted.Should().BeFalse();

        _store.Release();

        (await deposit.WaitAsync(BankWorld.Patience)).Block.Should().BeLessThan(_store.Count);
    }

    [Fact]
    public async Task The_next_deposit_is_booked_as_soon_as_the_members_have_had_their_turn()
    {
        await (await BeginDepositAsync()).WaitAsync(BankWorld.Patience);
        long count = _store.Count;
        Task<BookingDto> next = await BeginDepositAsync();
        (await Service.ReadAsync(bank => bank.Ledger.Count, default)).Should().Be(count);

        int epoch = await Service.ReadAsync(bank => bank.Ledger.Epoch, default);
        Service.TryReceive(new BankInput.Received(_alice.Id, new ToBank.Heartbeat(epoch, count), true));

        (await next.WaitAsync(BankWorld.Patience)).Block.Should().Be(count);
    }

    [Fact]
    public async Task A_deposit_that_waits_for_a_lost_store_is_unconfirmed_at_the_next_tick()
    {
        _store.Hold();
        Task<BookingDto> deposit = await BeginDepositAsync();

        _store.IsTakenOver = true;
        _time.Advance(TimeSpan.FromMilliseconds(HostTiming.BankTickMs));

        await deposit.Awaiting(it => it.WaitAsync(BankWorld.Patience)).Should().ThrowAsync<BankBusyException>()
            .WithMessage("the outcome is unknown*");
    }

    /// <summary>Returns once the deposit has been answered, or is waiting.</summary>
    private async Task<Task<BookingDto>> BeginDepositAsync()
    {
        Task<BookingDto> deposit = new Bookkeeper(Service, (bank, name) => AccountLookup.Require(bank.Ledger, name))
            .DepositAsync(new DepositBody("alice", "1", null, null), default);
        for (int turn = 0; turn < 100; turn++)
        {
            await Service.CatchUpAsync();
        }

        return deposit;
    }
}
