using System.Text;

namespace Blockchain.Infrastructure.Text;

/// <summary>Text for a terminal.</summary>
public static class PlainText
{
    /// <summary>The text with a question mark, or another character, in the place of every control character but the
    /// end of a line: what others wrote, a name or a memo, must not steer the terminal.</summary>
    public static string Of(string text, char instead = '?')
    {
        if (!text.Any(IsUnwanted))
        {
            return text;
        }

        StringBuilder plain = new(text.Length);
        foreach (char c in text)
        {
            plain.Append(IsUnwanted(c) ? instead : c);
        }

        return plain.ToString();
    }

    /// <summary>The same on a single line, so that it cannot pose as further output. Line breaks show as \n.</summary>
    public static string Line(string text) => Of(text.ReplaceLineEndings(@"\n"));

    /// <summary>Whether the text has lost characters: U+FFFD stands where bytes were no UTF-8, from a pipe as on a
    /// command line.</summary>
    public static bool IsDamaged(string text) => text.Contains('\ufffd');

    // Besides control characters those that turn the direction of the text around them.
    private static bool IsUnwanted(char c) =>
        (char.IsControl(c) && c != '\n') || c is (>= '\u202a' and <= '\u202e') or (>= '\u2066' and <= '\u2069');
}
