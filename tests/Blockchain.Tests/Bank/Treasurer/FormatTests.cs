using System.Text.Json;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Treasurer.Downloads;
using Blockchain.Bank.Treasurer.Sheets;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Tests.Scenarios.Import;
using static System.FormattableString;

namespace Blockchain.Tests.Bank.Treasurer;

/// <summary>Reading a download as its bank wrote it.</summary>
public sealed class FormatTests
{
    private static readonly string Banks = Repository.PathOf("tests", "fixtures", "banks");
    private static readonly Layout[] Layouts = JsonSerializer.Deserialize<Layout[]>(
        File.ReadAllText(Path.Combine(Banks, "layouts.json")), JsonSerializerOptions.Web)!;

    public static TheoryData<string> Files => [.. Layouts.Select(layout => layout.File)];

    /// <summary>The treasurer says that any other column does not matter, and leaves out the rows that are no money.
    /// </summary>
    [Slow]
    [Theory]
    [MemberData(nameof(Files))]
    public async Task A_real_banks_layout_is_booked_correctly(string file)
    {
        Layout layout = Layouts.Single(each => each.File == file);
        await using Desk desk = await Desk.StartAsync();
        DownloadRequest request = new(await File.ReadAllBytesAsync(Path.Combine(Banks, file)));
        ColumnChoices? first = layout.Columns.ByPosition ? ColumnChoices.None with { ByPosition = true } : null;
        SheetAnswer offered = (await desk.CheckAsync(request with { Columns = first })).Sheet;
        string[] used =
        [
            .. layout.Columns.Columns.Select(each => each.Split('=', 2)[1]),
            .. layout.Columns.Where.Select(each => each.Split('=')[0]),
            .. new[] { layout.Columns.Outgoing, layout.Columns.Credit?.Heading }.OfType<string>(),
        ];
        string[] headings = [.. offered.Columns.Select(column => column.Heading)];
        headings.Should().Contain(used, "the page offers the table's own headings");

        request = request with { Columns = layout.Columns with { Ignore = [.. headings.Except(used)] } };
        DownloadAnswer answer = await desk.CheckAsync(request);
        answer.Review.Should().NotBeNull(JsonSerializer.Serialize(answer.Sheet));
        await desk.DecideAsync(request, [.. answer.Review!.Rows.Where(row => row.Status != "LEFT_OUT")
            .Where(row => !(row.Amount < 0)).Select(row => row.Status == "NEW_PAYER" && layout.In.Contains(MoneyOf(row))
                ? Desk.Change(row, new Share("ann", row.Amount!.Value)) : Desk.Change(row))]);
        DownloadRow[] rows = (await desk.BookAsync(request)).Review!.Rows;

        rows.Where(row => row.Status == "SUCCESS").Select(MoneyOf).Should().BeEquivalentTo(layout.In);
        rows.Where(row => row.Status == "WITHDRAW").Select(MoneyOf).Should().BeEquivalentTo(layout.Out);
        answer.Review.Rows.Count(row => row.Status == "NEW_PAYER").Should().Be(layout.In.Length + layout.Balances);

        static string MoneyOf(DownloadRow row) => Invariant($"{row.Date:O} {Math.Abs(row.Amount ?? 0)}");
    }

    [Theory]
    [InlineData("Type;CCP\nSolde;125,00\n\nDate;Libellé;Montant\n17/11/2026;\"sept, oct, nov, dec\";75,00\n", 4)]
    [InlineData("Auskunft;\nName;Verein;\nBLZ;1000;\n\nTag;Art;Von;Betrag;\n17.11.2026;Gut;Bob;30,00 €;\n", 5)]
    [InlineData("Auskunft;;\nName;Verein;\nTag;Von;Betrag\n17.11.2026;Bob;30,00\n", 3)]
    public void The_headings_are_those_of_the_table(string csv, int line) =>
        UploadedSheet.Propose(csv).Header.Line.Should().Be(line);

    [Fact]
    public void A_name_is_not_proposed_as_the_payer_beside_an_IBAN() =>
        UploadedSheet.Propose("Date,Name,IBAN,Amount\n2026-05-03,Ann,A1,5\n").Missing.Should().Equal("to");

    [Fact]
    public void The_treasurer_can_overrule_the_delimiter_and_the_line_of_the_headings() =>
        Read("a,b,c,d,e\nDate;IBAN;Amount\nx,y,z,u,v\n", Desk.Columns with { Delimiter = ";", HeadingLine = 2 })
            .Notes.Should().HaveCount(2);

