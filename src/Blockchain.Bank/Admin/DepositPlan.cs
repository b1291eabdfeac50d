using System.Globalization;
using Blockchain.Bank.Contracts;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Bank.Admin;

/// <summary>All that checking a list of deposits has found.</summary>
/// <param name="Rows">Those that could be read and have an account.</param>
/// <param name="Findings">The errors, questions and notes that checking its rows has added.</param>
/// <param name="Balances">Their sum before the list is booked.</param>
internal sealed record DepositPlan(AmountList List, List<DepositRowDto> Rows, ListChecker Findings, Money Balances)
{
    public static ListErrors Errors { get; } = new("nothing was deposited");

    /// <summary>The questions about single rows, including those that are accepted or deposited already.</summary>
    public RowHold[] Holds { get; init; } = [];

    /// <summary>The lines that another list has deposited.</summary>
    public int[] Repeats { get; init; } = [];

    /// <summary>About the rows whose deposits have been reversed.</summary>
    public List<(int Line, string Text)> Reversals { get; init; } = [];

    /// <summary>The answer to <c>admin deposit FILE</c>.</summary>
    /// <exception cref="ApiException">The list has errors, or would lead to another total.</exception>
    public DepositListDto ToDto(ExpectedTotal? expected)
    {
        Errors.ThrowIfAny(Findings.Errors);
        HashSet<int> booked = [.. Rows.Where(row => row.Status == RowStates.DepositedBefore).Select(row => row.Line)];
        IEnumerable<(int, string)> returned = Holds.Where(hold => hold.Return is not null && booked.Contains(hold.Line))
            .Select(hold => (hold.Line, $"this row is deposited already, but {hold.Text}"));
        string[] notes =
        [
            .. List.Notes, .. DescribeRepeats(), .. ListErrors.Lines([.. Findings.Notes, .. Reversals, .. returned]),
            .. RowFilter.Note(
                "lines that another list has deposited, with the same account, amount, date and memo",
                Repeats.Where(booked.Contains)) is { } repeats ? [repeats] : (string[])[],
        ];
        if (expected is not null)
        {
            notes = [.. notes, expected.Check(Balances, Rows, List.LeftOut, [.. notes, .. ListErrors.Held(Rows)])];
        }

        string[] questions = ListErrors.Lines(Findings.Questions.Concat(List.Questions));
        decimal total = Rows.Sum(row => decimal.Parse(row.Amount, CultureInfo.InvariantCulture));
        return new DepositListDto(
            DryRun: true, [.. Rows], total.ToString("0.00", CultureInfo.InvariantCulture), notes, questions)
        {
            Remarks = List.Columns.RemarkLines,
        };
    }

    private string[] DescribeRepeats() =>
        List.Rows.Select(row => row.KeyUsedOn).OfType<string>().Distinct().Order().ToArray() is [_, ..] days
            ? [$"the earlier deposits with these keys were booked on {string.Join(", ", days)}."]
            : [];
}
