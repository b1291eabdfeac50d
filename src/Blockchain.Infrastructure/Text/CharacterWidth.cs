using System.Text;
using Wcwidth;

namespace Blockchain.Infrastructure.Text;

/// <summary>
/// How many columns of a terminal a character takes, as terminals count: 0 for what combines with the character before
/// it, 2 for East Asian wide characters and emoji (Unicode Standard Annex 11), 1 for the rest.
/// </summary>
public static class CharacterWidth
{
    /// <summary>Columns of one character.</summary>
    public static int Of(Rune rune) => Math.Max(0, UnicodeCalculator.GetWidth(rune.Value));

    /// <summary>Columns of a text without control sequences.</summary>
    public static int Of(ReadOnlySpan<char> text)
    {
        int width = 0;
        foreach (Rune rune in text.EnumerateRunes())
        {
            width += Of(rune);
        }

        return width;
    }
}