    [Theory]
    [InlineData("+ $25.00|- $400.00", null, "25.00 -400.00")]
    [InlineData("25,00 PLN|-1 400,00 zł|R$ 3,10", null, "25.00 -1400.00 3.10")]
    [InlineData("-1.400|1.200|25,5", null, "-1400.00 1200.00 25.50")]
    [InlineData("1,200|3", ".", "1200.00 3.00")]
    [InlineData("50¢|5 CTS|1,200|2,50", null, "? ? ? 2.50")]
    [InlineData("€5|5 USD", null, "5.00 ?")]
    public void Amounts_are_read_by_their_column(string cells, string? mark, string amounts)
    {
        string csv = "Date;IBAN;Amount\n" + string.Concat(cells.Split('|').Select(cell => $"2026-05-03;A1;{cell}\n"));

        AmountsOf(Read(csv, Desk.Columns with { DecimalMark = mark })).Should().Be(amounts);
    }

    [Theory]
    [InlineData("25.00,|,40.00|,15.00|,-15.00", null, "25.00 -40.00 -15.00 15.00")]
    [InlineData("25.00,-0.35|-40.00,0.00", null, "25.00 -0.35 -40.00")]
    [InlineData(",-15.00", "+", "15.00")]
    public void Every_amount_of_a_column_for_money_out_appears_once(string rows, string? sign, string amounts)
    {
        string csv = "Date,IBAN,Amount,Out\n" + string.Concat(rows.Split('|').Select(row => $"2026-05-03,A1,{row}\n"));

        AmountsOf(Read(csv, Desk.Columns with { Outgoing = "Out", OutSign = sign })).Should().Be(amounts);
    }

    [Theory]
    [InlineData("25,IN|40,OUT", null, "25.00 -40.00")]
    [InlineData("25,IN|-40,OUT", null, "25.00 -40.00")]
    [InlineData("25,IN|-40,OUT|100,SLIP", "-", "25.00 -40.00 100.00")]
    [InlineData("25,IN|40,OUT|-15,OUT", "+", "25.00 -40.00 15.00")]
    [InlineData("25,IN|-40,OUT|100,SLIP", null, null)]
    public void A_row_without_the_mark_of_money_in_is_read_by_its_sign(string rows, string? sign, string? amounts)
    {
        string csv = "Date,IBAN,Amount,Kind\n" + string.Concat(rows.Split('|').Select(row => $"2026-05-03,A1,{row}\n"));

        DownloadFile file = Read(csv, Desk.Columns with { Credit = new("Kind", "IN"), OutSign = sign });

        (file.Questions is [] ? AmountsOf(file) : null).Should().Be(amounts);
    }

    [Theory]
    [InlineData("260504,A1,40,OUT", null, "-40.00", false)]
    [InlineData("260504,A1,-40,OUT", "+", "40.00", true)]
    public void Money_out_is_never_read_as_money_in_without_a_doubt(string row, string? sign, string sum, bool isOdd)
    {
        ColumnChoices choices = Desk.Columns with { Credit = new("Kind", "IN"), OutSign = sign, DateOrder = "ymd" };

        DownloadFile file = Read($"Date,IBAN,Amount,Kind\n{row}\n", choices);

        (AmountsOf(file), file.Lines[0].Doubt is not null).Should().Be((sum, isOdd));
    }

    [Theory]
    [InlineData("\"dues\nfor \"Ann\"\"", "1.00", false)]
    [InlineData("\"re \"x\"\n2026-05-03,A1,999,y\"", "1.00 999.00", true)]
    public void A_memo_of_two_lines_with_undoubled_quotes_is_no_further_payment(string memo, string sums, bool isOdd)
    {
        DownloadFile file = Read($"Date,IBAN,Amount,Memo\n2026-05-03,A1,1.00,{memo}\n", Desk.Columns);

        (AmountsOf(file), file.Lines[^1].Doubt is not null, file.Notes.Length).Should().Be((sums, isOdd, 0));
    }

    [Theory]
    [InlineData(2, "")]
    [InlineData(5_000, "")]
    [InlineData(80, "\"a,\nb\"")]
    public void An_unclosed_quote_swallows_no_row(int count, string memo)
    {
        string rows = string.Concat(Enumerable.Repeat($"2026-05-04,B1,1.00,{memo}\n", count));

        DownloadLine[] lines = Read($"Date,IBAN,Amount,Memo\n2026-05-03,A1,30.00,\"thanks\n{rows}", Desk.Columns).Lines;

        (lines.Length, lines.Sum(line => line.Amount), lines[1].Line).Should().Be((count + 1, count + 30, 3));
        lines.Should().OnlyContain(line => line.Problem == null);
    }

