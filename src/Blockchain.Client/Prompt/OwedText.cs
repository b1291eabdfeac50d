using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary>Describes unpaid collections to their collector and their payer.</summary>
public static class OwedText
{
    public const string Nothing = "nothing is owed to this account";

    public const string HoldAdvice =
        "If a held row was paid by hand, run 'owed paid KEY', and collect any rest under a new key. If none of it "
            + "was, run 'collect --owed KEY'.";

    private const int MaxNotices = 3;

    private static readonly Dictionary<string, string> Reasons = new()
    {
        [Outcome.AllowanceExceeded.Reason()!] = "the allowance is missing or too small",
        [Outcome.InsufficientFunds.Reason()!] = "not enough money in the account",
        [Outcome.AccountClosed.Reason()!] = "the account is closed",
        [Outcome.PayerSuspended.Reason()!] = "the account is suspended",
    };

    public static string Explain(string reason) => Reasons.GetValueOrDefault(reason, reason);

    public static string[] Report(OwedAnswer answer) =>
        answer is { Owed: [], Claims: [], LowAllowances: [] }
            ? [Nothing]
            : [.. Table(answer.Owed), .. ForPayer(answer, int.MaxValue)];

    public static string[] Notices(OwedAnswer? answer) => answer is null or { Claims: [], LowAllowances: [] }
        ? []
        : [.. ForPayer(answer, MaxNotices), "'owed' shows everything, and 'owed dismiss' ends this notice."];

    private static IEnumerable<string> Table(OwedRow[] rows)
    {
        if (rows.Length == 0)
        {
            return [];
        }

        TextTable table = new(">block", "from", ">amount", "key", "why", "memo");
        foreach (OwedRow row in rows)
        {
            string why = row.SentIn is { } block ? $"HELD, see block {block}" : row.Reason;
            why += row.Sent is null ? null : $"; {row.Sent} sent since";
            table.Add($"{row.Block}", row.Payer, row.Amount, Wording.Plain(row.Key), why, Wording.Plain(row.Memo));
        }

        IEnumerable<string> lines =
            table.Lines().Append($"{OwedRow.Total(rows)} was not collected. 'collect --owed' tries again.");
        return rows.Any(row => row.Sent is not null) ? lines.Append(HoldAdvice) : lines;
    }

    private static IEnumerable<string> ForPayer(OwedAnswer answer, int limit)
    {
        foreach (OwedRow claim in answer.Claims.TakeLast(limit))
        {
            string memo = claim.Memo.Length == 0 ? string.Empty : $" for \"{Wording.Plain(claim.Memo)}\"";
            yield return $"{claim.Collector} could not collect {claim.Amount}{memo}: {Explain(claim.Reason)}"
                + $" (block {claim.Block}, key {Wording.Plain(claim.Key)})"
                + (claim.Sent is null ? null : $"; you have sent {claim.Sent} since")
                + (claim.SentIn is null ? null : $", so it is held for {claim.Collector} to decide");
        }

        if (answer.Claims.Length > limit)
        {
            yield return $"and {answer.Claims.Length - limit} more";
        }

        if (answer.Claims.Length > 0)
        {
            yield return "Any account can make such a claim. If you agree with it, 'owed pay NAME KEY' pays it, and it "
                + "can then no longer be collected.";
        }

        foreach (LowAllowance low in answer.LowAllowances)
        {
            yield return $"warning: your allowance for {low.Collector} has {low.Remaining} left, and its last "
                + $"collection was {low.Last}. 'allow' renews it.";
        }
    }
}
