using System.Globalization;
using System.Net;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Invitations;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Hosting.Commands.Settings;

/// <summary>Readers for the values of settings. Each says what is wrong and names what would do.</summary>
public static class Texts
{
    private const int HighestPort = 65_535;

    /// <summary>"127.0.0.1:8000", "localhost:0", "[::1]:8000" or ":8000".</summary>
    public static IPEndPoint Endpoint(string text)
    {
        int colon = text.LastIndexOf(':');
        if (colon < 0 || !TryPort(text[(colon + 1)..], out int port))
        {
            throw new FormatException(
                "expected HOST:PORT with a port from 0 to 65535, for example 127.0.0.1:8000");
        }

        string host = text[..colon];
        if (host is "" or "localhost")
        {
            return new IPEndPoint(IPAddress.Loopback, port);
        }

        return IPAddress.TryParse(host.Trim('[', ']'), out IPAddress? address)
            ? new IPEndPoint(address, port)
            : throw new FormatException("the host to listen on must be an IP address or localhost");
    }

    /// <summary>A host name or an IP address, without a port.</summary>
    public static string Host(string text) => Uri.CheckHostName(text) != UriHostNameType.Unknown
        ? text
        : throw new FormatException("expected a host name or an IP address, without a port");

    /// <summary>A port.</summary>
    public static int Port(string text) => TryPort(text, out int port)
        ? port
        : throw new FormatException("expected a port from 0 to 65535");

    /// <summary>"http://127.0.0.1:8000"; the scheme may be left out.</summary>
    public static Uri Url(string text) => BankUrl.Parse(text);

    /// <summary>A file with an invitation in it.</summary>
    public static Uri Invitation(string path) => Url(ReadInvitation(path));

    /// <summary>A personal invitation, or a file with one in it.</summary>
    public static PersonalInvitation Personal(string text) => PersonalInvitation.Parse(
        text.Contains("://", StringComparison.Ordinal) ? InvitationFile.Extract(text) : ReadInvitation(text));

    /// <summary>"500ms", "2s", "1.5s", "3m" or a plain number of seconds; not negative, at most a day.</summary>
    public static TimeSpan Duration(string text) => Blockchain.Infrastructure.Text.DurationText.Parse(text);

    /// <summary>A duration above zero.</summary>
    public static TimeSpan PositiveDuration(string text) => Duration(text) is var duration && duration > TimeSpan.Zero
        ? duration
        : throw new FormatException("the duration must be above 0");

    /// <summary>An amount of money; 0 is one here.</summary>
    public static Money Deposit(string text)
    {
        AmountFault fault = Money.Parse(text, out Money amount);
        bool isNegative = text.TrimStart().StartsWith('-');
        return fault == AmountFault.None || (fault == AmountFault.NotPositive && !isNegative)
            ? amount
            : throw new FormatException(isNegative ? "the deposit must be 0.00 or more" : Money.Describe(fault));
    }

    /// <summary>A name of a client.</summary>
    public static string Name(string text) => ClientName.IsValid(text)
        ? text
        : throw new FormatException(ClientName.Rule);

    /// <summary>A whole number within limits.</summary>
    public static Func<string, int> Number(int from, int to) => text =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int value)
            && value >= from && value <= to
            ? value
            : throw new FormatException($"expected a whole number from {from} to {to}");

    /// <summary>Any text that is not empty.</summary>
    public static string Text(string text) => text.Length > 0 ? text : throw new FormatException("it is empty");

    /// <summary>A file or folder, which need not exist.</summary>
    /// <exception cref="FormatException">No file system takes such a name, or it would publish a secret.</exception>
    public static string Path(string text) => Text(text) switch
    {
        _ when text.Contains('\0', StringComparison.Ordinal) =>
            throw new FormatException("a path cannot contain a NUL character"),
        _ when Secrets.WouldName(text) => throw new FormatException(Secrets.NotAPath),
        _ => text,
    };

    private static string ReadInvitation(string path)
    {
        try
        {
            return InvitationFile.Read(Path(path));
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new FormatException(fault.Message.TrimEnd('.'), fault);
        }
    }

    private static bool TryPort(string text, out int port) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out port) && port <= HighestPort;
}
