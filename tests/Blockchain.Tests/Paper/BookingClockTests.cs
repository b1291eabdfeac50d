using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Paper;

/// <summary>Which time the bank books.</summary>
public sealed class BookingClockTests
{
    private const long Day = 86_400_000;
    private const long Stored = StoredBank.StoredMs;
    private readonly StoredBank _bank = new();

    private double BookedDays => Math.Round((double)(_bank.Process.Ledger.Bookings.LatestMs - Stored) / Day);

    private IEnumerable<string> Warnings => _bank.Events.OfType<BankEvent.ClockWarning>().Select(w => w.Explanation);

    // All times are days after the stored ledger's last block.
    [Theory]
    [InlineData(3_650, 2, 2, 2, "*3648 days ahead of every client's*")]
    [InlineData(10, 1, 2, 2, "*8 days ahead of every client's*")]
    [InlineData(10, -9_000, 2, 2, "*8 days ahead of every client's*")]
    [InlineData(3_650, 3_650, 2, 3_650, "*clock of bob is 3648 days behind*")]
    [InlineData(2, 400, 2, 2, "*clock of alice is 398 days ahead*")]
    [InlineData(-5, -5, -5, 0, "*ledger is 5 days ahead of the bank's clock*")]
    public void The_bank_books_no_leap_that_all_clients_dispute_and_keeps_serving(
        int bank, int alice, int bob, int booked, string warning)
    {
        _bank.WallMs += bank * Day;
        _bank.Start();

        Connect(1, alice);
        Connect(2, bob);
        _bank.Wait(2_500);
        Order();

        BookedDays.Should().Be(booked);
        _bank.Process.Ledger.Find(1)!.CreditLimit.Should().Be(new Money(1));
        Warnings.Should().ContainSingle().Which.Should().Match(warning);
    }

    [Fact]
    public void A_jump_while_the_bank_runs_is_not_booked_and_ends_with_the_clock_being_corrected()
    {
        _bank.Start();
        Connect(1, 0);
        Connect(2, 0);

        _bank.WallMs += 30 * Day;
        _bank.Wait(100);
        Order();
        BookedDays.Should().Be(0);

        _bank.WallMs -= 30 * Day;
        _bank.Wait(100);
        _bank.Process.ClockWarnings.Should().BeEmpty();
    }

    [Theory]
    [InlineData(179, 179)]
    [InlineData(181, 0)]
    public void With_no_client_a_very_long_leap_waits_for_the_operator(int bank, int booked)
    {
        _bank.WallMs += bank * Day;
        _bank.Start();
        _bank.Wait(10_000);
        _bank.Process.Ledger.Members.Should().BeEmpty("absent members are still removed");
        BookedDays.Should().Be(0, "removing them books no leap");

        Order();
        BookedDays.Should().Be(booked);
        _bank.Process.Ledger.Find(1)!.CreditLimit.Minor.Should().Be(booked == 0 ? 0 : 1);
        Warnings.Should().HaveCount(booked == 0 ? 1 : 0);

        _bank.Step(new BankInput.ConfirmClock(_bank.WallMs));
        Order();
        BookedDays.Should().Be(bank);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(400)]
    public void A_new_client_dates_its_own_account(int client)
    {
        _bank.WallMs += 400 * Day;
        _bank.Start(isEmpty: true);

        JoinRequest join = new("new", TestSignatures.KeyOf("new"), 1, 1, "", null) { UnixMs = Stored + (client * Day) };
        _bank.Step(new BankInput.Join(1, join));
        _bank.Wait(2_000);

        BookedDays.Should().Be(client);
    }

