using System.Globalization;
using System.Text.RegularExpressions;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>Recognizes the total and subtotal rows of a list, and checks them against its transfers.</summary>
public static partial class TotalRows
{
    /// <summary>Whether a row has an amount, but at most a label in place of its payee and key. A label that could
    /// be a name, such as suma, must have no memo. A row with a key is a transfer, even to an account named total.
    /// </summary>
    public static bool IsOne(ListHeader header, CsvRecord record) => LabelOf(header, record) is { } label
        && (label.Length == 0 || Label().IsMatch(label));

    /// <summary>Whether a total could also be a transfer whose payee and key were forgotten.</summary>
    public static bool IsUnlabeled(ListHeader header, CsvRecord record) => LabelOf(header, record) is "";

    public static bool IsLabeled(ListHeader header, CsvRecord record) => IsLabel(LabelOf(header, record) ?? "");

    /// <summary>Whether a total may be a payment, because it is among them or its label may be a name.</summary>
    public static bool MayBePayment(ListHeader header, CsvRecord total, List<CsvRecord> payments) =>
        (payments is [var first, .., var last] && first.Line < total.Line && total.Line < last.Line)
            || LabelOf(header, total)!.ToLowerInvariant().Split()
                is ["" or "suma" or "summa"] or not ([_] or ["grand" or "sub", _]);

    public static bool IsLabel(string text) => Label().IsMatch(text);

    /// <summary>Reports each total that is wrong, and a transfer that the totals leave out. Beside rows of the opposite
    /// sign these are not errors, because a statement's total may be its balance, which no row confirms.</summary>
    /// <param name="transfers">In the order of their lines.</param>
    /// <param name="opposite">The rows that <c>--sign</c> leaves out. A total may count them, or only them.</param>
    public static (ListRow[] Errors, (int Line, string Text)[] Unconfirmed) Check(
        ListHeader header, List<CsvRecord> totals, List<ListRow> transfers, List<CsvRecord> opposite)
    {
        (int Line, string Text)[] found = [.. FindMismatches(header, totals, transfers, opposite)];
        return opposite is []
            ? ([.. found.Select(each => new ListRow(each.Line, null, each.Text))], [])
            : ([], found);
    }

    private static IEnumerable<(int Line, string Text)> FindMismatches(
        ListHeader header, List<CsvRecord> totals, List<ListRow> transfers, List<CsvRecord> opposite)
    {
        // An unreadable row has its own error, and no sum is known.
        if (totals.Count == 0 || transfers.Exists(row => row.Entry is null))
        {
            yield break;
        }

        RunningSum kept = new(transfers.Select(row => (row.Line, AmountOf(row))));
        RunningSum leftOut = new(
            from row in opposite
            where !IsLabeled(header, row)
            select (row.Line, Math.Abs(MemberCells.ValueOf(row[header.Amount]) ?? 0)));
        string advice = opposite is [] ? "" : " It is not booked. If it is a payment, name its account.";
        List<int> ofLeftOut = [];
        bool isConfirmed = false;
        foreach (CsvRecord total in totals)
        {
            kept.Advance(total.Line);
            leftOut.Advance(total.Line);
            decimal[] readings = Readings(header.AmountOf(total));
            decimal[] sums = kept.Candidates;
            if (readings.Intersect(sums.Concat(kept.CombinedWith(leftOut))).Any())
            {
                isConfirmed = true;
            }
            else if (readings.Intersect(leftOut.Sums.Where(sum => sum != 0)).Any())
            {
                ofLeftOut.Add(total.Line);
            }
            else
            {
                string amount = FieldText.Excerpt(total[header.Amount]);
                yield return (total.Line, string.Create(
                    CultureInfo.InvariantCulture,
                    $"the total is {amount}, but the rows add up to {sums[0]:0.00}.{advice}"));
            }
        }

        // "Total out" is expected only at the end, beside a total that counts the transfers.
        foreach (int line in ofLeftOut.Where(line => !isConfirmed || line < transfers.LastOrDefault()?.Line))
        {
            yield return (line, $"this row is read as the total of the rows that are left out.{advice}");
        }

        if (kept.Count > 0 && kept.Count < transfers.Count)
        {
            yield return (
                transfers[kept.Count].Line,
                $"this row is below the total on line {totals[^1].Line}. Move the total to the end, or remove it.");
        }
    }

    private static string? LabelOf(ListHeader header, CsvRecord record)
    {
        if (!string.IsNullOrWhiteSpace(record[header.Party]) && !string.IsNullOrWhiteSpace(record[header.Key]))
        {
            return null;
        }

        bool isPlainTotal = record[header.Party].Contains("total", StringComparison.OrdinalIgnoreCase);
        int[] columns = isPlainTotal ? [header.Party, header.Key] : [header.Party, header.Key, header.Memo];
        string[] cells = [.. columns.Select(column => record[column].Trim()).Where(cell => cell.Length > 0)];
        return string.IsNullOrWhiteSpace(record[header.Amount]) || cells.Length > 1 ? null : string.Concat(cells);
    }

    private static decimal AmountOf(ListRow row) => row.Entry!.Amount.Minor / 100m;

    // The rows themselves settle whether a total of 1,200 has decimals or thousands.
    public static decimal[] Readings(CellAmount total) =>
        total.Value is not { } value ? []
        : total.IsAmbiguous && value < long.MaxValue ? [value, value * 1000]
        : [value];

    [GeneratedRegex(
        @"^(grand |sub[- ]?)?(totals?|totale|totaal|totalt|sum|suma|summa|somme|(gesamt|zwischen)?summe|gesamt)"
            + @"(\s.*|:)?\z|\stotal\z",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Label();
}
