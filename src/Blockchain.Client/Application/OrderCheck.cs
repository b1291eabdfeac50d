using Blockchain.Client.Files;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Host.Terminal;

namespace Blockchain.Client.Application;

/// <summary>What the ledger says about an order before it is submitted.</summary>
/// <param name="To">The payee's account.</param>
internal sealed record OrderCheck(int To)
{
    public Rejection? Rejection { get; private init; }

    /// <summary>The same transfer, already paid or pending under the same key.</summary>
    public Transfer? Original { get; private init; }

    /// <summary>The block of <see cref="Original"/>; null while it is pending.</summary>
    public long? PaidAt { get; private init; }

    /// <summary>Whether the payee is this account or an unknown account number.</summary>
    public bool HasInvalidPayee { get; private init; }

    public string? Warning { get; private init; }

    public string? PayeeWarning { get; private init; }

    /// <param name="fromSpreadsheet">Whether a spreadsheet may have reformatted the key.</param>
    public static OrderCheck Of(TransferOrder order, ClientProcess process, KeyIndex keys, bool fromSpreadsheet) =>
        Check(order, process, keys, fromSpreadsheet) with { PayeeWarning = MisleadingName(order, process.Ledger) };

    private static OrderCheck Check(TransferOrder order, ClientProcess process, KeyIndex keys, bool fromSpreadsheet)
    {
        LedgerState ledger = process.Ledger;
        if (TransferOrder.Resolve(order.To, ledger) is not { } to)
        {
            return new(0) { Rejection = Rejection.NoSuchAccount(order.To, process.Id != 0) };
        }

        SubmitFault? fault = ledger.Find(process.Id) is null ? SubmitFault.NoAccount
            : to == process.Id ? SubmitFault.SelfTransfer
            : ledger.Find(to) is null && order.Terms is not TransferTerms.Withdrawal ? SubmitFault.UnknownAccount
            : null;
        if (fault is not null)
        {
            return new(to) { Rejection = Rejection.Of(fault.Value), HasInvalidPayee = fault != SubmitFault.NoAccount };
        }

        if (order.Key.Length == 0 && order.Memo.Contains("--key", StringComparison.OrdinalIgnoreCase))
        {
            return new(to) { Warning = "--key is part of the memo, so this transfer has no idempotency key." };
        }

        Transfer[] matches = order.Key.Length == 0 ? [] : [.. keys.Matching(order.Key)];
        return matches.Length == 0 ? new(to)
            : Array.Find(matches, match => match.PaymentKey == order.Key) is { } original
                ? Retry(order, to, original, ledger)
                : Lookalike(order, to, matches, ledger, fromSpreadsheet);
    }

    private static string? MisleadingName(TransferOrder order, LedgerState ledger) =>
        TransferOrder.NumberOf(order.To) is { } number && ledger.Find(number) is { } payee
            && ledger.FindNamed(ClientFolder.NumberedName(number)) is { } other && other.Id != number
            ? $"account {number} is {payee.Name}; {other.Name} is account {other.Id}."
            : null;

    private static OrderCheck Retry(TransferOrder order, int to, Transfer original, LedgerState ledger)
    {
        bool sameMoney = (original.To, original.Amount) == (to, order.Amount)
            && original.RefundOf == (order.Terms as TransferTerms.Refund)?.Original;
        long? paidAt = BlockOf(original, ledger);
        if (sameMoney && original.Memo == order.Memo)
        {
            return new(to) { Original = original, PaidAt = paidAt };
        }

        string message = sameMoney
            ? $"{order.Key} is already {(paidAt is null ? "pending" : "paid")} ({Describe(original, ledger)}); only "
                + $"the memo differs: \"{original.Memo}\" was recorded. Use that memo, or a new key to pay again."
            : $"the idempotency key {order.Key} belongs to another transfer ({Describe(original, ledger)}). "
                + "Choose another key.";
        return new(to) { Rejection = new Rejection(RejectionCode.KeyConflict, message) };
    }

    private static OrderCheck Lookalike(
        TransferOrder order, int to, Transfer[] matches, LedgerState ledger, bool fromSpreadsheet)
    {
        Func<string, string> form = fromSpreadsheet ? KeyForms.Resaved : KeyForms.Visible;
        Transfer? duplicate = Array.Find(matches, match =>
            (match.To, match.Amount) == (to, order.Amount)
                && (form(match.PaymentKey) == form(order.Key)
                    || (fromSpreadsheet && KeyForms.Truncated(match.PaymentKey) == order.Key)));
        if (duplicate is null)
        {
            return new(to)
            {
                Warning = $"the key '{order.Key}' resembles '{matches[0].PaymentKey}' "
                    + $"({Describe(matches[0], ledger)}), but counts as a new key.",
            };
        }

        string cause = KeyForms.Visible(duplicate.PaymentKey) == KeyForms.Visible(order.Key)
            ? "The keys differ only in invisible or lookalike characters."
            : "A spreadsheet may have reformatted the key.";
        return new(to)
        {
            Rejection = new Rejection(
                RejectionCode.KeyLookalike,
                $"'{order.Key}' seems to be paid already as '{duplicate.PaymentKey}' ({Describe(duplicate, ledger)}). "
                    + $"{cause} Use the original key, or a clearly different one to pay again."),
        };
    }

    private static long? BlockOf(Transfer transfer, LedgerState ledger) =>
        ledger.TryFind(transfer.Id, out long index, out _) ? index : null;

    private static string Describe(Transfer transfer, LedgerState ledger) =>
        $"{(BlockOf(transfer, ledger) is { } at ? $"block {at}" : "pending")}: {Wording.With(ledger).Of(transfer)}";
}