    [Theory]
    [InlineData(3_650, 30)]
    [InlineData(400, 400)]
    public void A_client_that_reports_no_clock_dates_its_transfer_by_paying(int bank, int payer)
    {
        _bank.WallMs += bank * Day;
        _bank.Start();
        _bank.Hello(1);
        _bank.Hello(2);
        Transfer transfer = new(new TransferId(1), 1, 2, new Money(1), "", Stored + (payer * Day));
        SignedRequest request = new(_bank.Process.Ledger.Epoch, new Token(99, 1), [transfer], default);

        _bank.Step(new BankInput.Received(1, new ToBank.Apply(request), SignatureHolds: true));

        BookedDays.Should().Be(payer);
    }

    [Fact]
    public void Reports_from_before_a_suspend_do_not_dispute_the_time_after_it()
    {
        _bank.Start(isEmpty: true);
        Connect(1, 0);

        _bank.WallMs += 3 * Day;
        _bank.Wait(100);
        _bank.Step(new BankInput.Disconnected(1));
        _bank.Wait(2_500);
        Order();

        BookedDays.Should().Be(3);
        Warnings.Should().BeEmpty();
    }

    [Theory]
    [InlineData(-400, 40)]
    [InlineData(20, 20)]
    public void A_slow_client_that_has_left_does_not_date_the_operators_orders(int client, int booked)
    {
        _bank.WallMs += 40 * Day;
        _bank.Start(isEmpty: true);
        _bank.Wait(FailureDetector.ReconnectMs);
        Connect(1, client);
        _bank.Step(new BankInput.Disconnected(1));

        Order();

        BookedDays.Should().Be(booked);
        _bank.Process.Ledger.Find(1)!.CreditLimit.Minor.Should().Be(booked == 40 ? 1 : 0);
        _bank.Process.IsClockUnconfirmed.Should().Be(booked != 40);
    }

    [Fact]
    public void A_bank_that_is_behind_does_not_cap_the_dates_of_earlier_transfers()
    {
        _bank.WallMs += 10 * Day;
        _bank.Start(paidMs: Stored + (40 * Day));
        Connect(1, 40);
        Connect(2, 40);
        _bank.Wait(2_500);
        Order();

        _bank.Process.IsComplete.Should().BeTrue();
        (BookedDays, _bank.Process.Ledger.Format).Should().Be((0, 2));
        Warnings.Should().ContainMatch("*30 days behind a payer's*");

        _bank.WallMs += 30 * Day;
        _bank.Wait(100);
        Order();
        BookedDays.Should().Be(40);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_payer_that_was_ahead_is_capped_once_a_client_or_the_operator_agrees_with_the_bank(bool byClient)
    {
        _bank.WallMs += Day;
        _bank.Start(paidMs: Stored + (400 * Day));
        _bank.Wait(10_000);
        BookedDays.Should().Be(0);

        _bank.Step(byClient
            ? new BankInput.Received(2, new ToBank.WallClock(_bank.WallMs))
            : new BankInput.ConfirmClock(_bank.WallMs));
        Order();

        (BookedDays, _bank.Process.Ledger.Bookings.LatestPayerMs).Should().Be((1, 0));
    }

    [Fact]
    public void A_transfer_dated_in_the_future_does_not_confirm_a_leap()
    {
        _bank.WallMs += 10 * Day;
        _bank.Start(paidMs: Stored + (400 * Day));
        Connect(1, 1);
        Connect(2, 1);

        BookedDays.Should().BeLessThanOrEqualTo(1);
    }

    [Fact]
    public void An_absurd_report_cannot_move_the_time()
    {
        _bank.WallMs += Day;
        _bank.Start();
        _bank.Step(new BankInput.Received(1, new ToBank.WallClock(long.MaxValue)));
        _bank.Hello(1);

        _bank.Wait(10_000);

        BookedDays.Should().Be(1);
    }

    private void Connect(int client, int days)
    {
        _bank.Step(new BankInput.Received(client, new ToBank.WallClock(Stored + (days * Day))));
        _bank.Hello(client);
    }

    private void Order() => _bank.Step(new BankInput.Book(new OperatorOrder.Limit(1, new Money(1))));
}
