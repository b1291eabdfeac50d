namespace Blockchain.Core.Ledger;

/// <summary>
/// Decides the outcomes of transfers (FORMAT.md, rules 16 to 26), for ordering, replay, recovery and previews.
/// It never changes the ledger: the effects of a request's earlier transfers go into an overlay, which is discarded.
/// </summary>
internal sealed class Evaluator(LedgerState ledger)
{
    private readonly Dictionary<int, long> _moved = [];
    private readonly Dictionary<(int Account, string Key), Transfer> _paid = [];
    private readonly Dictionary<TransferId, Refundable> _refundable = [];
    private readonly Dictionary<int, Mandate> _mandates = [];
    private readonly Dictionary<(int Collector, string Key), (Transfer Claim, TransferId? Payment)> _claims = [];

    /// <summary>The outcomes of a request that comes next. In an atomic batch that fails, each failed row keeps its
    /// reason and the others abort with it.</summary>
    /// <param name="hasSuspendedPayer">Takes the position of a row.</param>
    public static Outcome[] Evaluate(
        IReadOnlyList<Transfer> request, LedgerState ledger, Predicate<int>? hasSuspendedPayer = null)
    {
        Evaluator overlay = new(ledger);
        Outcome[] outcomes = new Outcome[request.Count];
        for (int i = 0; i < outcomes.Length; i++)
        {
            outcomes[i] = overlay.Decide(request[i], hasSuspendedPayer?.Invoke(i) == true);
            if (outcomes[i] == Outcome.Success && i + 1 < outcomes.Length)
            {
                overlay.Apply(request[i]);
            }
            else if (FailedCollection.IsMadeBy(request[i], outcomes[i]))
            {
                overlay._claims[(request[i].To, request[i].PaymentKey)] = (request[i], null);
            }
        }

        return request[0].Terms is TransferTerms.Atomic && Array.Exists(outcomes, each => each != Outcome.Success)
            ? Array.ConvertAll(outcomes, static each => each == Outcome.Success ? Outcome.BatchAborted : each)
            : outcomes;
    }

    /// <summary>Whether a request that comes next records the outcomes that the rules give.</summary>
    public static bool Confirms(IReadOnlyList<Block> request, LedgerState ledger)
    {
        Block.Payment[] rows = [.. request.Cast<Block.Payment>()];
        return Evaluate([.. rows.Select(row => row.Transfer)], ledger, i => rows[i].Outcome == Outcome.PayerSuspended)
            .SequenceEqual(rows.Select(row => row.Outcome));
    }

    /// <summary>The outcome of a setting other than an approval, in a ledger with this many accounts.</summary>
    public static Outcome DecideOwnSetting(Setting setting, int owner, int accounts)
    {
        bool isValid = setting switch
        {
            Setting.Allow allow => allow.Amount.Minor is >= 0 and <= Limits.AmountMinor,
            Setting.Guardians { Threshold: var threshold, Members: var members } =>
                threshold >= Math.Min(1, members.Length) && threshold <= members.Length
                && members.Length <= Limits.Guardians && members.SequenceEqual(members.Distinct().Order()),
            _ => true,
        };
        return !isValid ? Outcome.InvalidSetting
            : setting.Accounts.Contains(owner) ? Outcome.SelfTransfer
            : setting.Accounts.Any(id => id < 1 || id > accounts) ? Outcome.UnknownAccount
            : Outcome.Success;
    }

    /// <summary>The outcome of a transfer after the ledger and the overlay.</summary>
    public Outcome Decide(Transfer transfer, bool isPayerSuspended)
    {
        bool hasClaims = ledger.Format >= Block.ClaimFormat;
        Outcome outcome = (transfer.PaymentKey.Length > 0 ? DecideKey(transfer) : null)
            ?? (hasClaims || transfer.Terms?.Format >= Block.ClaimFormat ? DecideClaim(transfer) : null)
            ?? (transfer.Terms is Setting setting ? DecideSetting(transfer, setting) : DecidePayment(transfer));
        return isPayerSuspended && hasClaims && outcome == Outcome.Success && transfer.Terms is TransferTerms.Collection
            ? Outcome.PayerSuspended
            : outcome;
    }

    private Outcome? DecideClaim(Transfer transfer)
    {
        if (FindClaim(transfer.Signer, transfer.PaymentKey) is var (own, isOwed))
        {
            return !FailedCollection.IsMeant(own, transfer) ? Outcome.PaymentKeyUsed : isOwed ? null : Outcome.NotOwed;
        }

        return transfer.Terms switch
        {
            TransferTerms.ClaimPayment terms when FindClaim(transfer.To, terms.Claim) is (var claim, true)
                && (claim.From, claim.Amount) == (transfer.From, transfer.Amount) => null,
            TransferTerms.ClaimPayment or Setting.EndClaim => Outcome.NotOwed,
            _ => null,
        };
    }

    private (Transfer Claim, bool IsOpen)? FindClaim(int collector, string key)
    {
        if (key.Length == 0)
        {
            return null;
        }

        (Transfer? claim, TransferId? payment) = _claims.TryGetValue((collector, key), out var changed) ? changed
            : ledger.Collections.FindClaim(collector, key) is { } known ? (known.Transfer, known.Payment?.Id)
            : default;
        return claim is null ? null : (claim, payment is not { } id || FindReversible(id)?.Remaining == Money.Zero);
    }

