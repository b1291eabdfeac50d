using System.Globalization;
using System.Text.Json.Serialization;
using Blockchain.Core.Ledger;

namespace Blockchain.Infrastructure.Http;

/// <summary>The unpaid collections that concern an account, oldest first.</summary>
/// <param name="Command">"owed".</param>
/// <param name="Owed">Those that it has failed to collect.</param>
/// <param name="Claims">Those that others have failed to collect from it. Any account can make such a claim.</param>
/// <param name="LowAllowances">Its allowances that would not cover their last collection again.</param>
public sealed record OwedAnswer(string Command, OwedRow[] Owed, OwedRow[] Claims, LowAllowance[] LowAllowances)
    : CopyAnswer;

/// <summary>An aborted collection that has been neither paid nor forgiven since.</summary>
/// <param name="Reason">Why it was aborted.</param>
/// <param name="Block">The block of its first failure.</param>
/// <param name="SentIn">The block of the last of the transfers that may have paid it, and so hold it; null for none.
/// </param>
public sealed record OwedRow(
    string Payer, string Collector, string Amount, string Key, string Memo, string Reason, long Block, long? SentIn)
{
    /// <summary>The total of the payer's transfers to the collector since then, less refunds; null for none.</summary>
    public string? Sent { get; init; }

    public static OwedRow[] All(LedgerState ledger, Func<CollectionHistory, bool> isWanted) =>
    [
        .. from history in ledger.Collections.Histories.Where(isWanted)
           let sent = history.SumTransfers(ledger)
           from failure in history.Failures
           let transfer = failure.Transfer
           let since = sent[transfer.PaymentKey]
           orderby failure.Index
           select new OwedRow(
               ledger.Find(transfer.From)!.Name, ledger.Find(transfer.To)!.Name, $"{transfer.Amount}",
               transfer.PaymentKey, transfer.Memo, failure.Outcome.Reason()!, failure.Index,
               since.Covering(transfer.Amount))
           {
               Sent = since.Total > 0 ? since.Sum : null,
           },
    ];

    public static string Total(IEnumerable<OwedRow> rows) => FormattableString.Invariant(
        $"{rows.Sum(row => decimal.Parse(row.Amount, CultureInfo.InvariantCulture)):0.00}");

    /// <summary>A sentence to append if the row is held; otherwise null.</summary>
    public string? DescribeHold() =>
        SentIn is { } block ? $" It may have been paid by hand: see block {block} of the old ledger." : null;
}

/// <summary>Selects an unpaid collection.</summary>
/// <param name="Row">Its idempotency key.</param>
public sealed record OwedRequest(string? Row = null, bool DryRun = false)
{
    /// <summary>Whether a retry holds every row whose payer has sent anything since it failed. If omitted, it
    /// is true unless <c>row</c> names the collection.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? Strict { get; init; }
}

/// <summary>Selects a claim against the account, to pay it.</summary>
/// <param name="Row">The idempotency key of the failed collection.</param>
/// <param name="Amount">If given, a claim for another amount is refused.</param>
/// <param name="Strict">Whether to refuse if the account has sent the collector anything since.</param>
public sealed record ClaimPaymentRequest(
    string Collector, string Row, string? Amount = null, bool Strict = true, bool DryRun = false);

/// <summary>An allowance that is running low.</summary>
/// <param name="Last">The amount of the last collection.</param>
/// <param name="Block">Its block.</param>
public sealed record LowAllowance(string Collector, string Remaining, string Last, long Block);
