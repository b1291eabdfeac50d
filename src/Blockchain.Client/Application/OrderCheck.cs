using Blockchain.Bookkeeping.Lists;
using Blockchain.Client.Files;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Client.Application;

/// <summary>What the ledger says about an order before it is submitted.</summary>
/// <param name="Transfer">The transfer that the order asks for. It has no id yet.</param>
internal sealed record OrderCheck(Transfer Transfer)
{
    public Rejection? Rejection { get; init; }

    public KeyUse Key { get; private init; } = KeyUse.New;

    /// <summary>Whether the payee is this account or an unknown account number.</summary>
    public bool HasInvalidPayee { get; private init; }

    /// <summary>Whether to submit it. The event loop rejects an invalid payee itself, which reports it in the events
    /// and the history file.</summary>
    public bool IsNew => this is { Key.State: KeyState.New, Rejection: null } or { HasInvalidPayee: true };

    /// <summary>How this collection's claim has been ended, or is about to be; null if it has not.</summary>
    public Setting.EndClaim? Ending => Key is { State: KeyState.Conflict, First: { Terms: Setting.EndClaim end } first }
        && Transfer.Terms is TransferTerms.Collection && FailedCollection.IsMeant(Transfer, first) ? end : null;

    public string? Warning { get; init; }

    /// <summary>Whether <see cref="Warning"/> says that it may have been paid by hand.</summary>
    public bool HasDoubt { get; init; }

    /// <summary>The paid <see cref="UnreportedTwins"/> in spite of which the user wants it booked.</summary>
    public TransferId[] AcceptedTwins { get; init; } = [];

    public string? PayeeWarning { get; private init; }

    public static OrderCheck Of(
        TransferOrder order, ClientProcess process, IdempotencyResolver keys, KeyLookalikes lookalikes)
    {
        OrderCheck check = Check(order, process, keys, lookalikes);
        return check with { PayeeWarning = MisleadingName(order, process.Ledger) ?? Suspension(check, process) };
    }

    private static OrderCheck Check(
        TransferOrder order, ClientProcess process, IdempotencyResolver keys, KeyLookalikes lookalikes)
    {
        LedgerState ledger = process.Ledger;
        int? to = TransferOrder.Resolve(order.To, ledger);
        OrderCheck check = new(order.ToTransfer(process.Id, to ?? 0));
        if (keys.FindHeld(order.Key) is { } held && keys.FindFirst(order.Key) is null)
        {
            return check with { Rejection = held.Rejection };
        }

        if (to is null)
        {
            return check with { Rejection = Rejection.NoSuchAccount(order.To, process.Id != 0) };
        }

        SubmitFault? fault = ledger.Find(process.Id) is null ? SubmitFault.NoAccount
            : to == process.Id ? SubmitFault.SelfTransfer
            : ledger.Find(to.Value) is null && check.Transfer.HasPayee ? SubmitFault.UnknownAccount
            : null;
        if (fault is { } reason)
        {
            return check with { Rejection = Rejection.Of(reason), HasInvalidPayee = reason != SubmitFault.NoAccount };
        }

        if (order.Key.Length == 0)
        {
            return order.Memo.Contains("--key", StringComparison.OrdinalIgnoreCase)
                ? check with { Warning = "--key is part of the memo, so this transfer has no idempotency key." }
                : check;
        }

        KeyUse use = keys.Resolve(check.Transfer, ledger);
        (Rejection? rejection, string? warning) = use.State switch
        {
            KeyState.New when FindPayout(check.Transfer, ledger) is { } taken => (taken, null),
            KeyState.New => lookalikes.Check(check.Transfer, keys, ledger),
            KeyState.Conflict => (Conflict(check.Transfer, use, ledger), null),
            _ => default,
        };
        return check with { Key = use, Rejection = rejection, Warning = warning };
    }

    private static string? MisleadingName(TransferOrder order, LedgerState ledger) =>
        TransferOrder.NumberOf(order.To) is { } number && ledger.Find(number) is { } payee
            && ledger.FindNamed(ClientFolder.NumberedName(number)) is { } other && other.Id != number
            ? $"account {number} is {payee.Name}; {other.Name} is account {other.Id}."
            : null;

    private static string? Suspension(OrderCheck check, ClientProcess process) =>
        check.Transfer.To is var to && to != process.Id && process.Suspended.Contains(to)
            ? $"{Wording.With(process.Ledger).Client(to)} is suspended, and cannot use this money until it is resumed."
            : null;

    // Keys are otherwise each account's own, but the link to a payout may have reached two.
    private static Rejection? FindPayout(Transfer order, LedgerState ledger) =>
        order.Terms is TransferTerms.Withdrawal && PayoutKeys.Is(order.PaymentKey)
        && ledger.Outflows.FirstOrDefault(each => each.Terms is TransferTerms.Withdrawal
            && (each.PaymentKey, each.Amount) == (order.PaymentKey, order.Amount)) is { } first
            ? new Rejection(
                RejectionCode.KeyConflict,
                $"{ledger.Find(first.From)!.Name} has already withdrawn this payout. If it was this account's money, "
                    + "tell your treasurer.")
            : null;

    private static Rejection Conflict(Transfer order, KeyUse use, LedgerState ledger)
    {
        (Transfer first, string key) = (use.First!, order.PaymentKey);
        if (DescribeClaim(first, ledger) is { } claim)
        {
            return new Rejection(RejectionCode.KeyConflict, $"the idempotency key {key} belongs to {claim}");
        }

        string described = KeyLookalikes.Describe(first, ledger);
        return new Rejection(
            RejectionCode.KeyConflict,
            KeyUse.Of(order with { Memo = first.Memo }, ledger, first).IsRetry
                ? $"{key} is already {(use.Block is null ? "pending" : "paid")} ({described}); only the memo differs: "
                    + $"\"{first.Memo}\" was recorded. Use that memo, or a new key to pay again."
                : $"the idempotency key {key} belongs to another transfer ({described}). Another key would pay "
                    + "this one as well.");
    }

    private static string? DescribeClaim(Transfer first, LedgerState ledger)
    {
        string memo = first.Memo is "" ? "" : $" for \"{Wording.Plain(first.Memo)}\"";
        return first.Terms switch
        {
            Setting.EndClaim end => $"{end.Amount} from {ledger.Find(end.Payer)!.Name}{memo}, which was "
                + $"{(end.IsPaid ? "marked as paid" : "forgiven")}. Only a new key would collect it.",
            TransferTerms.Collection when ledger.Collections.FindFailure(first.To, first.PaymentKey) is not null =>
                $"the unpaid {first.Amount} from {ledger.Find(first.From)!.Name}{memo}{Sent()}. Anything else needs a "
                    + "new key. If it replaces that collection, forgive that one first.",
            _ => null,
        };

        string? Sent() => ledger.Collections.FindHistory(first.From, first.To)!.SumTransfers(ledger)[first.PaymentKey]
            is { Total: > 0 } sent ? $", which the {sent.Sum} sent since may have paid" : null;
    }
}
