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

        Sorted(LibpqSettings.Read(text, _ => null).ConnectionString).Should().Equal(Sorted(expected));
    }

    [Fact]
    public void The_environment_supplies_what_a_URL_omits()
    {
        Dictionary<string, string> environment =
            new() { ["PGHOST"] = "db9", ["PGPORT"] = "9", ["PGDATABASE"] = "other", ["PGSSLMODE"] = "verify-full" };

        Sorted(LibpqSettings.Read("postgresql:///ledger", environment.GetValueOrDefault).ConnectionString)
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
    [InlineData("Host=db1;Multiplexing=true", "*Multiplexing is not supported*")]
    [InlineData("Host=db1;SSL Negotiation=Direct", "*SSL*")]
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

    private static SortedDictionary<string, string?> Sorted(string text)
    {
        NpgsqlConnectionStringBuilder settings = new(text);
        return new(settings.Keys.ToDictionary(key => key, key => settings[key]?.ToString()));
    }
}
