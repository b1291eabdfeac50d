using Blockchain.Bank.Postgres;
using Npgsql;

namespace Blockchain.Tests.Bank;

public sealed class ConnectionStringTests
{
    [Theory]
    [InlineData("postgres://bank@db1/ledger", "Host=db1;Username=bank;Database=ledger")]
    [InlineData(" postgresql://db1:5433\n", "Host=db1:5433")]
    [InlineData("postgresql://db1:1,db2,[::1]:3/", "Host=db1:1,db2,[::1]:3")]
    [InlineData("postgresql://db1,db2?port=7", "Host=db1:7,db2:7")]
    [InlineData(
        "postgresql://a%40b:p%40%2F%25+:?%C3%A4@db1/my%20db",
        "Host=db1;Username=a@b;Password=p@/%+:?ä;Database=my db")]
    [InlineData("postgresql://%2Frun%2Fpg/ledger?sslmode=require", "Host=/run/pg;Database=ledger;SSL Mode=Disable")]
    [InlineData("postgresql://db1/a?host=db2&dbname=b&user=me@there", "Host=db2;Database=b;Username=me@there")]
    [InlineData(
        "postgresql://db1?ssl=true&channel_binding=require",
        "Host=db1;SSL Mode=Require;Channel Binding=Require;Require Auth=ScramSHA256")]
    [InlineData(
        "postgresql://db1?options=-c%20search_path%3Dclub",
        "Host=db1;Options=-c search_path=club;Search Path=club")]
    [InlineData("host=db1,::1 port=1,2 dbname = ledger", "Host=db1:1,[::1]:2;Database=ledger")]
    [InlineData(@"host=db1 password='a b;\'\\' user=x\ y", "Host=db1;Password=\"a b;'\\\";Username=x y")]
    [InlineData("password=a;b host=db1 dbname=''", "Host=db1;Password=\"a;b\"")]
    [InlineData("host=db1 sslmode=verify-full sslrootcert=ca", "Host=db1;SSL Mode=VerifyFull;Root Certificate=ca")]
    [InlineData("host=db1 sslmode=require sslrootcert=ca", "Host=db1;SSL Mode=VerifyCA;Root Certificate=ca")]
    [InlineData("host=db1 sslrootcert=system connect_timeout=9", "Host=db1;SSL Mode=VerifyFull;Timeout=9")]
    public void Both_forms_of_libpq_mean_what_its_manual_says(string text, string expected)
    {
        PostgresAddress.IsMeant(text).Should().BeTrue();
        PostgresAddress.Parse(text).ToString().Should().StartWith($"PostgreSQL at {Sorted(expected)["Host"]},");

        Sorted(LibpqSettings.Read(text, Variables(""), []).Settings.ConnectionString).Should().Equal(Sorted(expected));
    }

    [Fact]
    public void The_environment_supplies_what_a_URL_omits()
    {
        LibpqEnvironment environment = Variables("PGHOST=db9 PGPORT=9 PGDATABASE=other PGSSLMODE=verify-full");

        Sorted(LibpqSettings.Read("postgresql:///ledger", environment, []).Settings.ConnectionString)
            .Should().Equal(Sorted("Host=db9:9;Database=ledger;SSL Mode=VerifyFull"));
    }

    [Theory]
    [InlineData("host=db1:5433", "db1:5433")]
    [InlineData("Host=db1, db2;Database=a b", "db1, db2")]
    [InlineData("Options=-c geqo=off;Host=db1", "db1")]
    [InlineData("Host=/my sockets;Search Path=club", "/my sockets")]
    [InlineData("Host=db1,db2;Target Session Attributes=primary;sslmode=verify-full", "db1,db2")]
    public void The_form_of_Npgsql_keeps_its_meaning(string text, string hosts) =>
        PostgresAddress.Parse(text).ToString().Should().StartWith($"PostgreSQL at {hosts},");

    [Theory]
    [InlineData("alice")]
    [InlineData("backups/host=a b=c")]
    [InlineData("year=2026 month=01")]
    [InlineData("http://127.0.0.1:8000/?host=a")]
    public void A_folder_or_a_bank_is_not_a_database(string text) => PostgresAddress.IsMeant(text).Should().BeFalse();

