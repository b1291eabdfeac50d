using Blockchain.Core.Ledger;

namespace Blockchain.Bookkeeping.Statements;

/// <summary>Money that may have moved in or before a period, but was booked after it.</summary>
public static class LateEntries
{
    // A withdrawal has no value date, and a treasurer books the payouts once a month.
    private const int WithdrawalDays = 35;

    /// <summary>Warnings to show beside a report. They are not part of it, because a final report never changes.
    /// </summary>
    public static string[] Describe(LedgerState ledger, Period period) =>
        [.. new[] { DescribeDeposits(ledger, period), DescribeWithdrawals(ledger, period) }.OfType<string>()];

    private static string? DescribeWithdrawals(LedgerState ledger, Period period)
    {
        long end = period.UntilMs;
        Transfer[] late =
        [
            .. ledger.Outflows.Where(each => each.Terms is TransferTerms.Withdrawal
                && each.UnixMs >= end && each.UnixMs - end < WithdrawalDays * TimeSpan.MillisecondsPerDay),
        ];
        decimal total = late.Sum(each => each.Amount.Minor / 100m);
        string noun = late is [_] ? "withdrawal" : "withdrawals";
        return late is []
            ? null
            : FormattableString.Invariant($"the report leaves out {total:0.00} in {late.Length:N0} {noun} ")
                + $"booked in the {WithdrawalDays} days after {period.To:O}. Its total still includes any of that "
                + "money that was paid out earlier.";
    }

    private static string? DescribeDeposits(LedgerState ledger, Period period)
    {
        long end = period.UntilMs;
        Transfer[] late =
        [
            .. ledger.KeyedDeposits.Concat(ledger.UnkeyedDeposits)
                .Where(each => each.UnixMs >= end && ledger.FindValueDate(each.Id) <= period.To),
        ];
        if (late is [])
        {
            return null;
        }

        decimal total = late.Sum(each => each.Amount.Minor / 100m);
        decimal reversed = total - late.Sum(each => ledger.FindReversible(each.Id)!.Value.Remaining.Minor / 100m);
        string noun = late is [_] ? "deposit" : "deposits";
        return FormattableString.Invariant($"the report leaves out {total:0.00} in {late.Length:N0} {noun} ")
            + $"dated by {period.To:O} but booked later."
            + (reversed == 0 ? null : FormattableString.Invariant($" Of that, {reversed:0.00} was reversed."));
    }
}
