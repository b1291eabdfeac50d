using Blockchain.Bookkeeping.Lists;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Application;

/// <summary>Detects a new idempotency key that may be a damaged copy of a used one.</summary>
/// <param name="FromCsv">Whether a spreadsheet may have reformatted the key as a number.</param>
/// <param name="Confirmed">Whether the user has said that similar keys are new. Those that look the same are
/// still refused.</param>
public sealed record KeyLookalikes(bool FromCsv = false, bool Confirmed = false)
{
    /// <summary>For keys that were typed or sent by a program.</summary>
    public static readonly KeyLookalikes Typed = new();

    public ListTerms Terms { get; init; } = ListTerms.Command;

    /// <summary>Equal for keys that resemble each other.</summary>
    public string FormOf(string key) => FromCsv ? KeyForms.Similar(key) : KeyForms.Retyped(key);

    /// <returns>A rejection if a similar key has the same accounts and amount, and otherwise at most a note.</returns>
    public (Rejection? Rejection, string? Warning) Check(Transfer order, IdempotencyResolver keys, LedgerState ledger)
    {
        string key = order.PaymentKey;
        Transfer[] matches = [.. keys.Matching(key).Where(each => FromCsv || FormOf(each.PaymentKey) == FormOf(key))];
        Transfer[] sameMoney =
            Array.FindAll(matches, each => (each.From, each.To, each.Amount) == (order.From, order.To, order.Amount));
        if (Array.Find(sameMoney, each => KeyForms.Visible(each.PaymentKey) == KeyForms.Visible(key)) is { } twin)
        {
            return Refuse(
                twin,
                "The keys differ only in invisible or lookalike characters. Use the original key, or a clearly "
                    + "different one to pay again.");
        }

        // CollectionCheck holds such a row if it is owed, so that the other retries go ahead.
        bool isOwed = FromCsv && order.Terms is TransferTerms.Collection
            && ledger.Collections.FindFailure(order.To, key)?.Transfer.From == order.From;
        if (!Confirmed && !isOwed && sameMoney is [var first, ..])
        {
            string cause = KeyForms.Retyped(first.PaymentKey) == KeyForms.Retyped(key)
                ? "The keys differ only in letter case or quotation marks."
                : "A spreadsheet may have reformatted the key.";
            string remedy = FromCsv ? Terms.AllowSimilar : "a clearly different key";
            return Refuse(first, $"{cause} Use the original, or {remedy} to pay again.");
        }

        return (null, !Confirmed && matches is [var similar, ..]
            ? $"the key '{key}' resembles '{similar.PaymentKey}' ({Describe(similar, ledger)}), but counts as a new "
                + "key."
            : null);

        (Rejection, string?) Refuse(Transfer used, string advice) => (
            new Rejection(
                RejectionCode.KeyLookalike,
                $"'{key}' seems to be paid already as '{used.PaymentKey}' ({Describe(used, ledger)}). {advice}"),
            null);
    }

    /// <summary>A paid or pending transfer, as messages about its key show it.</summary>
    public static string Describe(Transfer transfer, LedgerState ledger) =>
        $"{(ledger.TryFind(transfer.Id, out long at, out _) ? $"block {at}" : "pending")}: "
            + Wording.With(ledger).Of(transfer);
}
