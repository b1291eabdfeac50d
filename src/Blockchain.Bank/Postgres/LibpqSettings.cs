using System.Text.RegularExpressions;
using Npgsql;

namespace Blockchain.Bank.Postgres;

/// <summary>Gives libpq's parameters the meaning that its manual describes, as settings of Npgsql.</summary>
internal static partial class LibpqSettings
{
    private static readonly Dictionary<string, string> NpgsqlNames = new()
    {
        ["dbname"] = "Database",
        ["user"] = "Username",
        ["password"] = "Password",
        ["passfile"] = "Passfile",
        ["options"] = "Options",
        ["connect_timeout"] = "Timeout",
        ["target_session_attrs"] = "Target Session Attributes",
        ["channel_binding"] = "Channel Binding",
        ["gssencmode"] = "GSS Encryption Mode",
        ["sslmode"] = "SSL Mode",
        ["sslnegotiation"] = "SSL Negotiation",
        ["sslrootcert"] = "Root Certificate",
        ["sslcert"] = "SSL Certificate",
        ["sslkey"] = "SSL Key",
        ["sslpassword"] = "SSL Password",
    };

    // Npgsql reads PGUSER, PGPASSWORD, PGPASSFILE and the variables for client certificates itself.
    private static readonly (string Name, string Variable)[] Defaults =
    [
        ("host", "PGHOST"), ("port", "PGPORT"), ("dbname", "PGDATABASE"), ("options", "PGOPTIONS"),
        ("sslmode", "PGSSLMODE"), ("sslrootcert", "PGSSLROOTCERT"), ("channel_binding", "PGCHANNELBINDING"),
    ];

    /// <param name="environment">Returns a variable, or null.</param>
    /// <exception cref="FormatException">The text is invalid. The message repeats no value.</exception>
    public static NpgsqlConnectionStringBuilder Read(string text, Func<string, string?> environment)
    {
        Dictionary<string, string> given =
            Defaults.ToDictionary(each => each.Name, each => environment(each.Variable) ?? "");
        bool followsPassword = false;
        foreach ((string name, string value) in LibpqSyntax.Split(text))
        {
            if (name is not ("host" or "port") && !NpgsqlNames.ContainsKey(name))
            {
                throw Unsupported(name, followsPassword);
            }

            (given[name], followsPassword) = (value, name.EndsWith("password", StringComparison.Ordinal));
        }

        string[] servers = Servers(given["host"].Split(','), given["port"].Split(','));
        NpgsqlConnectionStringBuilder settings = new() { Host = string.Join(',', servers) };
        given["sslmode"] = servers.All(PostgresAddress.IsSocket) ? "disable" : ChooseSslMode(given, environment);
        foreach ((string name, string value) in given.Where(each => each.Value != ""))
        {
            Set(settings, name, value);
        }

        // Npgsql checks the binding only if the server happens to ask for SCRAM.
        if (settings.ChannelBinding == ChannelBinding.Require)
        {
            settings.RequireAuth = "ScramSHA256";
        }

        // libpq has no parameter for the schema.
        settings.SearchPath = SearchPath().Matches(settings.Options ?? "").LastOrDefault()?.Groups[1].Value;
        return settings;
    }

    // An unknown name may be the rest of a password that was not quoted.
    private static FormatException Unsupported(string name, bool followsPassword) => new(
        (followsPassword ? LibpqName() : PlainName()).IsMatch(name)
            ? $"the parameter '{name}' is not supported. Use only host, port, {string.Join(", ", NpgsqlNames.Keys)}"
            : "a parameter is unknown. If it is part of the password, quote or percent-encode the password");

    private static string[] Servers(string[] hosts, string[] ports)
    {
        if ((ports.Length > 1 && ports.Length != hosts.Length)
            || !ports.All(port => port == "" || (ushort.TryParse(port, out ushort number) && number > 0)))
        {
            throw new FormatException("'port' must be a number from 1 to 65535, or one such number for each host");
        }

        return [.. hosts.Select((host, i) => Server(host == "" ? DefaultHost() : host, ports[i % ports.Length]))];
    }

    private static string Server(string host, string port)
    {
        if (port == "")
        {
            return host;
        }

        return host.Contains(':') && !PostgresAddress.IsSocket(host) ? $"[{host}]:{port}" : $"{host}:{port}";
    }

    // libpq's default is chosen when it is compiled. Linux distributions use the first folder.
    private static string DefaultHost() => OperatingSystem.IsWindows()
        ? "localhost"
        : Array.Find(["/var/run/postgresql"], Directory.Exists) ?? "/tmp";

    private static string ChooseSslMode(Dictionary<string, string> given, Func<string, string?> environment)
    {
        string usualRoot = OperatingSystem.IsWindows()
            ? $"{environment("APPDATA")}/postgresql/root.crt"
            : $"{environment("HOME")}/.postgresql/root.crt";
        return (given["sslmode"], given["sslrootcert"]) switch
        {
            // Npgsql would take it for the name of a file.
            (_, "system") when environment("PGSSLROOTCERT") == "system" =>
                throw new FormatException("PGSSLROOTCERT=system is unsupported. Unset it and use sslrootcert=system"),
            ("" or "verify-full", "system") => "verify-full",
            (_, "system") => throw new FormatException("sslrootcert=system requires sslmode=verify-full"),
            ("require" or "verify-ca", var root) when root != "" || File.Exists(usualRoot) => "verify-ca",
            ("verify-ca", _) => throw new FormatException("sslmode=verify-ca requires sslrootcert"),
            (var mode, _) => mode,
        };
    }

    private static void Set(NpgsqlConnectionStringBuilder settings, string name, string value)
    {
        if (name is "host" or "port" || (name, value) is ("sslrootcert", "system"))
        {
            return;
        }

        try
        {
            settings[NpgsqlNames[name]] = name == "sslmode" ? value.Replace("-", "") : value;
        }
        catch (ArgumentException)
        {
            string modes = name == "sslmode" ? ". Use disable, allow, prefer, require, verify-ca or verify-full" : "";
            throw new FormatException($"'{name}' has an invalid value{modes}");
        }
    }

    [GeneratedRegex(@"(?:^|\s)(?:-c\s*|--)search[_-]path=(\S*)", RegexOptions.IgnoreCase)]
    private static partial Regex SearchPath();

    [GeneratedRegex(@"^[A-Za-z_][\w.-]{0,39}\z")]
    private static partial Regex PlainName();

    [GeneratedRegex(
        @"^(hostaddr|service|replication|client_encoding|(fallback_)?application_name|tcp_user_timeout|"
            + @"load_balance_hosts|(ssl|gss|krb|keepalives|require|oauth_|scram_|min_protocol|max_protocol)[a-z_]*)\z")]
    private static partial Regex LibpqName();
}
