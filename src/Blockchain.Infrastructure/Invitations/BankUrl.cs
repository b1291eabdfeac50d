using Blockchain.Infrastructure.Keys;

namespace Blockchain.Infrastructure.Invitations;

/// <summary>Reads a bank's address or general invitation.</summary>
public static class BankUrl
{
    /// <exception cref="FormatException">It is neither.</exception>
    public static Uri Parse(string text)
    {
        if (text.Contains(PersonalInvitation.Marker, StringComparison.Ordinal))
        {
            throw new FormatException("this is a personal invitation. Give it to 'client --claim'");
        }

        string full = text.Contains("://", StringComparison.Ordinal) ? text : $"http://{text}";
        if (!Uri.TryCreate(full, UriKind.Absolute, out Uri? url) || url.Scheme is not ("http" or "https")
            || url.PathAndQuery != "/")
        {
            throw new FormatException("expected a bank address as http://HOST:PORT, for example http://127.0.0.1:8000");
        }

        return url.Fragment.Length == 0 || Pin.Of(url) is not null
            ? Secrets.WithoutUser(url)
            : throw new FormatException("the invitation is incomplete. Copy the whole line");
    }
}
