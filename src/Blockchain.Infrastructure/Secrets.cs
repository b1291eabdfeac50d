using System.Text.RegularExpressions;

namespace Blockchain.Infrastructure;

/// <summary>Keeps secrets out of messages, logs and history files. It recognizes them by their form, so that it also
/// finds one that is mistyped or given in the wrong place.</summary>
public static partial class Secrets
{
    /// <summary>What stands in the place of a secret.</summary>
    public const string Mask = "***";

    /// <summary>Why a secret is refused as a path.</summary>
    public const string NotAPath = "expected the name of a file or folder, but this holds a secret";

    private const string Word = @"[\w\p{Pd}]";

    // After a colon, except in a URL: the rest of a time of day, as in 2026-12-31T12:00@nas.
    private const string Minutes =
        @"(?<=(?:\b|[T_])\d\d:) (?<!\w\w://?[^/]{0,129}) \d\d (?::\d\d)? (?:Z|[+-][\d:]{2,5})? @";

    // The encoding of exactly 16 bytes, unless it consists of words.
    private const string Token = """
        (?!(?>(?:[A-Z]?[a-z]{2,}(?:[A-Z][a-z]{2,})*|[A-Z]{2,}|\d+)(?:[-_]|(?![-\w])))+(?![-\w]))
        (?=[-_a-z\d]*[A-Z]) (?=[-_A-Z\d]*[a-z]) [-_A-Za-z\d]{21}[AQgw]
        """;

    // Words and numbers, as in FC_Bayern_Fanclub_2026.
    private const string Name = """
        [a-z]*(?:[A-Z][a-z]+[-_]?)+\d*(?![-\w])
        | (?>\d*\p{Lu}*\p{Ll}*(?:\p{Lu}\p{Ll}{2,})*\p{Lu}*\d*(?:[-_]|(?![-\w]))){1,64}(?![-\w])
        """;

    // In every pattern, the group "s" is the secret. These are unmistakable anywhere in a text: a URL's password, a
    // connection string's, an invitation (a pin alone has 43 characters), a recovery text and a private key.
    private const string Anywhere = $$"""
        (?::/|//(?<!/[\w.-]{1,255}//)) [^\s/@:"]{0,128} : (?!{{Minutes}}) (?<s>[^\s"]{1,1024}) @
        | (?i:password|passphrase) (?:=|\ =\ ?) (?<s>'(?:\\.|[^'"\\\n]){0,1024}'|[^\s;'"]*[^\s;'"\\])
        | (?:\#|%23) (?<s>claim:[^\s'"\\]+)
        | (?<=/|%2[Ff]|:\d{1,5}|//[\w.-]{1,256}) (?:\#|%23) (?<s>[\w%-]{46,})
        | (?:(?<![\w\p{Pd}\\])|(?<=\\n)) (?={{Word}}*?(?:\w{5}\p{Pd}){10}) (?<s>{{Word}}+)
        | (?i:BANKKEY) (?<s>(?:[\s\p{Pd}>]{1,4}\w{5}\b){4,}{{Word}}*)
        | PRIVATE\ KEY----- (?<s>[\w\s+/=\\]*[\w=])
        """;

    // Every match of Anywhere contains one of these. Each starts with a rare character, so a search skips most text.
    private const string Hint = """
        / (?<=[:/]/) | = (?<=(?i:password|passphrase)\ ?=) | \# (?:claim:|[\w%-]{46}) | %23
        | \p{Pd}\w{5}\p{Pd} | [Yy] (?<=(?i:BANKKEY)) | -----
        """;

