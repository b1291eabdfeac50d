using System.Text.RegularExpressions;
using Blockchain.Commands.Settings;
using Blockchain.Host.Keys;

namespace Blockchain.Cli.Member;

/// <summary>Finds the invitation in what a member has copied from a message.</summary>
internal static partial class PastedInvitation
{
    /// <exception cref="FormatException">The text has none, or several.</exception>
    public static string Extract(string? pasted)
    {
        string text = pasted?.Trim() ?? string.Empty;
        return new[] { text, Unwrap(text) }.Select(Find).OfType<string>().MaxBy(Completeness)
            ?? throw new FormatException("paste one invitation. It is a long line with https:// in it.");
    }

    private static string? Find(string text)
    {
        try
        {
            return text.Contains("://", StringComparison.Ordinal) ? InvitationFile.Extract(text) : null;
        }
        catch (FormatException)
        {
            return null;
        }
    }

    // Mail programs wrap long lines. That can be undone inside quotes, and in an address that the text begins with.
    private static string Unwrap(string text) =>
        Wrapped().Replace(text, address => string.Concat(address.Value.Where(each => !char.IsWhiteSpace(each))));

    /// <summary>How many of its two parts an invitation has: the bank's key, and the right to an account.</summary>
    private static int Completeness(string invitation)
    {
        try
        {
            if (invitation.Contains(PersonalInvitation.Marker, StringComparison.Ordinal))
            {
                _ = PersonalInvitation.Parse(invitation);
                return 2;
            }

            Uri address = BankUrl.Parse(invitation);
            return Pin.RightOf(address) is not null ? 2 : Pin.Of(address) is not null ? 1 : 0;
        }
        catch (FormatException)
        {
            return 0;
        }
    }

    [GeneratedRegex("""(?<=["“])https?://[^"”]+(?=["”])|\Ahttps?://\S+(?:\r?\n(?!https?://)\S+)+""")]
    private static partial Regex Wrapped();
}