    [Theory]
    [InlineData("postgres://u:hunter2@db1?pgbouncer=true", "*'pgbouncer' is not supported*")]
    [InlineData("host=db1 password=hunter2 hostaddr=::1", "*'hostaddr' is not supported*")]
    [InlineData("host=db1 password=my hunter2=x", "*quote or percent-encode*")]
    [InlineData("host=db1 password=my hunter2", "*single quotes*")]
    [InlineData("host=db1 password='hunter2", "*single quotes*")]
    [InlineData("host=db1 user= password=hunter2", "*one form*")]
    [InlineData("host=db1 stray password=hunter2", "*name=value*")]
    [InlineData("postgres://db1?password=a&hunter2=b", "*quote or percent-encode*")]
    [InlineData("postgres://u:a@hunter2@db1/x", "*@ as %40*")]
    [InlineData("postgres://u:12/hunter2@db1/x", "*/ as %2F*")]
    [InlineData("postgres://u:hunter2", "*HOST:PORT*")]
    [InlineData("postgres://u:hunter2%@db1", "*percent-encoding*")]
    [InlineData("host=a,b,c port=1,2", "*for each host*")]
    [InlineData("postgres://db1:99999", "*65535*")]
    [InlineData("host=db1 sslmode=hunter2", "*'sslmode' has an invalid value*")]
    [InlineData("host=db1 sslmode=require sslrootcert=system", "*requires sslmode=verify-full*")]
    [InlineData("host=db1 target_session_attrs=standby", "*primary*")]
    [InlineData("host=db1 sslmode=3", "*'sslmode' has an invalid value*")]
    [InlineData("host=db1 sslmode=''", "*'sslmode' has an invalid value*")]
    [InlineData("host=db1 channel_binding=prefer,require", "*'channel_binding' has an invalid value*")]
    [InlineData("host=db1 sslnegotiation=7", "*'sslnegotiation' has an invalid value*")]
    [InlineData("Host=db1;SSL Mode=9", "*'SSL Mode' has an invalid value*")]
    [InlineData("Host=db1;sslmode=Require,VerifyFull", "*'SSL Mode' has an invalid value*")]
    [InlineData("Host=db1;ChannelBinding=3", "*'Channel Binding' has an invalid value*")]
    [InlineData("Host=db1;GSS Encryption Mode=-1", "*'GSS Encryption Mode' has an invalid value*")]
    [InlineData("Host=,", "*Host is missing*")]
    [InlineData("Host=db1;Multiplexing=true", "*ultiplexing*")]
    [InlineData("Host=db1;SSL Mode=Prefer;SSL Negotiation=Direct", "*SSL*")]
    [InlineData("Host=db1:hunter2", "*NAME:PORT*")]
    [InlineData("Host=postgres://u:hunter2@db1", "*one form*")]
    [InlineData("Host=db1;Database=x password=hunter2", "*one form*")]
    [InlineData("Host=db1;Password=a;hunter2=b", "*without a password*")]
    public void A_mistake_is_explained_without_the_password(string text, string message)
    {
        PostgresAddress.IsMeant(text).Should().BeTrue();

        FluentActions.Invoking(() => PostgresAddress.Parse(text)).Should().Throw<FormatException>()
            .WithMessage(message).Which.ToString().Should().NotContain("hunter2");
    }

