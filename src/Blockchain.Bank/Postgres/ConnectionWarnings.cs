using Npgsql;

namespace Blockchain.Bank.Postgres;

/// <summary>Finds what is insecure about a connection, and the settings that libpq would apply but Npgsql does
/// not.</summary>
internal sealed class ConnectionWarnings(
    NpgsqlConnectionStringBuilder settings, DatabaseServer[] servers, bool isLibpq, LibpqEnvironment environment)
{
    private const UnixFileMode Shared =
        UnixFileMode.GroupRead | UnixFileMode.GroupWrite | UnixFileMode.OtherRead | UnixFileMode.OtherWrite;

    private static readonly string[] Unsupported =
    [
        "PGSERVICE", "PGHOSTADDR", "PGREQUIRESSL", "PGREQUIREPEER", "PGSSLCRL", "PGSSLCRLDIR", "PGSSLCERTMODE",
        "PGSSLSNI", "PGSSLCOMPRESSION", "PGSSLMINPROTOCOLVERSION", "PGSSLMAXPROTOCOLVERSION", "PGKRBSRVNAME",
        "PGGSSLIB", "PGGSSDELEGATION", "PGMINPROTOCOLVERSION", "PGMAXPROTOCOLVERSION",
    ];

    private static readonly (string Variable, string Keyword)[] LibpqOnly =
    [
        ("PGPORT", "Port"), ("PGDATABASE", "Database"), ("PGSSLMODE", "SSL Mode"),
        ("PGCHANNELBINDING", "Channel Binding"),
    ];

    private bool MayUseTls => settings.SslMode != SslMode.Disable && !servers.All(server => server.IsSocket);

    public IEnumerable<string> Find() =>
        [.. Variables(), .. Certificates(), .. ChannelBindings(), .. Secrets()];

    private IEnumerable<string> Variables()
    {
        foreach (string variable in Unsupported.Where(variable => environment[variable] is not null))
        {
            yield return $"{variable} is not supported, and is ignored.";
        }

        string[] unread =
        [
            .. LibpqOnly.Where(each => environment[each.Variable] is not null && !IsGiven(each.Keyword))
                .Select(each => each.Variable),
        ];
        if (!isLibpq && unread is not [])
        {
            yield return $"the connection string is in Npgsql's form, which ignores {string.Join(", ", unread)}. "
                + "Use a postgresql:// URL.";
        }
    }

    private IEnumerable<string> Certificates()
    {
        if (!MayUseTls)
        {
            yield break;
        }

        (string root, string revoked) = (environment.DefaultFile("root.crt"), environment.DefaultFile("root.crl"));
        if (File.Exists(revoked))
        {
            yield return $"{revoked} is not supported, so a certificate that it revokes is accepted.";
        }

        string? check = CertificateCheck(root);
        if (check is not null && settings.SslMode is not (SslMode.VerifyCA or SslMode.VerifyFull))
        {
            yield return $"{check} is ignored, because this SSL mode accepts any certificate. Use sslmode=verify-full.";
        }
        else if (settings is { SslMode: SslMode.VerifyCA, RootCertificate: null }
            && environment["PGSSLROOTCERT"] is null && !File.Exists(root))
        {
            yield return "verify-ca without a root certificate accepts any public certificate. Use verify-full.";
        }
    }

    /// <summary>The setting or file that asks for the server's certificate to be checked, if there is one.</summary>
    private string? CertificateCheck(string root) => (settings.RootCertificate, environment["PGSSLROOTCERT"]) switch
    {
        ({ } named, var variable) when named != variable => isLibpq ? "'sslrootcert'" : "'Root Certificate'",
        (_, not null) => "PGSSLROOTCERT",
        _ when File.Exists(root) => root,
        _ when settings.CheckCertificateRevocation => "'Check Certificate Revocation'",
        _ when IsGiven("Trust Server Certificate") && settings["Trust Server Certificate"] is false =>
            "'Trust Server Certificate'",
        _ => null,
    };

    private IEnumerable<string> ChannelBindings()
    {
        if (settings.ChannelBinding != ChannelBinding.Require)
        {
            yield break;
        }

        if (settings.RequireAuth != "ScramSHA256")
        {
            yield return "'Channel Binding' is ignored unless the server asks for SCRAM. Add Require Auth=ScramSHA256.";
        }
        else if (isLibpq && environment["PGREQUIREAUTH"] is not (null or "scram-sha-256"))
        {
            yield return "PGREQUIREAUTH is ignored, because channel_binding=require allows only scram-sha-256.";
        }
    }

    private IEnumerable<string> Secrets()
    {
        PasswordFile? passwords = PasswordFile.For(settings, environment);
        if (isLibpq && settings.Database is null && passwords is { IsEmpty: false }
            && servers.Any(server => !server.EndsInPort && passwords.Find(server) is null))
        {
            yield return $"{passwords.Path} has no line for this database, so another one's password may be sent. "
                + "Specify dbname.";
        }

        // Root shares a key with a service by letting its group read it.
        string key = settings.SslKey ?? environment["PGSSLKEY"] ?? environment.DefaultFile("postgresql.key");
        (string? Path, UnixFileMode Forbidden)[] files =
            [(passwords?.Path, Shared), (MayUseTls ? key : null, Shared & ~UnixFileMode.GroupRead)];
        foreach ((string? file, UnixFileMode forbidden) in files)
        {
            // systemd shares a credential with its service through an ACL, which shows in the group's bits.
            if (file is not null && Allows(file, forbidden)
                && Path.GetDirectoryName(file) != environment["CREDENTIALS_DIRECTORY"])
            {
                yield return $"other users can access {file}. Restrict it with chmod 600.";
            }
        }
    }

    private static bool Allows(string file, UnixFileMode mode)
    {
        try
        {
            return !OperatingSystem.IsWindows() && new FileInfo(file) is { Exists: true, Length: > 0 }
                && (File.GetUnixFileMode(file) & mode) != 0;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return false;
        }
    }

    private bool IsGiven(string keyword) =>
        settings.Keys.Contains(keyword) || (keyword == "Port" && servers.All(server => server.EndsInPort));
}
