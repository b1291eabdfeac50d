using Blockchain.Bookkeeping.Statements;
using Blockchain.Core.Ledger;
using Blockchain.Tests.Format;
using Blockchain.Tests.Scenarios.Bookkeeping;
using static Blockchain.Core.Ledger.Outcome;

namespace Blockchain.Tests.Scenarios.Mandates;

/// <summary>Rules 24 to 26 of FORMAT.md. Account 1 has a claim of 2.00 on account 2 from format 4, and the independent
/// ledger must agree with every outcome.</summary>
public sealed class ClaimRuleTests : IDisposable
{
    private const long DayMs = 86_400_000;

    private readonly SampleBooks _books = SampleBooks.InFormat4();
    private readonly Transfer _claim;

    public ClaimRuleTests()
    {
        _claim = _books.Collection(2, 1, 2_00, "dues");
        Expect((_claim, AllowanceExceeded), (_books.Set(2, new Setting.Allow(1, new Money(9_00))), Success));
        _books.Bank.Upgrade(Block.ClaimFormat);
        _books.Order(null);
    }

    private bool IsOwed => _books.State.Collections.FindFailure(1, "dues") is not null;

    public void Dispose()
    {
        IndependentLedger independent = new();
        _books.Blocks.ForEach(block => independent.Add(block.Canonical.ToArray()));
        independent.Balances.Values.Should().Equal(_books.State.Accounts.Select(account => account.Balance.Minor));
    }

    [Theory]
    [InlineData("pay", NotOwed, NotOwed, "21.00 4.00 5.00")]
    [InlineData("collect", AlreadyPaid, PaymentKeyUsed, "21.00 4.00 5.00")]
    [InlineData("forgive", PaymentKeyUsed, AlreadyPaid, "19.00 6.00 5.00")]
    public void Whatever_ends_a_claim_first_excludes_the_rest(
        string first, Outcome collecting, Outcome forgiving, string balances)
    {
        Expect(
            (first switch
            {
                "pay" => _books.PayClaim(_claim),
                "collect" => _books.Again(_claim),
                _ => _books.EndClaim(_claim),
            }, Success),
            (_books.PayClaim(_claim), NotOwed), (_books.Again(_claim), collecting),
            (_books.EndClaim(_claim), forgiving));

        (IsOwed, _books.Balances).Should().Be((false, balances));
    }

    [Fact]
    public void Nothing_else_ends_or_changes_it()
    {
        Expect(
            (_books.Plain(1, 2, 2_00, "dues"), PaymentKeyUsed),
            (_books.Set(1, new Setting.DisplayName("Club"), "dues"), PaymentKeyUsed),
            (_books.Collection(3, 1, 2_00, "dues"), PaymentKeyUsed),
            (_books.Collection(2, 1, 1, "dues"), PaymentKeyUsed),
            (_books.Again(_claim) with { Memo = "June" }, PaymentKeyUsed),
            (_books.EndClaim(_claim with { Amount = new Money(1) }), PaymentKeyUsed),
            (_books.EndClaim(_claim with { To = 2, From = 1 }), NotOwed),
            (_books.PayClaim(_claim with { Amount = new Money(1) }), NotOwed),
            (_books.PayClaim(_claim with { From = 3 }), NotOwed),
            (_books.Plain(2, 1, 2_00, "dues"), Success));
        _books.Pay(SampleBooks.Atomic(_books.Plain(1, 3, 1), _books.Plain(1, 3, 1, "dues")))
            .Should().Equal(BatchAborted, PaymentKeyUsed);

        _books.State.Collections.FindFailure(1, "dues")!.Transfer.Should().Be(_claim);
    }

    [Fact]
    public void Only_a_full_refund_reopens_it_and_what_was_sent_meanwhile_still_counts()
    {
        Transfer payment = _books.PayClaim(_claim);
        Expect(
            (payment, Success), (_books.Plain(2, 1, 2_00), Success), (_books.Refund(payment.Id, 1, 2, 1_99), Success),
            (_books.Again(_claim), NotOwed), (_books.Refund(payment.Id, 1, 2, 1), Success));

        IsOwed.Should().BeTrue();
        _books.State.Collections.FindHistory(2, 1)!.SumTransfers(_books.State)["dues"].Sum.Should().Be("2.00");
        Expect((_books.PayClaim(_claim), Success));
    }

    [Fact]
    public void A_full_refund_reopens_it_for_the_rest_of_the_same_request()
    {
        Transfer payment = _books.PayClaim(_claim);
        Expect((payment, Success));

        _books.Pay(_books.Refund(payment.Id, 1, 2, 2_00), _books.Again(_claim)).Should().Equal(Success, Success);
    }

    [Fact]
    public void The_payment_of_one_claim_does_not_hold_another()
    {
        Expect((_books.Collection(2, 1, 99_00, "hall"), AllowanceExceeded), (_books.PayClaim(_claim), Success));

        _books.State.Collections.FindHistory(2, 1)!.SumTransfers(_books.State)["hall"].Total.Should().Be(0);
    }

    [Fact]
    public void Only_a_collection_that_would_succeed_can_abort_for_a_suspended_payer()
    {
        Transfer[] others = [_books.Plain(2, 1, 1), _books.PayClaim(_claim), _books.Collection(3, 1, 1)];

        others.Should().OnlyContain(each => Forge(each) == LedgerFault.WrongOutcome);
        Forge(_books.Collection(2, 1, 1, "hall")).Should().Be(LedgerFault.None);
        _books.State.Collections.FindFailure(1, "hall").Should().NotBeNull();
    }

    [Fact]
    public void Statements_show_forgiveness_and_a_report_what_was_owed_at_its_end()
    {
        _books.Bank.UnixMs = 3 * DayMs;
        Expect((_books.EndClaim(_claim), Success));

        foreach (int account in (int[])[1, 2])
        {
            StatementBuilder statement = new(_books.State, _books.State.Count, account, default);
            _books.Blocks.Index().ToList().ForEach(each => statement.Add(each.Item, each.Index));
            statement.Build().Entries[^1].Should().BeEquivalentTo(
                new { Operation = "FORGIVE", Amount = "0.00", Memo = "2.00 forgiven: März" });
        }

        Report(new DateOnly(1970, 1, 3)).Should().Match("*Unpaid collections*client-2*client-1*2.00*März*");
        Report(new DateOnly(1970, 1, 4)).Should().NotContain("Unpaid");

        string Report(DateOnly to) => StatementFormat.Parse("text")
            .Render(new ReportBuilder(_books.State, _books.State.Count, new Period(null, to)).Build());
    }

    private LedgerFault Forge(Transfer transfer)
    {
        Block block = _books.Forge([transfer], PayerSuspended)[0];
        LedgerFault fault = _books.State.TryAppend(block);
        _books.Blocks.AddRange(fault == LedgerFault.None ? [block] : []);
        return fault;
    }

    private void Expect(params (Transfer Transfer, Outcome Outcome)[] rows) =>
        rows.Select(row => _books.Pay(row.Transfer)[0]).ToArray().Should().Equal(rows.Select(row => row.Outcome));
}
