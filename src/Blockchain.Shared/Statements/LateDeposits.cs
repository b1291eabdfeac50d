using Blockchain.Core.Ledger;

namespace Blockchain.Host.Statements;

/// <summary>Deposits whose value dates are in or before a period, but which were booked after it.</summary>
internal static class LateDeposits
{
    /// <summary>A warning to show beside a report. It is not part of it, because a final report never changes.
    /// </summary>
    /// <returns>Null if there are none.</returns>
    public static string? Describe(LedgerState ledger, Period period)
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
