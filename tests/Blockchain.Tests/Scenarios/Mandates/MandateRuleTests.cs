using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Tests.Format;
using Blockchain.Tests.Scenarios.Bookkeeping;
using static Blockchain.Core.Ledger.Outcome;

namespace Blockchain.Tests.Scenarios.Mandates;

/// <summary>Rules 18 to 23 of FORMAT.md. The independent ledger must agree with every outcome.</summary>
public sealed class MandateRuleTests : IDisposable
{
    private readonly SampleBooks _books = SampleBooks.InFormat4();

    private LedgerState State => _books.State;

    public void Dispose()
    {
        IndependentLedger independent = new();
        _books.Blocks.ForEach(block => independent.Add(block.Canonical.ToArray()));
        independent.Balances.Values.Should().Equal(State.Accounts.Select(account => account.Balance.Minor));
    }

    [Fact]
    public void An_idempotency_key_belongs_to_the_signer_and_covers_the_payer_and_the_terms()
    {
        Expect(
            (Allow(2, 1, 5_00, "k"), Success),
            (Allow(2, 1, 5_00, "k"), AlreadyPaid),
            (Allow(2, 1, 5_01, "k"), PaymentKeyUsed),
            (_books.Collection(2, 1, 1_00, "k"), Success),
            (_books.Collection(2, 1, 1_00, "k"), AlreadyPaid),
            (_books.Collection(3, 1, 1_00, "k"), PaymentKeyUsed),
            (_books.Plain(1, 2, 1_00, "k"), PaymentKeyUsed),
            (Allow(2, 1, 5_00, "k"), AlreadyPaid));

        State.Find(2)!.Mandate.Allowances[1].Should().Be(new Allowance(new Money(4_00), new Money(1_00)));
    }

    [Fact]
    public void A_collection_stays_within_the_allowance_and_the_funds()
    {
        Transfer dues = _books.Collection(2, 1, 4_00);

        Expect(
            (_books.Collection(2, 1, 1), AllowanceExceeded),
            (Allow(2, 1, 7_00), Success),
            (_books.Collection(2, 3, 1), AllowanceExceeded),
            (_books.Collection(1, 2, 1), AllowanceExceeded),
            (_books.Collection(2, 1, 0), InvalidAmount),
            (_books.Collection(1, 1, 1), SelfTransfer),
            (_books.Collection(0, 1, 1), UnknownAccount),
            (_books.Collection(9, 1, 1), UnknownAccount),
            (_books.Collection(2, 1, 7_01), AllowanceExceeded),
            (_books.Collection(2, 1, 6_01), InsufficientFunds),
            (dues, Success),
            (_books.Refund(dues.Id, 1, 2, 4_00), Success),
            (_books.Collection(2, 1, 3_01), AllowanceExceeded),
            (_books.Collection(2, 1, 1_00), Success),
            (Allow(2, 1, 0), Success),
            (_books.Collection(2, 1, 1), AllowanceExceeded));

        _books.Balances.Should().Be("20.00 5.00 5.00");
    }

    [Fact]
    public void An_owner_corrects_only_a_deposit_to_the_own_account_and_never_more_than_it()
    {
        TransferId deposit = Deposit(3, 10_00);
        Transfer first = _books.Correction(deposit, 3, 3, 4_00);

        Expect(
            (_books.Correction(_books.OldTransfer, 3, 3, 1), NotRefundable),
            (_books.Correction(deposit, 2, 2, 1), NotRefundable),
            (_books.Correction(deposit, 9, 2, 1), UnknownAccount),
            (_books.Correction(deposit, 3, 3, 1) with { To = 1 }, UnknownAccount),
            (_books.Refund(deposit, 3, 0, 1), UnknownAccount),
            (first, Success),
            (_books.Correction(first.Id, 3, 3, 1), NotRefundable),
            (_books.Correction(deposit, 3, 3, 6_01), RefundExceeded),
            (_books.Plain(3, 1, 6_00), Success),
            (_books.Correction(deposit, 3, 3, 6_00), InsufficientFunds));

        $"{State.Deposits} {State.Withdrawals} {State.Total}".Should().Be("36.00 0.00 36.00");
    }

