using System.Text.RegularExpressions;

namespace Blockchain.Bank.Postgres;

/// <summary>Splits libpq's two forms of a connection string, the URL and <c>key=value</c>, into parameters. A mistyped
/// password can end up in any part, so no error quotes the text.</summary>
internal static partial class LibpqSyntax
{
    private const int MaxUrlLength = 65_536;
    private const string EncodingHint = "In a password, write % as %25, / as %2F, @ as %40 and & as %26";

    public static bool IsUrl(string text) => Url().IsMatch(text);

    /// <returns>In order. A later parameter overrides an earlier one with the same name.</returns>
    /// <exception cref="FormatException">The text is malformed.</exception>
    public static List<(string Name, string Value)> Split(string text) =>
        IsUrl(text) ? SplitUrl(text.Trim()) : SplitPairs(text);

    private static List<(string, string)> SplitPairs(string text)
    {
        MatchCollection pairs = Pair().Matches(text);
        if (pairs.Sum(pair => pair.Length) < text.Length)
        {
            throw new FormatException(
                "expected name=value pairs, with single quotes around a value that has spaces. "
                    + "Example: host=db1 dbname=ledger user=bank");
        }

        return pairs.Select(pair => (pair.Groups["name"].Value, Escape().Replace(pair.Groups["value"].Value, "$1")))
            .ToList();
    }

    private static List<(string, string)> SplitUrl(string text)
    {
        if (text.Length > MaxUrlLength)
        {
            throw new FormatException($"the URL is longer than {MaxUrlLength} characters");
        }

        GroupCollection url = Url().Match(text).Groups;
        Match[] servers = [.. url["servers"].Value.Split(',').Select(server => Server().Match(server.TrimEnd()))];
        if (!servers.All(server => server.Success) || url["dbname"].Value.Contains('@'))
        {
            throw new FormatException($"expected postgresql://USER:PASSWORD@HOST:PORT/DATABASE. {EncodingHint}");
        }

        (string Name, string Value)[] parts =
        [
            ("user", url["user"].Value), ("password", url["password"].Value), ("dbname", url["dbname"].Value),
            ("host", string.Join(',', servers.Select(server => server.Groups["host"].Value))),
            ("port", string.Join(',', servers.Select(server => server.Groups["port"].Value))),
        ];
        return
        [
            .. parts.Where(part => part.Value != "").Select(part => (part.Name, Decode(part.Value))),
            .. url["query"].Value.Split('&', StringSplitOptions.RemoveEmptyEntries).Select(SplitParameter),
        ];
    }

    private static (string, string) SplitParameter(string parameter) => parameter.Split('=', 2) switch
    {
        ["ssl", "true"] => ("sslmode", "require"),
        [var name, var value] => (Decode(name), Decode(value)),
        _ => throw new FormatException($"each parameter of the URL must be NAME=VALUE. {EncodingHint}"),
    };

    private static string Decode(string part) => BadEncoding().IsMatch(part)
        ? throw new FormatException($"the URL has an invalid percent-encoding. {EncodingHint}")
        : Uri.UnescapeDataString(part);

    // System.Uri accepts neither several hosts nor a socket's folder as the host.
    [GeneratedRegex(
        @"^\s*(?i:postgres(ql)?)://((?<user>[^:@/]*)(:(?<password>[^@/]*))?@)?(?<servers>[^/?]*)"
            + @"(/(?<dbname>[^?]*))?(\?(?<query>.*))?\z",
        RegexOptions.Singleline)]
    private static partial Regex Url();

    [GeneratedRegex(@"^(\[(?<host>[^\]@]+)\]|(?<host>[^:@\[]*))(:(?<port>[0-9]*))?\z")]
    private static partial Regex Server();

    [GeneratedRegex(
        @"\G\s*(?<name>[^\s=]+)\s*=(?>\s*)('(?<value>(\\.|[^\\'])*)'|(?!')(?<value>(\\.|[^\s\\])*))\s*",
        RegexOptions.Singleline)]
    private static partial Regex Pair();

    [GeneratedRegex(@"\\(.)", RegexOptions.Singleline)]
    private static partial Regex Escape();

    [GeneratedRegex("%(00|(?![0-9a-fA-F]{2}))")]
    private static partial Regex BadEncoding();
}