    [Theory]
    [InlineData("2026-05-03", "LEFT_OUT")]
    [InlineData("2026-05-04", "QUESTION")]
    [InlineData("2026-05-05", "QUESTION")]
    [InlineData("2026-05-06", "READY")]
    public void The_day_of_the_import_may_be_the_treasurers_tomorrow(string date, string status) => DownloadPlan.Of(
        Read($"Date,IBAN,Amount\n{date},A1,1\n", Desk.Columns), "download-0",
        new(0, 0, default, [new("ann", false, new(2026, 5, 5))], [], []),
        new(2, [], new(new() { ["A1"] = "ann" }, []))).Review.Rows[0].Status.Should().Be(status);

    [Fact]
    public void A_choice_of_format_1_does_not_hide_the_fee_of_its_row() => DownloadPlan.Of(
        Read("Date,IBAN,Amount,Fee\n2026-05-03,A1,25.00,0.35\n", Desk.Columns with { Outgoing = "Fee" }), "download-0",
        new(0, 0, default, [new("ann", false, null)], [], []),
        new(1, [], new([], new() { ["A1\n2026-05-03\n25.00\n1"] = "ann" }))).Review.Rows.Select(row => row.Status)
        .Should().Equal("READY", "WITHDRAW");

    [Theory]
    [InlineData("Date,IBAN,Amount\n03/04/2026,A1,1\n", "Order of dates")]
    [InlineData("Date,IBAN,Amount\n2026-05-03,A1,1.200\n", "Decimal mark")]
    [InlineData("Date,IBAN,Amount,Af Bij\n2026-05-03,B1,40.00,Af\n", "Af Bij")]
    [InlineData("Date,IBAN,Amount,CreditDebet\n2026-05-03,A1,4,C\n2026-05-03,B1,40,D\n", "CreditDebet")]
    [InlineData("Date,IBAN,Amount\n2026-05-03,A1,13.00,H\n2026-05-04,A1,9.00,S\n", "column 4 has no heading")]
    [InlineData("Date,IBAN,Amount,Tila\n3.5.2026,A,1,ok\n3.5.2026,B,2,ok\n3.5.2026,C,3,ei\n3.5.2026,D,-1,ok\n", "Tila")]
    [InlineData("Date,IBAN,Amount,Name,Town\n3.5.2026,A,1,Al,Ely\n3.5.2026,B,2,Bo,Rye\n3.5.2026,C,-3,,\n", null)]
    public void Only_what_changes_the_money_is_a_question(string csv, string? subject) =>
        Read(csv, Desk.Columns with { Ignore = csv.Contains("Name") ? ["Name"] : [] }).Questions.Should()
            .HaveCount(subject is null ? 0 : 1).And.NotContain(question => !question.Contains(subject!));

    [Slow]
    [Fact]
    public async Task What_one_download_shows_about_its_format_is_remembered_for_the_next()
    {
        await using Desk desk = await Desk.StartAsync();
        await desk.CheckAsync(Desk.Download("Date;IBAN;Amount\n19/04/2026;A1;2,50\n"));

        DownloadAnswer next =
            await desk.CheckAsync(Desk.Download("Date;IBAN;Amount\n03/05/2026;A1;1.200\n") with { Columns = null });

        (next.Review!.Rows[0].Date, next.Review.Rows[0].Amount).Should().Be((new(2026, 5, 3), 1200m));
        (await desk.CheckAsync(Desk.Download("Date;IBAN;Amount\n05/19/2026;A1;1\n") with { Columns = null }))
            .Sheet.Questions.Should().ContainMatch("*another order*");
    }

    [Fact]
    public void A_credit_that_a_filter_leaves_out_needs_a_confirmation_and_a_long_memo_is_cut()
    {
        string memo = string.Concat(Enumerable.Repeat("🌱", 70));
        DownloadFile file = Read(
            $"Date,IBAN,Amount,Kind,Memo\n2026-05-03,A1,1,Giro,{memo}and more\n2026-05-04,A1,2,Standing,\n",
            Desk.Columns with { Where = ["Kind=Giro"] });

        DownloadPlan plan = DownloadPlan.Of(
            file, "download-0", new(0, 0, default, [new("ann", false, null)], [], []),
            new(2, [], new(new() { ["A1"] = "ann" }, [])));

        plan.Review.Warnings.Should().ContainSingle().Which.Should().EndWith("lines: 3");
        plan.Ready.Should().ContainSingle().Which.Memo.Should().Be(memo);
    }