    [Fact]
    public void Guardians_correct_a_deposit_once_enough_have_approved_the_same_result()
    {
        TransferId deposit = Deposit(3, 10_00);

        Expect(
            (Correct(9_00), NotGuardian),
            (Approve(1, 1_00), NotGuardian),
            (Guardians(3, 2, 1, 2), Success),
            (Approve(1, 10_00), RefundExceeded),
            (_books.Set(1, new Setting.ApproveCorrection(3, _books.OldTransfer, Money.Zero)), NotRefundable),
            (Approve(1, 1_00), Success),
            (Approve(1, 1_00), Success),
            (Correct(9_00), NotApproved),
            (Approve(2, 2_00), Success),
            (Correct(9_00), NotApproved),
            (Approve(2, 1_00), Success),
            (_books.Correction(deposit, 3, 3, 1_00), Success),
            (Correct(8_00), NotApproved),
            (Approve(1, 1_00), Success),
            (Approve(2, 1_00), Success),
            (Correct(7_00), NotApproved),
            (Correct(8_00), Success),
            (Correct(1_00), NotApproved));

        _books.Balances.Should().Be("19.00 6.00 6.00");

        Transfer Correct(long minor) => _books.Correction(deposit, 3, 1, minor);

        Transfer Approve(int guardian, long remaining) =>
            _books.Set(guardian, new Setting.ApproveCorrection(3, deposit, new Money(remaining)));
    }

    [Fact]
    public void A_setting_moves_no_money_and_names_only_other_accounts()
    {
        Expect(
            (Allow(1, 2, 1) with { Amount = new Money(1) }, InvalidAmount),
            (Allow(1, 2, 1) with { To = 2 }, UnknownAccount),
            (Allow(1, 1, Limits.AmountMinor + 1), InvalidSetting),
            (Allow(1, 1, 1), SelfTransfer),
            (Allow(1, 0, 0), UnknownAccount),
            (Allow(1, 2, Limits.AmountMinor), Success),
            (Guardians(1, 0, 2), InvalidSetting),
            (Guardians(1, 1), InvalidSetting),
            (Guardians(1, 3, 2, 3), InvalidSetting),
            (Guardians(1, 2, 2, 2), InvalidSetting),
            (Guardians(1, 1, 3, 2), InvalidSetting),
            (Guardians(1, 1, 1, 9), SelfTransfer),
            (Guardians(1, 1, 2, 9), UnknownAccount),
            (Guardians(1, 0), Success),
            (_books.Set(1, new Setting.DisplayName("María García")), Success));

        _books.Balances.Should().Be("19.00 6.00 5.00");
        State.Find(1)!.Mandate.DisplayName.Should().Be("María García");
    }

    [Fact]
    public void A_closed_account_neither_acts_nor_is_acted_for()
    {
        TransferId deposit = Deposit(2, 1_00);
        Expect(
            (Allow(3, 1, 1_00), Success), (Guardians(3, 1, 1), Success), (Guardians(2, 1, 3), Success),
            (_books.Set(3, new Setting.ApproveCorrection(2, deposit, Money.Zero)), Success),
            (_books.Withdrawal(3, 5_00), Success));
        _books.Order(new OperatorOrder.Close(3));

        Expect(
            (_books.Collection(3, 1, 1), AccountClosed),
            (Allow(3, 1, 0), AccountClosed),
            (ApproveKey(1, 3, _books.NewKey()), AccountClosed),
            (_books.Correction(deposit, 2, 3, 1_00), AccountClosed));
    }

    [Fact]
    public void A_recovered_account_keeps_its_balance_mandate_and_idempotency_keys()
    {
        (PublicKey old, PublicKey key, PublicKey other) = (State.Find(3)!.PublicKey, _books.NewKey(), _books.NewKey());
        Expect(
            (_books.Plain(3, 1, 1_00, "rent"), Success),
            (Guardians(3, 2, 1, 2), Success),
            (ApproveKey(1, 9, key), UnknownAccount),
            (ApproveKey(3, 3, key), NotGuardian),
            (ApproveKey(1, 3, State.Find(1)!.PublicKey), InvalidSetting),
            (ApproveKey(1, 3, key), Success),
            (ApproveKey(1, 3, other), Success),
            (ApproveKey(2, 3, key), Success));
        State.Find(3)!.Mandate.ApprovedKeys.Should().BeEmpty("the first guardian has replaced its approval");
        Expect((ApproveKey(1, 3, key), Success));

        _books.ChangeView([new NewKey(3, key, default)]);

        (State.FindOwner(key)?.Id, State.FindOwner(old)).Should().Be((3, null));
        State.Find(3)!.Mandate.Approvals.Should().BeEmpty();
        Expect(
            (_books.Plain(3, 1, 1_00, "rent"), AlreadyPaid), (_books.Plain(3, 1, 4_00), Success),
            (ApproveKey(1, 3, old), InvalidSetting), (ApproveKey(1, 3, other), Success));
    }

