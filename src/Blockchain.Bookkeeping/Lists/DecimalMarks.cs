using System.Text.RegularExpressions;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>Reads whole thousands, such as 1.200, by the decimal mark of their column.</summary>
public static partial class DecimalMarks
{
    /// <summary>The mark of the amounts that have decimals; null if there are none, or if they disagree.</summary>
    public static string? ShownBy(IEnumerable<string> cells) =>
        cells.Where(HeaderSearch.IsAmount).Select(cell => Mark().Match(cell).Value).Where(mark => mark is not "")
            .Distinct().ToArray() is [var only] ? only : null;

    /// <summary>Adds decimals to an amount whose only separator is not the mark. Any other cell stays as it is.
    /// </summary>
    public static string Resolve(string cell, string? mark) =>
        mark is not null && IsAmbiguous(cell) && !Thousands().Match(cell).Value.Contains(mark)
            ? Thousands().Replace(cell, $"$0{mark}00")
            : cell;

    /// <summary>The same for a column, in place.</summary>
    public static void Resolve(List<CsvRecord> records, int column)
    {
        List<CsvRecord> ambiguous = records.FindAll(record => IsAmbiguous(record[column]));
        string? mark = ambiguous is [] ? null : ShownBy(records.Select(record => record[column]));
        ambiguous.ForEach(record => record.Cells[column] = Resolve(record[column], mark));
    }

    public static bool IsAmbiguous(string cell) =>
        !CellAmount.IsPlain(cell) && MemberCells.Signed(cell).Amount.IsAmbiguous;

    [GeneratedRegex("(?<=[0-9])[.,](?=[0-9]{1,2}(?![0-9]))")]
    private static partial Regex Mark();

    [GeneratedRegex("(?<=[0-9])[.,][0-9]{3}")]
    private static partial Regex Thousands();
}
