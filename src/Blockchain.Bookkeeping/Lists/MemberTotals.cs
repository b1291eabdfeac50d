using System.Globalization;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>Recognizes the total rows of a <see cref="MemberList"/>, which must not become accounts.</summary>
internal sealed class MemberTotals(ListHeader header, MemberReader reader)
{
    /// <summary>Whether a row has at most a label in place of its names. A label that could be a name, such as suma,
    /// is taken as one; see <see cref="CheckName"/>.</summary>
    public bool IsOne(CsvRecord record) => header.CheckCells(record) is null && LabelOf(record) switch
    {
        null => false,
        "" => !string.IsNullOrWhiteSpace(record[header.Amount]),
        var label => TotalRows.IsLabel(label) && (label.Contains("total", StringComparison.OrdinalIgnoreCase)
            || !ClientName.IsValid(reader.AccountOf(record))),
    };

    /// <summary>A warning about a total that could also be a member.</summary>
    public string? CheckLabel(CsvRecord total) =>
        LabelOf(total) is "" ? "this row has no name, so it may be a total or an incomplete member." : null;

    /// <summary>A warning about a member that could also be a total.</summary>
    public string? CheckName(MemberRow member) =>
        TotalRows.IsLabel(member.DisplayName is "" ? member.Name : header.IsFullName ? member.DisplayName : "")
            ? $"{member.Name} becomes an account. If this row is a total, remove it."
            : null;

    /// <summary>An error for each total that is the sum of neither the rows above it, nor its section.</summary>
    public IEnumerable<(int Line, string Text)> Check(List<CsvRecord> totals, List<MemberRow> members)
    {
        (decimal above, int next) = (0, 0);
        foreach (CsvRecord total in totals)
        {
            decimal section = 0;
            for (; next < members.Count && members[next].Line < total.Line; next++)
            {
                section += AsWritten(members[next]);
            }

            above += section;
            decimal expected = next == 0 ? members.Sum(AsWritten) : above;
            string cell = total[header.Amount];
            (CellAmount amount, bool isNegative) = MemberCells.Signed(cell);
            if (cell.Length > 0 && !TotalRows.Readings(amount).Select(value => isNegative ? -value : value)
                .Any(value => value == expected || (next > 0 && value == section)))
            {
                yield return (total.Line, string.Create(
                    CultureInfo.InvariantCulture,
                    $"the total is {FieldText.Excerpt(cell)}, but the balances add up to {expected:0.00}."));
            }
        }
    }

    private decimal AsWritten(MemberRow member) => member.Balance.Minor / (header.IsDebt ? -100m : 100m);

    private string? LabelOf(CsvRecord record) => (reader.NameOf(record), reader.DisplayNameOf(record)) switch
    {
        (var name, "") => name,
        ("", var displayName) => displayName,
        _ => null,
    };
}
