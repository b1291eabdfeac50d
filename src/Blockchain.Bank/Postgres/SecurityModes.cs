using System.Data.Common;
using System.Text.RegularExpressions;
using Npgsql;

namespace Blockchain.Bank.Postgres;

/// <summary>Checks the settings that Npgsql parses as enums. It accepts any number or list for them, and treats an
/// undefined SSL mode as <c>disable</c>.</summary>
internal static partial class SecurityModes
{
    private static readonly string[] Levels = ["disable", "prefer", "require"];
    private static readonly string[] AuthMethods = ["Password", "MD5", "GSS", "SSPI", "ScramSHA256", "None"];

    private static readonly Mode[] All =
    [
        new("sslmode", "PGSSLMODE", "SSL Mode", ["disable", "allow", "prefer", "require", "verify-ca", "verify-full"]),
        new("channel_binding", "PGCHANNELBINDING", "Channel Binding", Levels),
        new("gssencmode", "PGGSSENCMODE", "GSS Encryption Mode", Levels),
        new("sslnegotiation", "PGSSLNEGOTIATION", "SSL Negotiation", ["postgres", "direct"]),
    ];

    /// <summary>Checks libpq's parameters, including those that the environment has supplied.</summary>
    /// <param name="usesTcp">False if there are only sockets, on which <c>sslmode</c> has no effect.</param>
    /// <exception cref="FormatException">A value names no mode.</exception>
    public static void CheckLibpq(
        Dictionary<string, string> given, bool usesTcp, LibpqEnvironment environment, List<string> warnings)
    {
        foreach (Mode mode in All)
        {
            if (!given.TryGetValue(mode.Name, out string? value) || mode.Values.Contains(value))
            {
                continue;
            }

            string name = value == environment[mode.Variable] ? mode.Variable : $"'{mode.Name}'";
            if (mode.Find(value) is null && (usesTcp || mode.Name != "sslmode"))
            {
                throw new FormatException(mode.Invalid(name));
            }

            warnings.Add($"{name} has a value that libpq refuses. Use {mode.Choices}.");
        }
    }

    /// <summary>Checks a string in Npgsql's form.</summary>
    /// <exception cref="FormatException">A number or list amounts to no mode.</exception>
    public static void CheckNpgsql(string text, NpgsqlConnectionStringBuilder settings, List<string> warnings)
    {
        DbConnectionStringBuilder written = new() { ConnectionString = text };
        foreach (Mode mode in All)
        {
            string meaning = mode.Find($"{settings[mode.Keyword]}")
                ?? throw new FormatException(mode.Invalid($"'{mode.Keyword}'"));
            string[] keys = [mode.Keyword, mode.Keyword.Replace(" ", "")];
            if (keys.Any(key => written.TryGetValue(key, out object? value) && mode.Find($"{value}") is null))
            {
                warnings.Add($"'{mode.Keyword}' is a number or a list, and is read as {meaning}. Use that name.");
            }
        }
    }

    /// <summary>Checks the variables that Npgsql reads itself, and gives it PGREQUIREAUTH in its spelling.</summary>
    /// <exception cref="FormatException">PGREQUIREAUTH is invalid.</exception>
    public static void CheckEnvironment(
        NpgsqlConnectionStringBuilder settings, LibpqEnvironment environment, List<string> warnings)
    {
        warnings.AddRange(All
            .Where(mode => !settings.Keys.Contains(mode.Keyword))
            .Where(mode => environment[mode.Variable] is { } value
                ? mode.Find(value) is null
                : environment.IsEmpty(mode.Variable))
            .Select(mode => $"{mode.Invalid(mode.Variable)}."));
        string name = "'Require Auth'";
        if (settings.RequireAuth is null && environment["PGREQUIREAUTH"] is { } methods)
        {
            name = "PGREQUIREAUTH";
            try
            {
                settings.RequireAuth = Word().Replace(methods, word => Find(AuthMethods, word.Value) ?? word.Value);
            }
            catch (ArgumentException)
            {
                throw new FormatException($"{name} has an invalid value. Example: scram-sha-256");
            }
        }

        if (Word().Matches(settings.RequireAuth ?? "").Any(word => !AuthMethods.Contains(word.Value)))
        {
            warnings.Add($"{name} contains a number, which may allow any method. Name the methods.");
        }
    }

    private static string? Find(string[] names, string value) => Array.Find(names, name =>
        name.Replace("-", "").Equals(value.Trim().Replace("-", ""), StringComparison.OrdinalIgnoreCase));

    [GeneratedRegex(@"[^\s,!]+")]
    private static partial Regex Word();

    private sealed record Mode(string Name, string Variable, string Keyword, string[] Values)
    {
        public string Choices => $"{string.Join(", ", Values[..^1])} or {Values[^1]}";

        public string? Find(string value) => SecurityModes.Find(Values, value);

        public string Invalid(string name) => $"{name} has an invalid value. Use {Choices}";
    }
}
