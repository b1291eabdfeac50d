using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Tests.Format;
using static Blockchain.Core.Ledger.Outcome;
using static Blockchain.Tests.Scenarios.Bookkeeping.SampleBooks;

namespace Blockchain.Tests.Scenarios.Bookkeeping;

public sealed class BookkeepingRuleTests
{
    private readonly SampleBooks _books = new();

    [Fact]
    public void Balances_sum_to_deposits_minus_withdrawals()
    {
        _books.Order(_books.Deposit(2, 4_00));

        _books.Pay(_books.Withdrawal(2, 10_01), _books.Withdrawal(2, 7_00, "w"), _books.Withdrawal(2, 7_00, "w"))
            .Should().Equal(InsufficientFunds, Success, AlreadyPaid);
        _books.Pay(_books.Plain(2, 0, 1), _books.Withdrawal(2, 1) with { To = 1 })
            .Should().Equal(UnknownAccount, UnknownAccount);
        $"{_books.State.Deposits} {_books.State.Withdrawals} {_books.State.Total}".Should().Be("34.00 7.00 27.00");
    }

    [Fact]
    public void A_lowered_limit_stops_spending_but_not_repayment()
    {
        _books.Order(new OperatorOrder.Limit(3, new Money(2_00)));
        _books.Pay(_books.Plain(3, 1, 7_01), _books.Plain(3, 1, 7_00)).Should().Equal(InsufficientFunds, Success);
        _books.Order(new OperatorOrder.Limit(3, Money.Zero));

        _books.Pay(_books.Plain(1, 3, 1_00)).Should().Equal(Success);
        _books.Pay(_books.Plain(3, 1, 1)).Should().Equal(InsufficientFunds);
        _books.Balances.Should().Be("25.00 6.00 -1.00");
    }

    [Fact]
    public void An_aborted_batch_moves_nothing_and_uses_no_key()
    {
        Pay("b").Should().Equal(BatchAborted, InsufficientFunds, BatchAborted);
        _books.Order(_books.Deposit(3, 2_00));
        Pay("a").Should().Equal(BatchAborted, PaymentKeyUsed, BatchAborted);
        _books.Balances.Should().Be("19.00 6.00 7.00");
        Pay("b").Should().Equal(Success, Success, Success);
        _books.Order(_books.Deposit(3, 7_00));
        Pay("b").Should().Equal(AlreadyPaid, AlreadyPaid, BatchAborted);
        _books.Balances.Should().Be("25.00 7.00 7.00");

        IReadOnlyList<Outcome> Pay(string key) =>
            _books.Pay(Atomic(_books.Plain(3, 1, 3_00, "a"), _books.Plain(3, 1, 3_00, key), _books.Plain(3, 2, 1_00)));
    }

    [Fact]
    public void The_bank_refuses_malformed_batches_and_terms_in_format_2()
    {
        Transfer[] rows = [.. Enumerable.Range(0, Limits.AtomicTransfers + 1).Select(_ => _books.Plain(1, 2, 1))];
        Transfer[] pair = Atomic(rows[..2]);
        ApplyResult malformed = new ApplyResult.Refused(Refusal.Malformed);
        SampleBooks old = new(upgrade: false);

        foreach (Transfer[] bad in new[] { pair[..1], [pair[0], rows[2]], [rows[2], .. pair], Atomic(rows) })
        {
            _books.Bank.Apply(1, _books.Sign(bad), true).Should().Be(malformed);
        }

        old.Bank.Apply(1, old.Sign(pair), true).Should().Be(malformed);
    }

    [Fact]
    public void Only_the_payee_refunds_and_never_more_than_the_original()
    {
        TransferId id = _books.OldTransfer;
        Transfer first = _books.Refund(id, 3, 2, 2_00, "r");

        _books.Pay(first, _books.Refund(id, 3, 2, 2_00, "r"), _books.Plain(3, 2, 2_00, "r"), _books.Refund(id, 3, 1, 1))
            .Should().Equal(Success, AlreadyPaid, PaymentKeyUsed, NotRefundable);
        _books.Pay(_books.Refund(id, 3, 2, 3_01), _books.Refund(id, 3, 2, 3_00), _books.Refund(id, 3, 2, 1))
            .Should().Equal(RefundExceeded, Success, RefundExceeded);
        _books.Pay(_books.Refund(first.Id, 2, 3, 1), _books.Refund(id, 2, 3, 1))
            .Should().Equal(NotRefundable, NotRefundable);
    }

