using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Tests.Audit;
using static Blockchain.Core.Ledger.Outcome;

namespace Blockchain.Tests.Scenarios.Bookkeeping;

/// <summary>What a restored bank takes from a client after the last checkpoint.</summary>
public sealed class BookkeepingRecoveryTests
{
    private readonly SampleBooks _books = new();

    [Fact]
    public void A_request_is_recovered_whole_or_not_at_all()
    {
        _books.Order(_books.Deposit(3, 2_00));
        Transfer[] request =
        [
            _books.Refund(_books.OldTransfer, 3, 2, 3_00, "r"), _books.Refund(_books.OldTransfer, 3, 2, 3_00, "r"),
            _books.Refund(_books.OldTransfer, 3, 2, 3_00), _books.Withdrawal(3, 4_01), _books.Plain(3, 1, 1, "r"),
        ];
        Outcome[] outcomes = [Success, AlreadyPaid, RefundExceeded, InsufficientFunds, PaymentKeyUsed];
        Transfer plain = _books.Plain(1, 2, 1);

        for (int i = 1; i < outcomes.Length; i++)
        {
            Recover(_books.Forge(request, [.. outcomes[..i], Success, .. outcomes[(i + 1)..]])).Should().Be(0);
        }

        Recover(_books.Forge([plain, plain], Success, Success)).Should().Be(0);
        Recover(_books.Forge(SampleBooks.Atomic(plain, _books.Plain(1, 2, 99_00)), Success, InsufficientFunds))
            .Should().Be(0);
        Recover(_books.Forge(request, outcomes)).Should().Be(request.Length);
    }

    [Fact]
    public void A_booking_time_far_in_the_future_is_not_recovered()
    {
        _books.Bank.UnixMs += (long)TimeSpan.FromDays(2).TotalMilliseconds;

        Recover(_books.Forge([_books.Plain(1, 2, 1)], Success)).Should().Be(0);
    }

    [Fact]
    public void A_restore_tries_again_after_the_banks_clock_is_corrected()
    {
        _books.Bank.UnixMs += (long)TimeSpan.FromDays(2).TotalMilliseconds;
        Block[] blocks = _books.Forge([_books.Plain(1, 2, 1)], Success);
        long from = _books.State.Count;
        LedgerRecovery recovery = new(_books.State, new(_books.State, new EcdsaP256()), _ => { }, (_, _, _) => { })
        {
            InsistsOn = _ => true,
        };
        recovery.Offer(1, default, from + 1, null);

        foreach ((long clock, int recovered) in new[] { (0L, 0), (_books.Bank.UnixMs, 1) })
        {
            recovery.UnixMs = clock;
            recovery.TryStart(haveClientsReported: true).Should().BeTrue();
            recovery.Receive(new BankInput.Fetched(from - 1, [_books.Blocks[^1], .. blocks]), 0);
            recovery.Receive(new BankInput.Fetched(from + 1, []), 0);
            _books.State.Count.Should().Be(from + recovered);
        }
    }

    [Fact]
    public void A_deposit_is_recovered_only_with_the_banks_signature()
    {
        OperatorBlock deposit = _books.Sign(_books.Deposit(1, 1));
        Block view = new Block.View(
            deposit.Epoch + 1, deposit.Key with { Seq = 1 }, deposit.UnixMs, [], _books.State.BankKey)
        { Format = 3 };

        Recover([_books.Sign(deposit.Order, SampleLedger.NewKey()), view]).Should().Be(0);
        Recover([deposit, view]).Should().Be(2);
    }

    private long Recover(Block[] blocks)
    {
        long from = _books.State.Count;
        RecoveredGroups groups = new(_books.State, new EcdsaP256()) { AcceptsViews = true };
        LedgerRecovery recovery = new(_books.State, groups, _ => { }, (_, _, _) => { }) { UnixMs = 5_000 };
        recovery.Offer(1, default, from + blocks.Length, null);
        recovery.TryStart(haveClientsReported: true);
        recovery.Receive(new BankInput.Fetched(from - 1, [_books.Blocks[^1], .. blocks]), 0);
        recovery.Receive(new BankInput.Fetched(from + blocks.Length, []), 0);
        return _books.State.Count - from;
    }
}
