using System.Globalization;
using Blockchain.Core.Ledger;
using Blockchain.Host.Csv;
using Blockchain.Host.Http;
using Blockchain.Host.Terminal;

namespace Blockchain.Bank.Admin;

/// <summary>All that checking a list of deposits has found.</summary>
/// <param name="Rows">Those that could be read and have an account.</param>
/// <param name="Findings">Its errors, its warnings, and the doubts that hold no row.</param>
/// <param name="Balances">Their sum before the list is booked.</param>
/// <param name="Objection">Why the list would lock out older clients; null if it would not.</param>
internal sealed record DepositPlan(
    AmountList List, List<DepositRowDto> Rows, ListChecker Findings, Money Balances, string? Objection)
{
    public static ListErrors Errors { get; } = new("nothing was deposited");

    /// <summary>The doubts for which a strict check holds rows.</summary>
    public List<ListDoubt> Holds { get; init; } = [];

    public List<(int Line, string Text)> Remarks { get; init; } = [];

    /// <summary>About the rows whose deposits have been reversed.</summary>
    public List<(int Line, string Text)> Reversals { get; init; } = [];

    /// <summary>The answer to <c>admin deposit FILE</c>.</summary>
    /// <exception cref="ApiException">The list has errors, or would lead to another total.</exception>
    public DepositListDto ToDto(bool isStrict, ExpectedTotal? expected)
    {
        Errors.ThrowIfAny(Findings.Errors);
        HashSet<int> held = [.. Rows.Where(row => row.Status == RowStates.Held).Select(row => row.Line)];
        string[] remarks = ListErrors.Lines(Remarks);
        string[] notes =
        [
            .. List.Notes, .. DescribeRepeats(), .. ListErrors.Lines(Reversals),
            .. Holds.Select(doubt =>
                $"line {doubt.Line} is {(held.Contains(doubt.Line) ? "held" : "deposited already")}: {doubt.Text}"),
        ];
        if (expected is not null)
        {
            notes = [.. notes, expected.Check(Balances, Rows, List.LeftOut, [.. notes, .. remarks])];
        }

        // The caller books the rows, and every release of it stops at a warning and asks about a remark.
        bool stops = new QuestionPolicy(isStrict, Attendance.Unattended).Action == QuestionAction.Stop;
        string[]? doubts = stops ? null : ListErrors.Lines(Findings.Doubts);
        string[] warnings = ListErrors.Lines(Findings.Warnings.Concat(List.Warnings)
            .Concat(stops ? Findings.Doubts.Select(doubt => doubt.Message) : []));
        decimal total = Rows.Sum(row => decimal.Parse(row.Amount, CultureInfo.InvariantCulture));
        return new DepositListDto(
            DryRun: true, [.. Rows], total.ToString("0.00", CultureInfo.InvariantCulture), notes,
            Objection is null ? warnings : [.. warnings, Objection])
        {
            Remarks = [.. List.Columns.RemarkLines, .. remarks, .. doubts ?? []],
            Doubts = doubts,
        };
    }

    private string[] DescribeRepeats() =>
        List.Rows.Select(row => row.KeyUsedOn).OfType<string>().Distinct().Order().ToArray() is [_, ..] days
            ? [$"the earlier deposits with these keys were booked on {string.Join(", ", days)}."]
            : [];
}