    // A value that the user gave has a known end, and masking too much of it does little harm. So this also takes
    // passwords with any characters, misspelled keywords, any URL fragment, and what may be a token or a bare key.
    private const string InValue = $$"""
        (?i:\b(?:pass?w\w*|pass|passphrase|pwd|psw|token)) \s*=\s* (?<s>[\s\S]+)
        | (?:^-*|=) (?: https?:// | (?:\w+:?/+)? [^\s/:@]{1,128} : (?![/\\]|{{Minutes}}) ) (?<s>[\s\S]{1,1024}) @
        | (?::\d{1,5}/?|//[^\s/]{1,256}/?) \# (?<s>\S+)
        | (?:\#|%23) (?<s>[\w-]{64,})
        | (?<![^\s='"]) (?=(?:[-_a-z\d]*[A-Z]){2}) (?=(?:[-_A-Z\d]*[a-z]){2})
          (?!{{Name}}) (?<s>-{0,2}[-\w]{21,23}|[-\w]{60,}) (?![^\s'";])
        | (?<![^\s='"]) (?<s>-{0,2}[0-9a-f]{62,65}|{{Token}}) (?![^\s'";])
        | {{Anywhere}}
        """;

    /// <summary>Whether creating this path would put an unmistakable secret in the name of a file or folder.</summary>
    public static bool WouldName(string path) => AnywherePattern().IsMatch(path) && !Path.Exists(path)
        && (Path.GetDirectoryName(path) is not { } parent || !AnywherePattern().IsMatch(parent) || WouldName(parent));

    /// <summary>The path, unless <see cref="WouldName"/>.</summary>
    /// <exception cref="CliException">It holds a secret.</exception>
    public static string CheckPath(string path) =>
        WouldName(path) ? throw new CliException(ExitCode.Usage, $"'{HideInValue(path)}': {NotAPath}.") : path;

    /// <summary>An HTTP address without its user name and password, which are never sent.</summary>
    public static Uri WithoutUser(Uri url) =>
        url.UserInfo.Length == 0 ? url : new UriBuilder(url) { UserName = null, Password = null }.Uri;

    /// <summary>Masks the unmistakable secrets in any text.</summary>
    public static string Hide(string text) =>
        HintPattern().IsMatch(text) ? AnywherePattern().Replace(text, Masked) : text;

    /// <summary>Masks whatever may be a secret in one value or line that the user gave.</summary>
    public static string HideInValue(string value) => ValuePattern().Replace(value, Masked);

    /// <summary>Masks the secrets in a message that may repeat these values, or parts of them. An idempotency key
    /// may look like a token, and so may the name of a file.</summary>
    public static string Hide(string message, IReadOnlyList<string> values) => Hide(values
        .Where((value, at) => !IsKey(value, values.ElementAtOrDefault(at - 1)) && !Path.Exists(value))
        .SelectMany(value => ValuePattern().Matches(value))
        .Aggregate(message, HideMatch));

    [GeneratedRegex(Anywhere, RegexOptions.IgnorePatternWhitespace | RegexOptions.CultureInvariant)]
    internal static partial Regex AnywherePattern();

    [GeneratedRegex(Hint, RegexOptions.IgnorePatternWhitespace | RegexOptions.CultureInvariant)]
    internal static partial Regex HintPattern();

    private static bool IsKey(string value, string? before) =>
        (value.Contains('=') ? value : $"{before}={value}").Split('=', 2) is [var option, var key]
            && option.Equals("--key", StringComparison.OrdinalIgnoreCase) && key.All(IsWordPart);

    private static bool IsWordPart(char letter) => char.IsAsciiLetterOrDigit(letter) || letter is '_' or '-';

    // A message may have made a path of the value, which drops a slash after the scheme.
    private static string HideMatch(string message, Match found) => message
        .Replace(found.Value, Masked(found), StringComparison.OrdinalIgnoreCase)
        .Replace(found.Value.Replace("//", "/"), Masked(found), StringComparison.OrdinalIgnoreCase);

    private static string Masked(Match found) => found.Value
        .Remove(found.Groups["s"].Index - found.Index, found.Groups["s"].Length)
        .Insert(found.Groups["s"].Index - found.Index, Mask);

    [GeneratedRegex(InValue, RegexOptions.IgnorePatternWhitespace | RegexOptions.CultureInvariant)]
    private static partial Regex ValuePattern();
}
