namespace Blockchain.Core.Ledger;

/// <summary>
/// Decides the outcomes of transfers (FORMAT.md, rules 16 and 17). Ordering, replay, recovery and previews all use it.
/// It never changes the ledger: the effects of a request's earlier transfers go into an overlay, which is discarded.
/// </summary>
internal sealed class Evaluator(LedgerState ledger)
{
    private readonly Dictionary<int, long> _moved = [];
    private readonly Dictionary<(int Account, string Key), Transfer> _paid = [];
    private readonly Dictionary<TransferId, Refundable> _refundable = [];

    /// <summary>The outcomes of a request that comes next. In an atomic batch that fails, each failed row keeps its
    /// reason and the others abort with it.</summary>
    public static Outcome[] Evaluate(IReadOnlyList<Transfer> request, LedgerState ledger)
    {
        Evaluator overlay = new(ledger);
        Outcome[] outcomes = new Outcome[request.Count];
        for (int i = 0; i < outcomes.Length; i++)
        {
            outcomes[i] = overlay.Decide(request[i]);
            if (outcomes[i] == Outcome.Success && i + 1 < outcomes.Length)
            {
                overlay.Apply(request[i]);
            }
        }

        return request[0].Terms is TransferTerms.Atomic && Array.Exists(outcomes, each => each != Outcome.Success)
            ? Array.ConvertAll(outcomes, static each => each == Outcome.Success ? Outcome.BatchAborted : each)
            : outcomes;
    }

    /// <summary>Whether a request that comes next records the outcomes that the rules give.</summary>
    public static bool Confirms(IReadOnlyList<Block> request, LedgerState ledger) =>
        Evaluate([.. request.Cast<Block.Payment>().Select(row => row.Transfer)], ledger)
            .SequenceEqual(request.Cast<Block.Payment>().Select(row => row.Outcome));

    /// <summary>The outcome of a transfer after the ledger and the overlay.</summary>
    public Outcome Decide(Transfer transfer)
    {
        if (transfer.PaymentKey.Length > 0 && DecideKey(transfer) is { } used)
        {
            return used;
        }

        if (!transfer.Amount.IsTransferable)
        {
            return Outcome.InvalidAmount;
        }

        if (transfer.To == transfer.From)
        {
            return Outcome.SelfTransfer;
        }

        Account? to = ledger.Find(transfer.To);
        bool hasPayee = transfer.Terms is TransferTerms.Withdrawal ? transfer.To == Limits.Bank : to is not null;
        if (!hasPayee || ledger.Find(transfer.From) is not { } from)
        {
            return Outcome.UnknownAccount;
        }

        if (from.IsClosed || to is { IsClosed: true })
        {
            return Outcome.AccountClosed;
        }

        Outcome terms = transfer.RefundOf is { } original ? DecideRefund(transfer, original) : Outcome.Success;
        long available = from.Balance.Minor + _moved.GetValueOrDefault(from.Id) + from.CreditLimit.Minor;
        return terms == Outcome.Success && transfer.Amount.Minor > available ? Outcome.InsufficientFunds : terms;
    }

    private Outcome? DecideKey(Transfer transfer)
    {
        if (_paid.TryGetValue((transfer.From, transfer.PaymentKey), out Transfer? sibling))
        {
            // A row of an atomic batch is not paid until the whole batch is.
            return transfer.Terms is TransferTerms.Atomic
                ? Outcome.PaymentKeyUsed
                : LedgerState.DecideRetry(transfer, sibling);
        }

        return ledger.FindPaid(transfer.From, transfer.PaymentKey) is { } paid
            ? LedgerState.DecideRetry(transfer, paid)
            : null;
    }

    private Outcome DecideRefund(Transfer refund, TransferId id) =>
        FindRefundable(id) is not { } original || (original.Payee, original.Payer) != (refund.From, refund.To)
            ? Outcome.NotRefundable
        : refund.Amount.Minor > original.Remaining.Minor ? Outcome.RefundExceeded
        : Outcome.Success;

    private Refundable? FindRefundable(TransferId id) =>
        _refundable.TryGetValue(id, out Refundable changed) ? changed : ledger.FindRefundable(id);

    private void Apply(Transfer transfer)
    {
        _moved[transfer.From] = _moved.GetValueOrDefault(transfer.From) - transfer.Amount.Minor;
        if (transfer.PaymentKey.Length > 0)
        {
            _paid[(transfer.From, transfer.PaymentKey)] = transfer;
        }

        if (transfer.RefundOf is { } original)
        {
            _refundable[original] = FindRefundable(original)!.Value.Less(transfer.Amount);
        }
    }
}
