using System.Text.RegularExpressions;

namespace Blockchain.Infrastructure.Text;

/// <summary>Breaks long lines between words.</summary>
public static partial class TextWrap
{
    private const string FieldGap = "   ";

    /// <summary>Fits a line into a number of columns. A word that is too long, such as a path, stays whole.</summary>
    /// <param name="indent">Spaces before each continuation line. By default they align with the first word after a
    /// leading time of day.</param>
    public static IEnumerable<string> Lines(string line, int columns, int? indent = null)
    {
        string margin = new(' ', Math.Min(indent ?? Margin().Match(line).Length, columns / 2));
        while (CharacterWidth.Of(line) > columns && FindBreak(line, margin.Length, columns) is > 0 and var at)
        {
            yield return line[..at];
            line = margin + line[at..].TrimStart(' ');
        }

        yield return line;
    }

    /// <summary>An entry of a help page: a term, and its description in a second column.</summary>
    public static IEnumerable<string> Definition(string term, string description, int indent, int columns) =>
        term.Length + 2 <= indent
            ? Lines(term.PadRight(indent) + description, columns, indent)
            : [.. Lines(term, columns), .. Lines(new string(' ', indent) + description, columns, indent)];

    // The last space that fits, or the last gap between fields if that is in the second half of the line.
    private static int FindBreak(string line, int from, int columns)
    {
        (int space, int gap, int end) = (0, 0, line.TrimEnd(' ').Length);
        for (int i = from + 1; i < end; i++)
        {
            if (line[i] != ' ' || line[i - 1] == ' ')
            {
                continue;
            }

            if (space > 0 && CharacterWidth.Of(line.AsSpan(0, i)) > columns)
            {
                break;
            }

            space = i;
            gap = line.AsSpan(i).StartsWith(FieldGap) ? i : gap;
        }

        return gap > columns / 2 ? gap : space;
    }

    [GeneratedRegex(@"^(\d\d:\d\d:\d\d)? *")]
    private static partial Regex Margin();
}