    [Slow]
    [Fact]
    public async Task A_first_row_is_never_taken_for_the_headings()
    {
        await using Desk desk = await Desk.StartAsync();
        DownloadRequest request =
            Desk.Download("2026-05-03,A1,30.00\n2026-05-04,B1,45.00\n", ("A1", "ann"), ("B1", "bob"));
        ColumnChoices byCells = ColumnChoices.None with { Columns = ["date=2026-05-03", "to=A1", "amount=30.00"] };
        ColumnChoices byPosition = new(["date=#1", "to=#2", "amount=#3"], [], [], null, null, ByPosition: true);

        (await desk.BookAsync(request with { Columns = byCells })).Sheet.Error.Should().Contain("line 1 is a payment");
        Desk.StatesOf(await desk.BookAsync(request with { Columns = byPosition }))
            .Should().Equal("ann SUCCESS", "bob SUCCESS");
        (await desk.CheckAsync(request with { Columns = null })).Sheet.Choices.ByPosition.Should().BeTrue();
        (await desk.CheckAsync(new("Date,IBAN,Amount\n2026-05-03,A1,1\n"u8.ToArray()))).Sheet.Missing
            .Should().Equal("to");
    }

    [Slow]
    [Theory]
    [InlineData("May\r\n\r\nDATE;Iban;Amount;Memo\r\n03.05.2026;ann;1.200,50;dues\r\n04.05.2026;;-3,00;fee\r\n")]
    [InlineData("\ufeffMemo\tAmount\tIBAN\tDate\n\"a\nb\"\t€7\t ann \t13/5/2026\nTotal\t7\t\t\n")]
    [InlineData("Date,IBAN,Amount\n2026-05-03,ann,30.00\n2026-05-03,bob,30.00\n2026-05-03,bob,30.00\n")]
    [InlineData("Date;IBAN;Amount\n2026-05-03;ann;1.200\n2026-05-05;bob;+ 2,5 PLN\n")]
    [InlineData("Date,IBAN,Amount\n2026-05-03,ann,30.00\n2026-05-04,,-4.00\nTotal,,26.00\n")]
    public async Task The_command_finds_that_the_page_has_booked_every_row(string csv)
    {
        await using Desk desk = await Desk.StartAsync();

        await desk.BookAsync(Desk.Download(csv, ("ann", "ann"), ("bob", "bob")));
        DepositListDto command = await desk.Site.RunListAsync<DepositListDto>(
            "deposit", csv, "--column", "to=IBAN", "--sign", "positive", "--key", "k", "--dry-run");

        command.Rows.Should().NotBeEmpty().And.OnlyContain(row => row.Status == "DEPOSITED_BEFORE");
        command.DepositCount.Should().Be(command.Rows.Length);
    }

    [Theory]
    [InlineData("26.00", 0)]
    [InlineData("30.00", 0)]
    [InlineData("-4.00", 0)]
    [InlineData("35.00", 0)]
    [InlineData("56.00", 1)]
    public void A_total_that_the_rows_do_not_add_up_to_gets_a_warning(string total, int warnings) => Read(
        "Date,IBAN,Amount,State\n2026-05-03,A,30.00,done\n2026-05-04,B,-4.00,done\n2026-05-05,C,5.00,open\n"
            + $"Total,,{total},\n",
        Desk.Columns with { Where = ["State=done"] }).Warnings.Should().HaveCount(warnings);

    [Theory]
    [InlineData(198, 1, 1, "line 1 has more than 200 columns*")]
    [InlineData(1, 2_001, 1, "line 2 has an unclosed quote, or a cell of more than 2,000 characters.")]
    [InlineData(150, 1, 20_000, "it has more than 3,000,000 cells*")]
    public void A_list_beyond_a_limit_is_refused(int columns, int length, int rows, string error)
    {
        string head = "to,amount,key" + string.Concat(Enumerable.Range(0, columns).Select(at => $",c{at}"));
        string row = "\nann,1,k" + string.Concat(Enumerable.Repeat($",{new string('a', length)}", columns));
        byte[] file = System.Text.Encoding.ASCII.GetBytes(head + string.Concat(Enumerable.Repeat(row, rows)));

        FluentActions.Invoking(() => AmountList.Parse(file, ListLayout.Payments))
            .Should().Throw<InvalidDataException>().WithMessage(error);
    }

    private static DownloadFile Read(string csv, ColumnChoices choices) =>
        new(new UploadedSheet(csv, ListLayout.Deposits, choices), new DateOnly(2027, 1, 1));

    private static string AmountsOf(DownloadFile file) =>
        string.Join(' ', file.Lines.Select(line => line.Amount is { } sum ? Invariant($"{sum}") : "?"));

    /// <param name="Balances">How many of its rows have a date and a positive amount, but are no payment.</param>
    private sealed record Layout(string File, ColumnChoices Columns, string[] In, string[] Out, int Balances = 0);
}
