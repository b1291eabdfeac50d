using System.Globalization;
using Blockchain.Bank.Contracts;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Http;
using static System.FormattableString;

namespace Blockchain.Bank.Admin;

/// <summary>What all balances must add up to after a deposit or a list of them.</summary>
internal sealed record ExpectedTotal(Money Amount)
{
    public const string Option = "--expect-total";

    /// <summary>Checks the plan of a list.</summary>
    /// <param name="leftOut">The sums of the rows that a filter leaves out.</param>
    /// <param name="notes">Repeated in a refusal, because they may explain it.</param>
    public string Check(Money current, List<DepositRowDto> rows, IEnumerable<string> leftOut, string[] notes)
    {
        ILookup<string, decimal> amounts =
            rows.ToLookup(row => row.Status, row => decimal.Parse(row.Amount, CultureInfo.InvariantCulture));
        return Check(current, amounts[RowStates.Ready].Sum(), anyHeld: amounts.Contains(RowStates.Held),
        [
            Sum("ready", RowStates.Ready), Sum("held", RowStates.Held), .. leftOut,
            .. notes.Select(note => $"note: {note}"),
            $"{Option} is the real money plus any outgoing rows not booked yet.",
        ]);

        string Sum(string label, string status) =>
            Invariant($"{label}:  {RowFilter.Count(amounts[status].Count())}  {amounts[status].Sum():0.00}");
    }

    /// <param name="ready">The sum that would be booked.</param>
    /// <param name="anyHeld">Whether rows are still waiting for a decision.</param>
    /// <returns>A note for the result.</returns>
    /// <exception cref="ApiException">Booking would lead to another total.</exception>
    public string Check(Money current, decimal ready, bool anyHeld = false, params string[] details)
    {
        decimal total = (current.Minor / 100m) + ready;
        decimal excess = total - (Amount.Minor / 100m);
        if (excess == 0)
        {
            return $"the balances then add up to {Amount}, as expected.";
        }

        string comparison = Invariant(
            $"{total:0.00}, which is {Math.Abs(excess):0.00} {(excess > 0 ? "more" : "less")} than {Option} {Amount}");
        string summary = ready == 0 && !anyHeld
            ? $"nothing is left to deposit, so do not book this again. But the balances add up to {comparison}:"
            : $"nothing was deposited. The balances would add up to {comparison}:";
        throw OrderRunner.Conflict(
            "total-differs", string.Join("\n  ", [summary, $"balances now:  {current}", .. details]));
    }
}
