using System.Text.RegularExpressions;
using Npgsql;

namespace Blockchain.Bank.Postgres;

/// <summary>Looks up passwords by libpq's rules. Npgsql's differ: it trims lines, keeps most backslashes, fails at a
/// malformed line, and lets an omitted database match any line.</summary>
internal sealed record PasswordFile(string Path, string Database, string User)
{
    public bool IsEmpty => Read() is "";

    /// <returns>Null if the connection string or the environment has a password.</returns>
    public static PasswordFile? For(NpgsqlConnectionStringBuilder settings, LibpqEnvironment environment)
    {
        if ((settings.Password ?? environment["PGPASSWORD"]) is not null)
        {
            return null;
        }

        string user = settings.Username ?? environment["PGUSER"] ?? Environment.UserName;
        string path = settings.Passfile ?? environment["PGPASSFILE"] ?? environment.DefaultPasswordFile;
        return new(path, settings.Database ?? user, user);
    }

    /// <returns>Null if the file has no password for the server, or cannot be read.</returns>
    public string? Find(DatabaseServer server)
    {
        string host = server.Host == DatabaseServer.DefaultHost ? "localhost" : server.Host;
        string[] fields = [host, server.Port == "" ? "5432" : server.Port, Database, User];
        Regex entry = new($@"^(?!#){string.Concat(fields.Select(PatternOf))}(?:\\(?<char>.)|(?<char>[^:]))*");
        Match? first = Read().Split('\n').Select(line => entry.Match(line.TrimEnd('\r')))
            .FirstOrDefault(match => match.Success);
        return first?.Groups["char"] is { Success: true } password
            ? string.Concat(password.Captures.Select(character => character.Value))
            : null;
    }

    // Any character of a field may be escaped, and a backslash must be.
    private static string PatternOf(string field) =>
        $@"(?>\*:|{string.Concat(field.Select(c => c == '\\' ? @"\\\\" : $@"\\?{Regex.Escape($"{c}")}"))}:)";

    private string Read()
    {
        try
        {
            // A pipe has no length. It can be read only once, so it is left to Npgsql.
            FileInfo file = new(Path);
            FileSystemInfo target = file.ResolveLinkTarget(returnFinalTarget: true) ?? file;
            return target is FileInfo { Length: > 0 } ? File.ReadAllText(Path) : "";
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return "";
        }
    }
}