    [Fact]
    public void An_imported_account_starts_on_its_terms_and_is_managed_until_its_first_key()
    {
        _books.ChangeView(
            [], _books.Imported(new(4, new(9_00), new(5_00), "María", new(1, [1, 5]), new(1, new Money(3_00)))),
            _books.Imported(new(5, default, default, "", Setting.Guardians.None, null), deposit: 2_00));

        Expect(
            (_books.Collection(4, 1, 1), InsufficientFunds), (_books.Plain(1, 4, 8_00), Success),
            (_books.Collection(4, 1, 3_01), AllowanceExceeded), (_books.Collection(4, 1, 3_00), Success),
            (ApproveKey(5, 4, _books.NewKey()), Success));
        _books.ChangeView([_books.Rotation(5, _books.NewKey())]);

        $"{_books.Balances} = {State.Deposits}".Should().Be("14.00 6.00 5.00 -4.00 2.00 = 23.00");
        State.Accounts.Where(account => account.IsManaged).Select(account => account.Id).Should().Equal(4);
    }

    [Fact]
    public void An_import_with_a_bad_row_is_refused_as_a_whole()
    {
        OpeningTerms terms = new(5, default, default, "", Setting.Guardians.None, null);
        ImportedAccount first = _books.Imported(terms with { Account = 4 });
        ImportedAccount second = _books.Imported(terms);
        Money excess = new(Limits.AmountMinor + 1);
        OpeningTerms[] badTerms =
        [
            terms with { Account = 6 }, terms with { Debt = excess }, terms with { CreditLimit = excess },
            terms with { Guardians = new(1, [5]) }, terms with { Guardians = new(1, [6]) },
            terms with { Guardians = new(2, [4]) }, terms with { Allowance = new(6, new Money(1)) },
        ];
        NewAccount[] badAccounts =
        [
            second.Account with { Name = "MEMBER-4" }, second.Account with { Name = "client-1" },
            second.Account with { PublicKey = first.Account.PublicKey }, second.Account with { Deposit = excess },
        ];

        State.CanImport([first, second]).Should().BeTrue();
        badTerms.Should().NotContain(bad => CanImport(first, second, second.Account, bad));
        badAccounts.Should().NotContain(bad => CanImport(first, second, bad, terms));
    }

    [Fact]
    public void The_bank_refuses_these_terms_in_format_3_and_from_anyone_but_their_signer()
    {
        SampleBooks old = new();
        SignedRequest mixed = _books.Sign(_books.Plain(2, 1, 1), _books.Collection(2, 1, 1));

        old.Bank.Apply(1, old.Sign(Allow(1, 2, 1)), true).Should().Be(new ApplyResult.Refused(Refusal.Malformed));
        _books.Bank.Apply(2, mixed, true).Should().Be(new ApplyResult.Refused(Refusal.BadSignature));
    }

    private bool CanImport(ImportedAccount first, ImportedAccount second, NewAccount account, OpeningTerms terms) =>
        State.CanImport([first, second with { Account = account, Terms = terms }]);

    private void Expect(params (Transfer Transfer, Outcome Outcome)[] rows) =>
        rows.Select(row => _books.Pay(row.Transfer)[0]).ToArray().Should().Equal(rows.Select(row => row.Outcome));

    private TransferId Deposit(int account, long minor)
    {
        OperatorOrder.Deposit deposit = _books.Deposit(account, minor);
        _books.Order(deposit);
        return deposit.Id;
    }

    private Transfer Allow(int owner, int collector, long minor, string key = "") =>
        _books.Set(owner, new Setting.Allow(collector, new Money(minor)), key);

    private Transfer Guardians(int owner, int threshold, params int[] members) =>
        _books.Set(owner, new Setting.Guardians(threshold, [.. members]));

    private Transfer ApproveKey(int guardian, int account, PublicKey key) =>
        _books.Set(guardian, new Setting.ApproveKey(account, key));
}