    [Theory]
    [InlineData("Host=db1;SSL Mode=5", "", "'SSL Mode' is a number or a list, and is read as verify-full*")]
    [InlineData("Host=db1;sslmode=Allow,Prefer", "", "'SSL Mode' * read as require*")]
    [InlineData("Host=db1;sslmode=verify-ca", "", "verify-ca without a root certificate*")]
    [InlineData("Host=/s;Require Auth=-1", "", "'Require Auth' contains a number*")]
    [InlineData("Host=/s;Channel Binding=Require", "", "'Channel Binding' is ignored*")]
    [InlineData("Host=db1;SSL Mode=Require;Root Certificate=ca", "", "'Root Certificate' is ignored*")]
    [InlineData("Host=localhost;SSL Mode=;Root Certificate=ca", "", "'Root Certificate' is ignored*")]
    [InlineData("Host=db1;SSL Mode=Require", "PGSSLROOTCERT=ca", "PGSSLROOTCERT is ignored*")]
    [InlineData("Host=localhost;Check Certificate Revocation=true", "", "'Check Certificate Revocation' is ignored*")]
    [InlineData("Host=localhost;Trust Server Certificate=false", "", "'Trust Server Certificate' is ignored*")]
    [InlineData("host=localhost", "PGPORT=1 PGSSLMODE=require", "*Npgsql's form, which ignores PGPORT, PGSSLMODE.*")]
    [InlineData("Host=/s", "PGSSLNEGOTIATION=9", "PGSSLNEGOTIATION has an invalid value*")]
    [InlineData("postgres://localhost", "PGSSLMODE=", "PGSSLMODE has an invalid value*")]
    [InlineData("postgres://db1?sslrootcert=system", "PGSSLROOTCERT=ca", "sslrootcert=system is ignored*")]
    [InlineData("postgres://localhost?channel_binding=require", "PGREQUIREAUTH=gss", "PGREQUIREAUTH is ignored*")]
    [InlineData("Host=/s", "PGHOSTADDR=::1 PGSSLCRLDIR=x", "PGHOSTADDR is not*Also, PGSSLCRLDIR is not*")]
    public void A_setting_that_is_ignored_or_unclear_gets_a_warning(string text, string variables, string warning) =>
        PostgresAddress.Parse(text, Variables(variables)).Warning.Should().Match(warning);

    [Theory]
    [InlineData("Host=db1:1,;Database=a;sslmode=verify-full;Root Certificate=ca", "PGPORT=2 PGDATABASE=b")]
    [InlineData("Host=/s;Channel Binding=Require", "PGREQUIREAUTH=scram-sha-256 PGGSSENCMODE=disable")]
    [InlineData("postgres://db1", "PGSSLMODE=require PGSSLROOTCERT=ca PGREQUIREAUTH=!md5,!Password PGSERVICE=")]
    [InlineData("postgres://db1?sslmode=require", "PGSSLMODE=9")]
    public void A_setting_that_is_applied_or_overridden_gets_no_warning(string text, string variables) =>
        PostgresAddress.Parse(text, Variables(variables)).Warning.Should().BeNull();

    [Theory]
    [InlineData("PGSSLMODE")]
    [InlineData("PGCHANNELBINDING")]
    [InlineData("PGREQUIREAUTH")]
    public void An_invalid_variable_is_refused_by_name(string name) =>
        Assert.Throws<FormatException>(() => PostgresAddress.Parse("postgres://db1", Variables($"{name}=require,x")))
            .Message.Should().StartWith($"{name} has an invalid value");

    [Fact]
    public void An_oversized_URL_is_refused_but_padding_is_not()
    {
        string spaces = new(' ', 100_000);

        Assert.Throws<FormatException>(() => PostgresAddress.Parse($"postgres://db1{spaces}x/a{spaces}b"))
            .Message.Should().Contain("longer than");
        PostgresAddress.Parse($"{spaces}postgres://db1/a{spaces}").ToString().Should().EndWith("db1, database a");
    }

    [Theory]
    [InlineData("localhost:5432:bank:bank:secret", null)]
    [InlineData(@"\:\:1:5432:*:*:secret", "::1")]
    [InlineData("db1x:*:*:*:other\n#db1:*:*:*:other\ndb1:1:*:*:other\ndb1:*:*:*:secret", "db1")]
    public void A_password_file_is_matched_with_the_defaults_of_libpq(string lines, string? host)
    {
        using TemporaryFolder folder = new();
        File.WriteAllText(folder.File("passwords"), lines);
        LibpqEnvironment environment = Variables("PGUSER=bank");

        PasswordFile.For(new() { Passfile = folder.File("passwords") }, environment)!
            .Find(new DatabaseServer(host ?? DatabaseServer.DefaultHost)).Should().Be("secret");
    }

    private static LibpqEnvironment Variables(string pairs) => new($"HOME=/missing APPDATA=/missing {pairs}"
        .Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(pair => pair.Split('='))
        .ToDictionary(pair => pair[0], pair => pair[1]).GetValueOrDefault);

    private static SortedDictionary<string, string?> Sorted(string text)
    {
        NpgsqlConnectionStringBuilder settings = new(text);
        return new(settings.Keys.ToDictionary(key => key, key => settings[key]?.ToString()));
    }
}
