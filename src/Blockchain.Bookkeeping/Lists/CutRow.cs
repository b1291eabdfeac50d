namespace Blockchain.Bookkeeping.Lists;

/// <summary>Notices a file that may have lost its end in a download, a pipe or a paste.</summary>
public static class CutRow
{
    /// <summary>A question if the last row has no line ending and is shorter than every other row suggests.</summary>
    /// <param name="records">The data rows; at least one.</param>
    public static string? Check(ListHeader header, List<CsvRecord> records)
    {
        CsvRecord last = records[^1];
        List<CsvRecord> others = records[..^1];
        int column = last.Cells.Length - 1;
        string? lack = last.Raw.EndsWith('\n') ? null
            : last.Cells.Length < header.Width && others.TrueForAll(other => other.Cells.Length > last.Cells.Length)
                ? "fewer cells"
            : column == header.Amount && others.Count > 0 && !HasCents(last[column])
                && others.TrueForAll(other => HasCents(other[column]))
                ? "fewer decimals"
            : column == header.Key && others.Count > 1 && last[column].Length < others[0][column].Length
                && others.TrueForAll(other => other[column].Length == others[0][column].Length)
                ? "a shorter key"
            : null;
        return lack is null
            ? null
            : $"the file may be cut off: this last row has no line ending, and {lack} than the lines above.";
    }

    private static bool HasCents(string amount) =>
        amount.AsSpan(0, amount.AsSpan().LastIndexOfAnyInRange('0', '9') + 1) is [.., '.' or ',', _, _];
}
