using System.Diagnostics;
using Blockchain.Bookkeeping.Statements;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Tests.Bookkeeping;

public sealed class YearEndTests
{
    private const string LosAngeles = "America/Los_Angeles";
    private const int Club = 1;
    private const int Maria = 2;
    private const int Bob = 3;
    private readonly ClubLedger _ledger = new("2023-06-01T12:00Z");

    public YearEndTests()
    {
        _ledger.Import("club", 500_00);
        _ledger.Import("maria", 20_00, "María García");
        _ledger.Now = ZoneTests.Ms("2024-03-01T12:00Z");
        _ledger.Import("bob", -40_00, "=1|2; date:x\ny");
        _ledger.View();
        TransferId wrong = _ledger.Deposit(Maria, 1000_00, valueDate: new DateOnly(2023, 12, 29));
        _ledger.Pay(Maria, 0, 900_00, new TransferTerms.Correction(wrong, Maria));
        _ledger.Pay(Maria, 0, 0, new Setting.Allow(Club, new Money(30_00)));
        _ledger.Pay(Maria, Club, 25_00, new TransferTerms.Collection());
        _ledger.Pay(Maria, Club, 25_00, new TransferTerms.Collection(), Outcome.AllowanceExceeded);
        _ledger.Pay(Club, 0, 7_50, new TransferTerms.Withdrawal());
        _ledger.Now = ZoneTests.Ms("2024-12-31T19:30-08:00");
        _ledger.Pay(Maria, Bob, 5_00);
    }

    [Fact]
    public void A_payment_on_New_Years_Eve_belongs_to_the_local_year()
    {
        _ledger.Statement(Bob, Year(2024)).ClosingBalance.Should().Be("-35.00");
        _ledger.Statement(Bob, Year(2025)).Entries.Should().BeEmpty();
        _ledger.Statement(Bob, Year(2024, zone: null)).ClosingBalance.Should().Be("-40.00");
        Render("json", Bob).Should().Match("*\"time\":\"2025-01-01T03:30:00Z\"*\"date\":\"2024-12-31\"*");
    }

    [Theory]
    [InlineData(LosAngeles, "2025-01-01T08:00Z")]
    [InlineData("America/St_Johns", "2025-01-01T03:30Z")]
    [InlineData("Asia/Kathmandu", "2025-12-31T18:15Z")]
    public void A_year_is_final_from_the_first_bank_time_after_local_midnight(string zone, string midnight)
    {
        ClubLedger ledger = new("2024-01-01T00:00Z") { Now = ZoneTests.Ms(midnight) - 1 };
        Period year = Year(Zone.Parse(zone).DayOf(ledger.Now).Year, zone);

        ledger.View();
        ledger.Report(year).Note.Should().EndWith($"-12-31 23:59 {zone}");
        new ReportBuilder(ledger.State, ledger.State.Count, year).Caveat.Should().Contain($"-12-31 --tz {zone}'");

        ledger.Now++;
        ledger.View();
        ledger.Report(year).Final.Should().BeTrue();
    }

    [Fact]
    public void New_accounts_and_names_do_not_change_a_final_year()
    {
        EndYear();
        string[] before = [Render("json", Maria), StatementFormat.Parse("json").Render(_ledger.Report(Year(2024)))];

        _ledger.Import("carol", 1_00);
        _ledger.View();
        _ledger.Pay(Maria, 0, 0, new Setting.DisplayName("María Ruiz"));
        _ledger.Pay(Bob, 0, 0, new Setting.DisplayName(""));

        before.Should().Equal(Render("json", Maria), StatementFormat.Parse("json").Render(_ledger.Report(Year(2024))));
        _ledger.Report(Year(2025)).Accounts.Select(line => line.DisplayName)
            .Should().Equal(null, "María Ruiz", null, null);
    }

    [Fact]
    public void A_statement_shows_corrections_value_dates_and_display_names()
    {
        EndYear();

        Render("csv", Maria).Should().Be("""
            date,block,operation,counterparty,amount,balance,memo,value_date,corrects_block,counterparty_display_name
            2024-01-01,,opening balance,,,20.00,,,,
            2024-03-01,8,DEPOSIT,,1000.00,1020.00,,2023-12-29,,
            2024-03-01,9,CORRECTION,,-900.00,120.00,,,8,
            2024-03-01,11,COLLECTION,club,-25.00,95.00,,,,
            2024-12-31,14,TRANSFER,bob,-5.00,90.00,,,,'=1|2; date:x?y
            2024-12-31,,closing balance,,,90.00,,,,

            """);
        Render("text", Maria).Should().Match(
            "Statement of maria (María García) *dates in America/Los_Angeles\n*2024-03-01  2023-12-29 *DEPOSIT*"
                + "CORRECTION *deposit in block 8 *bob (=1|2; date:x?y)*");
        Render("text", Bob).Should().Match("*OPEN *-40.00 *").And.NotContain("value date");
    }