    private Outcome? DecideKey(Transfer transfer)
    {
        if (_paid.TryGetValue((transfer.Signer, transfer.PaymentKey), out Transfer? sibling))
        {
            // A row of an atomic batch is not paid until the whole batch is.
            return transfer.Terms is TransferTerms.Atomic
                ? Outcome.PaymentKeyUsed
                : LedgerState.DecideRetry(transfer, sibling);
        }

        return ledger.FindPaid(transfer.Signer, transfer.PaymentKey) is { } paid
            ? LedgerState.DecideRetry(transfer, paid)
            : null;
    }

    private Outcome DecidePayment(Transfer transfer)
    {
        if (!transfer.Amount.IsTransferable)
        {
            return Outcome.InvalidAmount;
        }

        if (transfer.To == transfer.From)
        {
            return Outcome.SelfTransfer;
        }

        Account? to = ledger.Find(transfer.To);
        bool hasPayee = transfer.HasPayee ? to is not null : transfer.To == Limits.Bank;
        if (!hasPayee || ledger.Find(transfer.From) is not { } from)
        {
            return Outcome.UnknownAccount;
        }

        if (from.IsClosed || to is { IsClosed: true } || ledger.Find(transfer.Signer) is { IsClosed: true })
        {
            return Outcome.AccountClosed;
        }

        Outcome terms = transfer.Terms switch
        {
            TransferTerms.Refund refund => DecideRefund(transfer, refund.Original),
            TransferTerms.Correction correction => DecideCorrection(transfer, correction),
            TransferTerms.Collection when transfer.Amount.Minor
                > MandateOf(from.Id).Allowances.GetValueOrDefault(transfer.To).Remaining.Minor =>
                Outcome.AllowanceExceeded,
            _ => Outcome.Success,
        };
        long available = from.Balance.Minor + _moved.GetValueOrDefault(from.Id) + from.CreditLimit.Minor;
        return terms == Outcome.Success && transfer.Amount.Minor > available ? Outcome.InsufficientFunds : terms;
    }

    private Outcome DecideRefund(Transfer refund, TransferId id) =>
        FindReversible(id) is not { } original || (original.Payee, original.Payer) != (refund.From, refund.To)
            ? Outcome.NotRefundable
        : refund.Amount.Minor > original.Remaining.Minor ? Outcome.RefundExceeded
        : Outcome.Success;

    private Outcome DecideCorrection(Transfer transfer, TransferTerms.Correction terms)
    {
        Outcome outcome = DecideRefund(transfer, terms.Deposit);
        if (outcome != Outcome.Success || terms.Signer == transfer.From)
        {
            return outcome;
        }

        Mandate mandate = MandateOf(transfer.From);
        Money remaining = FindReversible(terms.Deposit)!.Value.Less(transfer.Amount).Remaining;
        return !mandate.Guardians.Members.Contains(terms.Signer) ? Outcome.NotGuardian
            : !mandate.IsApproved(new Setting.ApproveCorrection(transfer.From, terms.Deposit, remaining))
                ? Outcome.NotApproved
            : Outcome.Success;
    }

    private Outcome DecideSetting(Transfer transfer, Setting setting) =>
        transfer.Amount != Money.Zero ? Outcome.InvalidAmount
        : transfer.To != Limits.Bank || ledger.Find(transfer.From) is not { } signer ? Outcome.UnknownAccount
        : signer.IsClosed ? Outcome.AccountClosed
        : setting is Setting.Approval approval ? DecideApproval(signer.Id, approval)
        : DecideOwnSetting(setting, signer.Id, ledger.Accounts.Count);

    private Outcome DecideApproval(int guardian, Setting.Approval approval) => approval switch
    {
        _ when ledger.Find(approval.Account) is null => Outcome.UnknownAccount,
        _ when ledger.Find(approval.Account)!.IsClosed => Outcome.AccountClosed,
        _ when !MandateOf(approval.Account).Guardians.Members.Contains(guardian) => Outcome.NotGuardian,
        Setting.ApproveKey key => ledger.HasKey(key.Key) ? Outcome.InvalidSetting : Outcome.Success,
        Setting.ApproveCorrection correction
            when FindReversible(correction.Deposit) is { Payer: Limits.Bank } deposit
                && deposit.Payee == approval.Account =>
            correction.Remaining.Minor < deposit.Remaining.Minor ? Outcome.Success : Outcome.RefundExceeded,
        _ => Outcome.NotRefundable,
    };

    private Mandate MandateOf(int account) => _mandates.GetValueOrDefault(account) ?? ledger.Find(account)!.Mandate;

    private Refundable? FindReversible(TransferId id) =>
        _refundable.TryGetValue(id, out Refundable changed) ? changed : ledger.FindReversible(id);

    private void Apply(Transfer transfer)
    {
        _moved[transfer.From] = _moved.GetValueOrDefault(transfer.From) - transfer.Amount.Minor;
        _moved[transfer.To] = _moved.GetValueOrDefault(transfer.To) + transfer.Amount.Minor;
        if (transfer.PaymentKey.Length > 0)
        {
            _paid[(transfer.Signer, transfer.PaymentKey)] = transfer;
        }

        if (Mandate.ChangedBy(transfer) is { } account)
        {
            _mandates[account] = MandateOf(account).After(transfer);
        }

        if (transfer.Terms is TransferTerms.ClaimPayment { Claim: var key })
        {
            _claims[(transfer.To, key)] = (FindClaim(transfer.To, key)!.Value.Claim, transfer.Id);
        }

        if (transfer.RefundOf is { } original)
        {
            _refundable[original] = FindReversible(original)!.Value.Less(transfer.Amount);
        }
        else if (transfer.Terms is TransferTerms.Collection)
        {
            // No other transfer of a request can be refunded by the request's signer.
            _refundable[transfer.Id] = new Refundable(transfer.From, transfer.To, transfer.Amount);
        }
    }
}
