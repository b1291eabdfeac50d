using System.Text.RegularExpressions;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Infrastructure.Invitations;

/// <summary>A file with an invitation: the bare URL, or text around it, such as the output of <c>invite</c>.</summary>
public static partial class InvitationFile
{
    private const int MaxLength = 1 << 16;
    private const int MaxPieces = 16;

    private static readonly char[] Punctuation = [.. ".,;:!?)]`*"];

    private enum Completeness
    {
        Invalid,
        Address,
        Pinned,
        Whole,
    }

    /// <summary>The one address in the file.</summary>
    /// <exception cref="FormatException">It has none or several.</exception>
    public static string Read(string path) => Extract(UserText.ReadAll(path, MaxLength).Trim());

    /// <summary>The same for a line that was pasted whole.</summary>
    public static string Extract(string text) => FindAll(text) switch
    {
        [string only] => only,
        [] when text.Length > 0 && !text.Any(char.IsWhiteSpace) => text,
        [] => throw new FormatException("the file has no invitation. Save the output of 'blockchain invite' in it"),
        _ => throw new FormatException("the file has several addresses. Keep only the current invitation"),
    };

    /// <summary>The different addresses in a message, which may have wrapped them or put them in a sentence.</summary>
    public static string[] FindAll(string text) =>
        [.. Url().Matches(text).Select(start => Readings(text, start).MaxBy(Rate)!).Distinct()];

    // The first of the best wins. A fragment has a fixed length and alphabet, which shows where it ends.
    private static IEnumerable<string> Readings(string text, Match piece)
    {
        string address = piece.Value;
        bool isQuoted = text.AsSpan(0, piece.Index) is [.., '"' or '“' or '<'];
        yield return address;
        yield return address.TrimEnd(Punctuation);
        for (int i = 0; i < MaxPieces && (piece = NextPiece().Match(text, piece.Index + piece.Length)).Success; i++)
        {
            if (!isQuoted && !piece.ValueSpan.ContainsAny('\r', '\n'))
            {
                // The next word of a sentence could have just the length that the fragment lacks.
                yield break;
            }

            address += piece.Groups[1].Value;
            if (address.TrimEnd(Punctuation) is var joined && Rate(joined) >= Completeness.Pinned)
            {
                yield return joined;
            }
        }
    }

    private static Completeness Rate(string reading)
    {
        try
        {
            if (reading.Contains(PersonalInvitation.Marker, StringComparison.Ordinal))
            {
                _ = PersonalInvitation.Parse(reading);
                return Completeness.Whole;
            }

            Uri address = BankUrl.Parse(reading);
            if (Pin.Of(address) is null)
            {
                return Completeness.Address;
            }

            return Pin.RightOf(address) is null ? Completeness.Pinned : Completeness.Whole;
        }
        catch (FormatException)
        {
            return Completeness.Invalid;
        }
    }

    [GeneratedRegex("""https?://[^\s"'<>\p{Pf}\p{Pi}]+""", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Url();

    // A quoted reply begins each line with ">".
    [GeneratedRegex("""\G\s[\s>]*([^\s"'<>\p{Pf}\p{Pi}]+)""")]
    private static partial Regex NextPiece();
}
