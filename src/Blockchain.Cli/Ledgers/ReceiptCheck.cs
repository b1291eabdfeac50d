using Blockchain.Client.Receipts;
using Blockchain.Core.Audit;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Cli.Ledgers;

/// <summary>What one valid ledger says about a valid receipt.</summary>
/// <param name="Verdict">The name that JSON gives the result.</param>
/// <param name="Explanation">A sentence that starts with the ledger's name.</param>
internal sealed record ReceiptCheck(string Source, string Verdict, string Explanation)
{
    private const string Held = "held";
    private const string Contradicted = "contradicted";

    /// <summary>Whether the source is the bank itself, rather than a copy that may be out of date.</summary>
    public bool IsFromBank { get; init; }

    public bool IsHeld => Verdict == Held;

    public bool IsContradicted => Verdict == Contradicted;

    /// <param name="counted">How many of the audited blocks count.</param>
    public static ReceiptCheck Of(Receipt receipt, string source, LedgerAudit audit, long counted)
    {
        (LedgerState ledger, long index) = (audit.Ledger, receipt.Index);
        if (FindContradiction(receipt, audit) is { } contradiction)
        {
            string doubt = counted <= index && counted < ledger.Count
                ? $" (its blocks from {counted} on are unconfirmed)"
                : string.Empty;
            return new(source, Contradicted, $"{source} {contradiction}{doubt}");
        }

        if (index >= counted)
        {
            return index < ledger.Count
                ? new(source, "unconfirmed", $"{source} has it only among the blocks that do not count")
                : new(source, "too-short", $"{source} does not hold it: it ends before block {index}. Either that copy "
                    + "is out of date, or the bank has lost the transfer");
        }

        // A restore may have kept the transfer and lost the blocks between it and the receipt's checkpoint.
        BlockRef signed = new(receipt.Checkpoint.Index, receipt.Checkpoint.Hash);
        string fork = signed.Index < counted && !ledger.Holds(signed)
            ? "; the receipt's later blocks are from another history"
            : string.Empty;
        string transfer = $"{Wording.With(ledger).Of(receipt.Transfer)}: {Wording.Of(receipt.Outcome)}";
        return new(source, Held, $"{source} holds it: {transfer}, signed by {receipt.Signers}{fork}");
    }

    private static string? FindContradiction(Receipt receipt, LedgerAudit audit)
    {
        (LedgerState ledger, long index, int signer) = (audit.Ledger, receipt.Index, receipt.Transfer.Signer);
        if (ledger.Count > 0 && (ledger.LedgerId, ledger.BankKey) != (receipt.Ledger, receipt.BankKey))
        {
            return "is a different ledger";
        }

        if (ledger.Holds(new BlockRef(index, receipt.Payment.HashAfter(receipt.Previous))))
        {
            return audit.History.KeyAt(signer, index) == receipt.PayerKey
                ? null
                : $"has this block, but the receipt's key is not the one that client {signer} had then";
        }

        if (ledger.TryFind(receipt.Transfer.Id, out long other, out _))
        {
            return $"does not hold this block. It has a different one with the same transfer id, at index {other}";
        }

        bool mayFollow = index >= ledger.Count && receipt.Payment.Key > ledger.LastKey
            && receipt.Payment.Epoch >= ledger.Epoch && receipt.Payment.Format >= ledger.Format
            && !(receipt.Payment.BookedMs < ledger.Bookings.LatestMs)
            && (index > ledger.Count || receipt.Previous == ledger.Head);
        return mayFollow ? null : "does not hold it, and has continued with other blocks";
    }
}
