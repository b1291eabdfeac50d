using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Blockchain.Benchmarks.Peers;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Cli;

/// <summary>Gives psql and the program the same connection strings, variables and files. The role <c>plain</c> can log
/// in only without TLS, <c>secure</c> only with it, and <c>bank</c> needs a password.</summary>
public sealed class PsqlComparisonTests : IAsyncLifetime
{
    private const string Plain = "postgresql://plain@localhost:{port}/postgres";
    private const string Secure = "postgresql://secure@localhost:{port}/postgres";
    private const string Verified = $"{Secure}?sslmode=verify-full&sslrootcert={{dir}}/ca.crt";
    private const string Bank = "postgresql://bank@127.0.0.1:{port}/postgres";
    private const string Pairs = "port={port} user=plain dbname=postgres";

    private readonly TempFolder _folder = new();
    private PostgresServer _server = null!;

    private enum Result
    {
        BothConnect,
        BothFail,
        OnlyPsql,
        OnlyProgram,
    }

    [PostgresFact]
    public Task Each_difference_from_psql_names_its_setting_or_is_in_the_manual() =>
        CompareAsync([.. Modes(), .. Certificates(), .. Sockets(), .. Passwords(), .. NpgsqlForm()]);

    public async ValueTask InitializeAsync()
    {
        string home = _folder.Sub("server");
        _server = await PostgresServer.StartAsync(home, default, hasSocket: true);
        _server.Query(
            $"""
            CREATE ROLE plain LOGIN; CREATE ROLE secure LOGIN; CREATE ROLE bank LOGIN PASSWORD 'example';
            CREATE ROLE spaced LOGIN PASSWORD 'example '; CREATE ROLE slashed LOGIN PASSWORD 'ex\ample';
            COPY (SELECT unnest(string_to_array('{Certify()}', E'\n'))) TO PROGRAM 'umask 077; cat > server.key'
            """);
        _server.Query("CREATE DATABASE bank");
        await File.WriteAllLinesAsync(
            Path.Combine(home, "data", "pg_hba.conf"),
            [
                $"host all {PostgresServer.Owner} all trust", "local all plain trust", "hostnossl all plain all trust",
                "hostssl all secure all trust", "local all bank scram-sha-256",
                "host all bank,spaced,slashed all scram-sha-256",
            ]);
        await _server.ConfigureAsync($"ssl_cert_file = '{_folder.Sub("server.crt")}'\nssl = on", default);
        SpinWait.SpinUntil(() => _server.Query("SHOW ssl") is "on", ProcessRunner.Patience).Should().BeTrue();

        string socket = $".s.PGSQL.{_server.Port}";
        foreach (string name in new[] { "p:r:i", "a:b", "a:1", "c:d/e" })
        {
            Directory.CreateDirectory(_folder.Sub(name));
            File.CreateSymbolicLink(_folder.Sub(name, socket), Path.Combine(home, socket));
        }

        Directory.CreateSymbolicLink(_folder.Sub("link:x"), "c:d/e");
        Write(_folder.Sub("private.pgpass"), "bad\n*:*:*:*:example", UnixFileMode.UserRead);
        File.CreateSymbolicLink(_folder.Sub("link.pgpass"), "private.pgpass");
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _folder.Dispose();
    }

    private static Row[] Modes() =>
    [
        new(Plain, Result.BothConnect),
        new($"{Secure}?sslmode=allow", Result.BothConnect),
        new($"{Plain}?sslmode=require", Result.BothFail),
        new(Plain, Result.BothFail, Variables: "PGSSLMODE=require"),
        new($"{Plain}?sslmode=9", Result.BothFail, "'sslmode'"),
        new($"{Plain}?sslmode=require,verify-full", Result.BothFail, "'sslmode'"),
        new($"{Plain}?sslmode=", Result.BothFail, "'sslmode'", "PGSSLMODE=verify-full"),
        new($"{Plain}?channel_binding=", Result.BothFail, "'channel_binding'", "PGCHANNELBINDING=require"),
        new($"{Plain}?gssencmode=9", Result.BothFail, "'gssencmode'"),
        new($"{Secure}?channel_binding=require", Result.BothFail),
        new($"{Bank}?channel_binding=require", Result.BothConnect, Variables: "PGPASSWORD=example"),
        new($"{Secure}?sslmode=Require", Result.OnlyProgram, "'sslmode'"),
        new(Plain, Result.OnlyProgram, "PGGSSENCMODE", "PGGSSENCMODE=required"),
        new(Plain, Result.OnlyProgram, "PGREQUIRESSL", "PGREQUIRESSL=1"),
        new(Plain, Result.OnlyProgram, "PGSERVICE", "PGSERVICE=missing"),
        new($"{Plain}?application_name=x", Result.OnlyPsql, "'application_name'"),
    ];

