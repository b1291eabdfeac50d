using System.Text;

namespace Blockchain.Core.Bytes;

/// <summary>Counts characters as people and other languages do: by Unicode scalar value, not by UTF-16 unit.</summary>
public static class Characters
{
    /// <summary>The number of Unicode scalar values in <paramref name="text"/>.</summary>
    public static int Count(string text)
    {
        if (Ascii.IsValid(text))
        {
            return text.Length;
        }

        int count = 0;
        foreach (Rune _ in text.EnumerateRunes())
        {
            count++;
        }

        return count;
    }

    /// <summary>Whether UTF-8 can carry the text as it is: no half of a surrogate pair stands alone.</summary>
    public static bool AreWellFormed(string text)
    {
        for (int i = 0; i < text.Length; i++)
        {
            if (!char.IsSurrogate(text[i]))
            {
                continue;
            }

            if (i + 1 == text.Length || !char.IsSurrogatePair(text[i], text[i + 1]))
            {
                return false;
            }

            i++;
        }

        return true;
    }

    /// <summary>Whether the text is what it looks like: well formed, and all of it <see cref="IsPlain"/>.</summary>
    public static bool ArePlain(string text) =>
        !text.AsSpan().ContainsAnyExceptInRange(' ', '~') || (AreWellFormed(text) && text.All(IsPlain));

    /// <summary>The text with a blank in place of each character that is not <see cref="IsPlain"/>.</summary>
    public static string Plain(string text) => string.Concat(text.Select(static one => IsPlain(one) ? one : ' '));

    /// <summary>Whether a character stays on its line and does not turn the direction of writing, by which one amount
    /// can be made to look like another.</summary>
    public static bool IsPlain(char character) => !char.IsControl(character)
        && character is not ('\u061c' or '\u200e' or '\u200f' or '\u2028' or '\u2029'
            or (>= '\u202a' and <= '\u202e') or (>= '\u2066' and <= '\u2069'));
}