    [Fact]
    public void The_report_reconciles_to_deposits()
    {
        EndYear();
        Report report = _ledger.Report(Year(2024));

        StatementFormat.Parse("csv").Render(report).Should().Be("""
            account,name,display_name,opening_balance,money_in,money_out,closing_balance,note
            1,club,,500.00,25.00,7.50,517.50,
            2,maria,María García,20.00,1000.00,930.00,90.00,
            3,bob,'=1|2; date:x?y,0.00,5.00,40.00,-35.00,
            ,total,,520.00,1030.00,977.50,572.50,
            ,of which new accounts,,,0.00,40.00,,
            ,of which deposits,,,1000.00,0.00,,
            ,of which corrections,,,0.00,900.00,,
            ,of which withdrawals,,,0.00,7.50,,
            ,of which transfers,,,30.00,30.00,,

            """);
        StatementFormat.Parse("text").Render(report).Should().Contain("maria (María García)").And.EndWith(
            "\nopening 520.00 - new accounts 40.00 + deposits 1000.00 - corrections 900.00 - withdrawals 7.50"
                + " = closing 572.50\n");
        report.ClosingBalance.Should().Be($"{_ledger.State.Total}");
    }

    [Fact]
    public void Turnover_may_exceed_the_range_of_a_balance()
    {
        _ledger.Deposit(Club, Blockchain.Core.Limits.AmountMinor);
        for (int i = 0; i < 5_000; i++)
        {
            _ledger.Pay(Club, Maria, Blockchain.Core.Limits.AmountMinor);
            _ledger.Pay(Maria, Club, Blockchain.Core.Limits.AmountMinor);
        }

        _ledger.Report(default).Flows[^1].MoneyIn.Should().Be("100000000000000030.00");
    }

    [HledgerFact]
    public async Task Hledger_confirms_reports_and_statements()
    {
        StatementFormat format = StatementFormat.Parse("hledger");
        string years = string.Concat(
            Enumerable.Range(2023, 3).Select(year => format.Render(_ledger.Report(Year(year)))));
        string statements = string.Concat(
            Enumerable.Range(1, 3).Select(account => format.Render(_ledger.Statement(account, default))));

        foreach (string journal in new[] { years, format.Render(_ledger.Report(default)), statements })
        {
            (await HledgerAsync(journal, "balance assets equity -N --format %(account)=%(total)")).Should().Be("""
                assets:ledger:bob=-35.00
                assets:ledger:club=517.50
                assets:ledger:maria=90.00
                equity:deposit=-100.00
                equity:open=-480.00
                equity:withdrawal=7.50

                """);
            (await HledgerAsync(journal, "payees")).Should().Contain("bob (=1\uff5c2\uff1b date:x?y)\n");
        }

        (await HledgerAsync(statements, "register equity:deposit --date2 --width 200")).Should()
            .Match("2023-12-29 deposit*2024-03-01 correction of deposit in block 8*");
        (await HledgerAsync(years.Replace("clearing  1000.00", "clearing  999.00"), "check")).Should()
            .Contain("balance assertion");
    }

    [HledgerFact]
    public async Task Strict_journals_pass_the_strict_check_and_give_the_same_reports()
    {
        foreach ((string plain, string strict) in Journals("hledger").Zip(Journals("hledger-strict")))
        {
            (await HledgerAsync(strict, "check --strict")).Should().BeEmpty();
            (await HledgerAsync(strict, "balance --empty")).Split('\n').Should()
                .BeEquivalentTo((await HledgerAsync(plain, "balance --empty")).Split('\n'));
            (await HledgerAsync(strict, "register")).Should().Be(await HledgerAsync(plain, "register"));
        }

        (await HledgerAsync(Journals("hledger-strict")[0], "balance --tree")).Should()
            .Be(await HledgerAsync(Journals("hledger")[0], "balance --tree"), "one journal keeps its account order");

        string[] Journals(string name)
        {
            StatementFormat format = StatementFormat.Parse(name);
            return
            [
                format.Render(_ledger.Report(default)),
                string.Concat(Enumerable.Range(2023, 3).Select(year => format.Render(_ledger.Report(Year(year))))),
                string.Concat(Enumerable.Range(1, 3).Select(each => format.Render(_ledger.Statement(each, default)))),
            ];
        }
    }

    [HledgerFact]
    public async Task An_included_journal_does_not_change_how_the_books_are_read()
    {
        using TemporaryFolder folder = new();
        File.WriteAllText(folder.File("club.journal"), Render("hledger", 1));
        string books = $"include {folder.File("club.journal")}\n2025-01-01 lunch\n    food  12,50\n    cash\n";

        (await HledgerAsync(books, "balance food -N")).Should().MatchRegex(@"^ *12[.,]50 +food");
    }

    private static Period Year(int year, string? zone = LosAngeles) => Period.Parse($"{year}", $"{year}", zone);

    private static async Task<string> HledgerAsync(string journal, string arguments)
    {
        using TemporaryFolder folder = new();
        File.WriteAllText(folder.File("books.journal"), journal);
        using Process hledger = Process.Start(
            new ProcessStartInfo("hledger", ["-f", folder.File("books.journal"), .. arguments.Split()])
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
                Environment = { ["LC_ALL"] = "C.UTF-8" },
            })!;
        return string.Concat(
            await Task.WhenAll(hledger.StandardOutput.ReadToEndAsync(), hledger.StandardError.ReadToEndAsync()));
    }

    private void EndYear()
    {
        _ledger.Now = ZoneTests.Ms("2025-01-01T00:00-08:00");
        _ledger.View();
    }

    private string Render(string format, int account) =>
        StatementFormat.Parse(format).Render(_ledger.Statement(account, Year(2024)));

    private sealed class HledgerFactAttribute : SlowFactAttribute
    {
        public HledgerFactAttribute()
        {
            string[] path = (Environment.GetEnvironmentVariable("PATH") ?? string.Empty).Split(Path.PathSeparator);
            Skip = path.Any(folder => File.Exists(Path.Combine(folder, "hledger"))) ? null : "hledger is not installed";
        }
    }
}
