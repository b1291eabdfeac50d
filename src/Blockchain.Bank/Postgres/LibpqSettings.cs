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

    /// <exception cref="FormatException">The text is invalid. The message repeats no value.</exception>
    public static (NpgsqlConnectionStringBuilder Settings, DatabaseServer[] Servers) Read(
        string text, LibpqEnvironment environment, List<string> warnings)
    {
        Dictionary<string, string> given = Defaults.Where(each => environment[each.Variable] is not null)
            .ToDictionary(each => each.Name, each => environment[each.Variable]!);
        bool followsPassword = false;
        foreach ((string name, string value) in LibpqSyntax.Split(text))
        {
            if (name is not ("host" or "port") && !NpgsqlNames.ContainsKey(name))
            {
                throw Unsupported(name, followsPassword);
            }

            (given[name], followsPassword) = (value, name.EndsWith("password", StringComparison.Ordinal));
        }

        DatabaseServer[] servers =
            Servers(given.GetValueOrDefault("host", "").Split(','), given.GetValueOrDefault("port", "").Split(','));
        bool usesTcp = !servers.All(server => server.IsSocket);
        SecurityModes.CheckLibpq(given, usesTcp, environment, warnings);
        NpgsqlConnectionStringBuilder settings = new() { Host = string.Join(',', servers.AsEnumerable()) };
        given["sslmode"] = usesTcp ? ChooseSslMode(given, environment, warnings) : "disable";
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
        return (settings, servers);
    }

    // An unknown name may be the rest of a password that was not quoted.
    private static FormatException Unsupported(string name, bool followsPassword) => new(
        (followsPassword ? LibpqName() : PlainName()).IsMatch(name)
            ? $"the parameter '{name}' is not supported. Use only host, port, {string.Join(", ", NpgsqlNames.Keys)}"
            : "a parameter is unknown. If it is part of the password, quote or percent-encode the password");

    private static DatabaseServer[] Servers(string[] hosts, string[] ports)
    {
        if ((ports.Length > 1 && ports.Length != hosts.Length)
            || !ports.All(port => port == "" || (ushort.TryParse(port, out ushort number) && number > 0)))
        {
            throw new FormatException("'port' must be a number from 1 to 65535, or one such number for each host");
        }

        return
        [
            .. hosts.Select((host, i) =>
                new DatabaseServer(host == "" ? DatabaseServer.DefaultHost : host, ports[i % ports.Length])),
        ];
    }

    private static string ChooseSslMode(
        Dictionary<string, string> given, LibpqEnvironment environment, List<string> warnings)
    {
        string root = given.GetValueOrDefault("sslrootcert", "");
        bool hasDefaultRoot = File.Exists(environment.DefaultFile("root.crt"));
        if (root == "system" && (hasDefaultRoot || environment["PGSSLROOTCERT"] is not null))
        {
            warnings.Add("sslrootcert=system is ignored, because PGSSLROOTCERT or root.crt takes precedence.");
        }

        return (given.GetValueOrDefault("sslmode", ""), root) switch
        {
            // Npgsql would take it for the name of a file.
            (_, "system") when environment["PGSSLROOTCERT"] == "system" =>
                throw new FormatException("PGSSLROOTCERT=system is unsupported. Unset it and use sslrootcert=system"),
            ("" or "verify-full", "system") => "verify-full",
            (_, "system") => throw new FormatException("sslrootcert=system requires sslmode=verify-full"),
            ("require" or "verify-ca", _) when root != "" || hasDefaultRoot => "verify-ca",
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
            throw new FormatException($"'{name}' has an invalid value");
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
