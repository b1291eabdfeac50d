using System.Text.RegularExpressions;
using Blockchain.Host.Files;

namespace Blockchain.Commands.Settings;

/// <summary>A file with an invitation: the bare URL, or text around it, such as the output of <c>invite</c>.</summary>
internal static partial class InvitationFile
{
    private const int MaxLength = 1 << 16;

    /// <summary>The one address in the file.</summary>
    /// <exception cref="FormatException">It has none or several.</exception>
    public static string Read(string path) => Extract(UserText.ReadAll(path, MaxLength).Trim());

    /// <summary>The same for a line that was pasted whole.</summary>
    public static string Extract(string text)
    {
        return Url().Matches(text).Select(match => match.Value).Distinct().ToArray() switch
        {
            [string only] => only,
            [] when text.Length > 0 && !text.Any(char.IsWhiteSpace) => text,
            [] => throw new FormatException("the file has no invitation. Save the output of 'blockchain invite' in it"),
            _ => throw new FormatException("the file has several addresses. Keep only the current invitation"),
        };
    }

    [GeneratedRegex("""https?://[^\s"'<>\p{Pf}\p{Pi}]+""", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Url();
}
