using System.Text;

namespace Blockchain.Infrastructure.Text;

/// <summary>Rows of text in aligned columns, without lines or colours, so that the same output serves people, pipes and
/// tests. Wide characters are measured.</summary>
/// <param name="headings">One per column; a heading that starts with '>' stands for a column aligned to the
/// right.</param>
public sealed class TextTable(params string[] headings)
{
    private const string Gap = "  ";
    private readonly List<string[]> _rows = [[.. headings.Select(heading => heading.TrimStart('>'))]];

    /// <summary>Adds a row with one cell per column.</summary>
    /// <exception cref="ArgumentException">There are more or fewer cells than columns.</exception>
    public void Add(params string[] cells)
    {
        if (cells.Length != headings.Length)
        {
            throw new ArgumentException($"{headings.Length} cells are needed, not {cells.Length}.", nameof(cells));
        }

        _rows.Add(cells);
    }

    /// <summary>The rows, headings first; no blanks at the ends of lines.</summary>
    public IEnumerable<string> Lines()
    {
        int[] widths = new int[headings.Length];
        foreach (string[] row in _rows)
        {
            for (int i = 0; i < row.Length; i++)
            {
                widths[i] = Math.Max(widths[i], CharacterWidth.Of(row[i]));
            }
        }

        return _rows.Select(row => Line(row, widths));
    }

    // The blocks of Hebrew, Arabic and the other scripts that are written from right to left.
    private static bool HasRightToLeft(string cell) => !Ascii.IsValid(cell) && cell.EnumerateRunes().Any(
        rune => rune.Value is (>= 0x0590 and <= 0x08FF) or (>= 0xFB1D and <= 0xFDFF) or (>= 0xFE70 and <= 0xFEFC)
            or (>= 0x10800 and <= 0x10FFF) or (>= 0x1E800 and <= 0x1EFFF));

    private string Line(string[] row, int[] widths)
    {
        StringBuilder line = new();
        int last = Array.FindLastIndex(row, cell => cell.Length > 0);
        for (int i = 0; i < row.Length; i++)
        {
            string padding = new(' ', widths[i] - CharacterWidth.Of(row[i]));
            bool toTheRight = headings[i].StartsWith('>');

            // Without a bidirectional isolate, such text would reverse the numbers that follow it.
            string cell = i < last && HasRightToLeft(row[i]) ? $"\u2068{row[i]}\u2069" : row[i];
            line.Append(i == 0 ? string.Empty : Gap).Append(toTheRight ? padding + cell : cell + padding);
        }

        return line.ToString().TrimEnd();
    }
}