    [Fact]
    public void A_closed_account_stays_at_zero_even_with_a_limit()
    {
        _books.Order(new OperatorOrder.Limit(3, new Money(9_00)));
        _books.Pay(_books.Withdrawal(3, 5_00));
        _books.Order(new OperatorOrder.Close(3));

        _books.Pay(_books.Plain(1, 3, 1)).Should().Equal(AccountClosed);
        _books.Pay(_books.Withdrawal(3, 1)).Should().Equal(AccountClosed);
        _books.State.Check(_books.Deposit(3, 1)).Should().Be(LedgerFault.AccountNotOpen);
    }

    [Fact]
    public void Booking_times_stand_still_while_the_banks_clock_is_behind()
    {
        int start = _books.Blocks.Count;
        foreach (long now in new[] { 9_000, 7_000, 9_500 })
        {
            _books.Bank.UnixMs = now;
            _books.Pay(_books.Plain(1, 2, 1));
            _books.Order(_books.Deposit(1, 1));
        }

        _books.Blocks[start..].Select(block => block.BookedMs!.Value)
            .Should().Equal([.. Enumerable.Repeat(9_000L, 6), 9_500, 9_500, 9_500]);
    }

    [Fact]
    public void A_replay_names_the_broken_rule()
    {
        _books.Order(_books.Deposit(1, 1, "slip"));
        Transfer[] batch = Atomic(_books.Plain(1, 2, 1), _books.Plain(1, 2, 1));
        LedgerState state = _books.State;

        state.TryAppend(_books.Sign(_books.Deposit(2, 2, "slip"))).Should().Be(LedgerFault.DuplicateKey);
        state.TryAppend(_books.Sign(new OperatorOrder.Close(1))).Should().Be(LedgerFault.BalanceNotZero);
        state.TryAppend(_books.Forge(batch[1..], Success)[0]).Should().Be(LedgerFault.WrongBatch);
        _books.Bank.UnixMs--;
        state.TryAppend(_books.Forge(batch, Success, Success)[0]).Should().Be(LedgerFault.WrongTime);
    }

    [Fact]
    public void Deposits_stop_before_a_balance_could_overflow()
    {
        int deposits = 0;
        while (_books.State.TryAppend(_books.Bank.Sign(_books.Deposit(1, Limits.AmountMinor), _ => default(Signature)))
            == LedgerFault.None)
        {
            deposits++;
        }

        deposits.Should().Be(4_611);
        _books.State.Total.Minor.Should().BeLessThanOrEqualTo(Limits.IssuedMinor);
        _books.State.Check(new OperatorOrder.Limit(2, new(Limits.AmountMinor))).Should().Be(LedgerFault.WrongAmount);
    }

    [Fact]
    public void The_independent_checker_agrees_on_random_operations()
    {
        Random random = new(30);
        for (int i = 0; i < 400; i++)
        {
            int from = random.Next(1, 4);
            Block.Payment[] earlier = [.. _books.Blocks.OfType<Block.Payment>().Where(one => one.Transfer.To == from)];
            Transfer original = earlier[random.Next(earlier.Length)].Transfer;
            _books.Pay(random.Next(4) switch
            {
                0 => [_books.Withdrawal(from, Amount() / 4, Key()), Row()],
                1 => [_books.Refund(original.Id, from, original.From, Amount(), Key())],
                2 => Atomic(Row(), Row()),
                _ => [Row()],
            });
            if (i % 20 == 0)
            {
                _books.Order(i % 40 == 0 ? _books.Deposit(from, 3_00) : new OperatorOrder.Limit(from, new(Amount())));
            }

            Transfer Row() => _books.Plain(from, random.Next(4), Amount(), Key());
        }

        IndependentLedger independent = new();
        _books.Blocks.ForEach(block => independent.Add(block.Canonical.ToArray()));

        independent.Balances.Values.Should().Equal(_books.State.Accounts.Select(account => account.Balance.Minor));
        _books.Blocks.OfType<Block.Payment>().Select(block => block.Outcome).Distinct()
            .Order().Should()
            .Equal(Enum.GetValues<Outcome>().Where(it => it is <= RefundExceeded and not AccountClosed));

        long Amount() => 2_00 * random.Next(5);

        string Key() => random.Next(3) == 0 ? $"k{random.Next(4)}" : "";
    }
}