    private static Row[] Certificates() =>
    [
        new(Verified, Result.BothConnect),
        new(Verified.Replace("localhost", "127.0.0.1"), Result.BothFail),
        new($"{Secure}?sslmode=require", Result.BothFail, File: (".postgresql/root.crt", "other.crt")),
        new(Secure, Result.OnlyProgram, "root.crt", File: (".postgresql/root.crt", "other.crt")),
        new($"{Secure}?sslrootcert={{dir}}/other.crt", Result.OnlyProgram, "'sslrootcert'"),
        new(Verified, Result.OnlyProgram, "root.crl", File: (".postgresql/root.crl", "revoked.crl")),
        new(Verified, Result.OnlyProgram, "PGSSLCRL", "PGSSLCRL={dir}/revoked.crl"),
        new($"{Verified}&sslcrl={{dir}}/revoked.crl", Result.BothFail, "'sslcrl'"),
        new(Verified, Result.OnlyProgram, "PGSSLMINPROTOCOLVERSION", "PGSSLMINPROTOCOLVERSION=TLSv9"),
    ];

    private static Row[] Sockets() =>
    [
        new($"host='{{dir}}/server' {Pairs} sslmode=verify-full", Result.BothConnect),
        new($"host='{{dir}}/p:r:i' {Pairs}", Result.BothConnect),
        new($"host='{{dir}}/a:b' {Pairs}", Result.BothConnect),
        new($"host='{{dir}}/a:1' {Pairs}", Result.BothConnect),
        new($"host='{{dir}}/c:d/e' {Pairs}", Result.BothConnect),
        new($"host='{{dir}}/link:x' {Pairs}", Result.BothConnect),
        new("host='{dir}/missing,{dir}/p:r:i' port=1,{port} user=plain dbname=postgres", Result.BothConnect),
        new($"host='{{dir}}/server' {Pairs}", Result.OnlyProgram, "PGREQUIREPEER", "PGREQUIREPEER=missing"),
        new($"host='{{dir}}/server' {Pairs} sslmode=9", Result.OnlyProgram, "'sslmode'"),
    ];

    private static Row[] Passwords() =>
    [
        new(Bank, Result.BothConnect, Passwords: "*:*:other:someone:with:colon\nbad\n*:{port}:postgres:bank:example"),
        new(Bank, Result.BothConnect, Variables: "PGPASSWORD=", Passwords: "*:*:*:*:example\r\n"),
        new(Bank, Result.BothConnect, Passwords: @"*:*:*:b\ank:ex\ample:comment"),
        new("postgresql://bank@127.0.0.1:{port}", Result.BothConnect, Passwords: "*:*:x:*:x\n*:*:bank:*:example"),
        new(Bank.Replace("bank", "spaced"), Result.BothConnect, Passwords: "*:*:*:*:example \n"),
        new("host='{dir}/p:r:i' port={port} user=bank", Result.BothConnect, Passwords: "{dir}/p:r:i:*:*:*:example"),
        new("postgresql://bank@127.0.0.1:{port}", Result.OnlyProgram, Passwords: "*:*:x:*:example\n*:*:bank:*:x")
        {
            Manual = "match any database",
        },
        new("postgresql://bank@127.0.0.1:{port}", Result.OnlyProgram, "dbname", Passwords: "*:*:x:*:example"),
        new($"{Bank}?passfile=link.pgpass", Result.BothConnect),
        new(Bank, Result.BothFail, "password authentication failed", Passwords: "bad\n*:*:*:*:wrong"),
        new(Bank, Result.BothFail, Variables: "PGPASSWORD=wrong", Passwords: "*:*:*:*:example"),
        new(Bank, Result.OnlyProgram, ".pgpass", File: (".pgpass", "shared.pgpass")),
        new(Bank, Result.OnlyProgram, Passwords: "*:*:*:*:example  \n") { Manual = "by Npgsql's" },
        new(Bank, Result.OnlyProgram, Passwords: " 127.0.0.1:*:*:*:example") { Manual = "by Npgsql's" },
        new($"{Bank}?user=slashed&passfile={{home}}/.pgpass", Result.OnlyProgram, Passwords: @"*:*:*:*:ex\ample")
        {
            Manual = "by Npgsql's",
        },
    ];

    private static Row[] NpgsqlForm() =>
    [
        new("host='{dir}/server:{port}'", Result.OnlyProgram, "PGSSLMODE", "PGUSER=bank PGSSLMODE=require",
            Passwords: "*:*:*:*:example"),
        new("host='{dir}/server'", Result.OnlyPsql, "PGPORT, PGDATABASE", "PGUSER=plain PGDATABASE=postgres"),
        new("host='{dir}/server:{port}' user=plain dbname=postgres", Result.OnlyProgram) { Manual = "`HOST:PORT`" },
    ];

    private async Task CompareAsync(Row[] rows)
    {
        string manual = File.ReadAllText(Path.Combine(Tests.Repository.Root, "docs", "reference", "configuration.md"));
        List<string> wrong = [];
        foreach ((int index, Row row) in rows.Index())
        {
            string home = _folder.Sub($"home{index}"), text = Fill(row.Text, home);
            Dictionary<string, string> environment = Prepare(row, home);
            await using ProcessRunner psql =
                ProcessRunner.StartFile(_server.Tool("psql"), _folder, environment, "-Xw", "-c", "", text);
            await using ProcessRunner program = ProcessRunner.Start(_folder, environment, "verify", "--json", text);
            (RunResult theirs, RunResult ours) = (await psql.WaitForExitAsync(), await program.WaitForExitAsync());

            string said = ours.Output + ours.Errors;
            Result result = (theirs.ExitCode == 0, said.Contains("there is no ledger")) switch
            {
                (true, true) => Result.BothConnect,
                (true, false) => Result.OnlyPsql,
                (false, true) => Result.OnlyProgram,
                _ => Result.BothFail,
            };
            bool isListed = row.Manual is not null && manual.Contains(row.Manual);
            bool isExplained = row.Names is null
                ? !said.Contains("warning") && (result is Result.BothConnect or Result.BothFail || isListed)
                : said.Contains(row.Names);
            if (result != row.Expected || !isExplained)
            {
                wrong.Add($"{row}: {result}\npsql: {theirs.Errors}\nprogram: {said}");
            }

            ours.Output.Should().NotContain("warning:", "standard output is for JSON");
        }

        Assert.True(wrong is [], string.Join("\n\n", wrong));
    }

    private Dictionary<string, string> Prepare(Row row, string home)
    {
        Directory.CreateDirectory(Path.Combine(home, ".postgresql"));
        if (row.File is var (name, source))
        {
            File.Copy(_folder.Sub(source), Path.Combine(home, name));
        }

        if (row.Passwords is not null)
        {
            Write(Path.Combine(home, ".pgpass"), Fill(row.Passwords, home), UnixFileMode.UserRead);
        }

        string port = row.Text.Contains("{port}") ? "" : $"PGPORT={_server.Port}";
        return $"HOME={{home}} {port} {row.Variables}".Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(pair => pair.Split('=', 2)).ToDictionary(pair => pair[0], pair => Fill(pair[1], home));
    }

    private string Fill(string text, string home)
    {
        string filled = text.Replace("{port}", $"{_server.Port}");
        return filled.Replace("{dir}", Escape(_folder.Path)).Replace("{home}", Escape(home));

        string Escape(string path) => text.Contains("://") ? Uri.EscapeDataString(path) : path;
    }

    private static void Write(string path, string text, UnixFileMode mode)
    {
        File.WriteAllText(path, text);
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(path, mode);
        }
    }

    /// <returns>The server's private key.</returns>
    private string Certify()
    {
        using ECDsa key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using X509Certificate2 root = Authority("ca"), other = Authority("other");
        using X509Certificate2 server = new CertificateRequest("CN=localhost", key, HashAlgorithmName.SHA256)
            .Create(root, root.NotBefore, root.NotAfter, [7]);
        CertificateRevocationListBuilder revoked = new();
        revoked.AddEntry(server, root.NotBefore);
        byte[] list = revoked.Build(root, 1, root.NotAfter, HashAlgorithmName.SHA256, thisUpdate: root.NotBefore);
        const UnixFileMode Public = UnixFileMode.UserRead | UnixFileMode.OtherRead;
        Write(_folder.Sub("server.crt"), server.ExportCertificatePem(), Public);
        Write(_folder.Sub("revoked.crl"), PemEncoding.WriteString("X509 CRL", list), Public);
        Write(_folder.Sub("shared.pgpass"), "*:*:*:*:example", Public);
        return key.ExportPkcs8PrivateKeyPem();
    }

    private X509Certificate2 Authority(string name)
    {
        using ECDsa key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        CertificateRequest request = new($"CN={name}", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority());
        X509Certificate2 root =
            request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        File.WriteAllText(_folder.Sub($"{name}.crt"), root.ExportCertificatePem());
        return root;
    }

    /// <param name="Names">What the program's warning or refusal contains. Null if it must not warn.</param>
    /// <param name="File">A file in the home folder, and the file that is copied there.</param>
    /// <param name="Passwords">The text of <c>~/.pgpass</c>.</param>
    private sealed record Row(
        string Text, Result Expected, string? Names = null, string Variables = "", (string, string)? File = null,
        string? Passwords = null)
    {
        /// <summary>The manual's words for a difference that gets no warning.</summary>
        public string? Manual { get; init; }
    }
}
