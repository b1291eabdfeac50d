using System.Net;
using System.Text;
using Blockchain.Cli.Treasurer;
using Blockchain.Core.Protocol;
using Blockchain.Host.Http;
using Blockchain.Tests.Import;
using Blockchain.Tests.Operations;

namespace Blockchain.Tests.Treasurer;

public sealed class DownloadTests
{
    private const string Headings = "Date,IBAN,Amount\n";
    private const string May = Headings + "2026-05-03,A1,30.00\n2026-05-14,RENT,-400.00\n2026-05-28,B1,45.00\n";
    private const string June = Headings + "2026-05-28,B1,45.00\n2026-06-03,A1,30.00\n";

    private static readonly (string, string)[] Payers = [("A1", "ann"), ("B1", "bob")];

    [Fact]
    public async Task Each_row_is_deposited_once_despite_repeats_restarts_and_overlapping_downloads()
    {
        await using Desk desk = await Desk.StartAsync();
        Desk.StatesOf(await desk.CheckAsync(Desk.Download(May))).Should().Equal("NEW_PAYER", "NEW_PAYER");
        DownloadAnswer review = await desk.CheckAsync(Desk.Download(May, Payers));
        DownloadRequest confirmed = Desk.Download(May) with { Reviewed = review.Digest };
        DownloadAnswer early = await desk.CheckAsync(Desk.Download(June));
        DownloadRequest stale = Desk.Download(June) with { Reviewed = early.Digest };

        DownloadAnswer[] clicks = await Task.WhenAll(desk.CheckAsync(confirmed), desk.CheckAsync(confirmed));
        await desk.RestartAsync();

        review.Review!.LeftOut.Should().Equal(new LeftOutRow(3, "400.00", "2026-05-14 · RENT · -400.00"));
        clicks.Should().ContainSingle(answer => answer.IsBooked);
        Desk.StatesOf(await desk.CheckAsync(confirmed)).Should().Equal("ann DEPOSITED_BEFORE", "bob DEPOSITED_BEFORE");
        (await desk.CheckAsync(stale)).IsBooked.Should().BeFalse("a second tab has reviewed it before May was booked");
        Desk.StatesOf(await desk.BookAsync(Desk.Download(June) with { Columns = null }))
            .Should().Equal("bob DEPOSITED_BEFORE", "ann SUCCESS");
        (await desk.Site.BalancesAsync()).Should().Be("club 0.00, ann 60.00, bob 45.00");
    }

    [Slow]
    [Theory]
    [InlineData(May, "ann DEPOSITED_BEFORE")]
    [InlineData(June, "ann SUCCESS")]
    public async Task A_payer_that_is_corrected_is_held_until_the_wrong_deposit_is_given_back(string file, string other)
    {
        await using Desk desk = await Desk.StartAsync();
        await desk.BookAsync(Desk.Download(May, ("A1", "ann"), ("B1", "ann")));
        long? block = (await desk.CheckAsync(Desk.Download(May))).Review!.Rows[1].Deposit!.Block;

        DownloadAnswer held = await desk.BookAsync(Desk.Download(file, ("B1", "bob")));

        Desk.StatesOf(held).Should().BeEquivalentTo(other, "bob HELD");
        held.Review!.Findings.Notes.Should().Contain(note => note.Text.StartsWith("ann has received 45.00"));
        await desk.ActAsAsync("ann", $"refund {block}");
        Desk.StatesOf(await desk.BookAsync(Desk.Download(file))).Should().Contain("bob SUCCESS");
        (await desk.Site.BalancesAsync()).Should().EndWith("bob 45.00");
    }

    [Slow]
    [Fact]
    public async Task The_choice_for_one_row_holds_in_an_overlapping_download_and_hides_no_return()
    {
        await using Desk desk = await Desk.StartAsync();
        const string Rows = "2026-05-03,A1,30.00\n2026-05-03,A1,30.00\n2026-05-04,A1,500.00\n2026-05-05,A1,7.00\n"
            + "2026-05-06,A1,-7.00\n";
        DownloadRequest first = Desk.Download(Headings + Rows, Payers);
        string[] ids = [.. (await desk.CheckAsync(first)).Review!.Rows.Select(row => row.Id!)];
        RowChoices changes = new([], new() { [ids[1]] = "bob", [ids[2]] = RowChoices.LeftOut, [ids[3]] = "bob" });

        DownloadAnswer booked = await desk.BookAsync(first with { Choices = changes });
        await desk.RestartAsync();
        string savedAgain = Rows.Replace("2026-05-04,A1,500.00", "04.05.2026,A1,500");
        DownloadAnswer next = await desk.BookAsync(Desk.Download($"{Headings}2026-05-01,A1,1.00\n{savedAgain}"));

        Desk.StatesOf(booked).Should().Equal("ann SUCCESS", "bob SUCCESS", "DECLINED", "bob HELD");
        Desk.StatesOf(next).Should().Equal(
            "ann SUCCESS", "ann DEPOSITED_BEFORE", "bob DEPOSITED_BEFORE", "DECLINED", "bob HELD");
    }

    [Slow]
    [Fact]
    public async Task A_deposit_that_was_given_back_is_held_in_an_overlapping_download()
    {
        await using Desk desk = await Desk.StartAsync();
        await desk.BookAsync(Desk.Download(May, Payers));
        long? block = (await desk.CheckAsync(Desk.Download(May))).Review!.Rows[1].Deposit!.Block;
        await desk.ActAsAsync("bob", $"refund {block}");

        DownloadAnswer june = await desk.BookAsync(Desk.Download(June));

        Desk.StatesOf(june).Should().Equal("bob HELD", "ann SUCCESS");
        june.Review!.Findings.Notes.Should().Contain(note => note.Text.StartsWith("bob has given back"));
    }

    [Slow]
    [Theory]
    [InlineData("dues", "", "bob HELD")]
    [InlineData("", "dues", "bob HELD")]
    [InlineData("dues ann", "dues bob", "bob READY")]
    public async Task Only_two_memos_tell_a_row_from_another_members_deposit(string first, string second, string state)
    {
        await using Desk desk = await Desk.StartAsync();
        const string Row = "Date,IBAN,Amount,Memo\n2026-05-03,A1,30.00,";
        await desk.BookAsync(Desk.Download($"{Row}{first}\n", Payers));

        Desk.StatesOf(await desk.CheckAsync(Desk.Download($"{Row}{second}\n", ("A1", "bob")))).Should().Equal(state);
    }

    [Slow]
    [Fact]
    public async Task A_credit_that_a_filter_leaves_out_needs_a_confirmation_and_is_no_payout()
    {
        await using Desk desk = await Desk.StartAsync();
        DownloadRequest request = Desk.Download(
            "Date,IBAN,Amount,Kind\n2026-05-03,A1,1,Transfer\n2026-05-04,B1,2,Standing\n2026-05-05,X,-3,Transfer\n",
            Payers);

        DownloadAnswer answer =
            await desk.CheckAsync(request with { Columns = Desk.Columns with { Where = ["Kind=Transfer"] } });

        answer.Review!.Findings.Warnings.Should().ContainSingle().Which.Text.Should().EndWith("See lines: 3");
        answer.Review.LeftOut.Select(row => row.IsSettled).Should().Equal(true, false);
    }

    [Slow]
    [Fact]
    public async Task The_return_of_a_payment_that_is_deposited_does_not_cancel_out()
    {
        await using Desk desk = await Desk.StartAsync();
        await desk.BookAsync(Desk.Download(May, Payers));

        DownloadAnswer june = await desk.CheckAsync(Desk.Download($"{June}2026-06-04,B1,-45.00\n"));

        june.Review!.LeftOut.Should().ContainSingle().Which.IsSettled.Should().BeFalse();
    }

    [Slow]
    [Fact]
    public async Task A_long_memo_is_cut_only_if_the_treasurer_says_so_and_that_is_remembered()
    {
        await using Desk desk = await Desk.StartAsync();
        string memo = string.Concat(Enumerable.Repeat("🌱", 70));
        DownloadRequest request = Desk.Download($"Date,IBAN,Amount,Memo\n2026-05-03,A1,30.00,{memo}and more\n", Payers);

        DownloadAnswer refused = await desk.CheckAsync(request);
        await desk.CheckAsync(request with { Columns = Desk.Columns with { ShortensMemos = true } });
        DownloadAnswer cut = await desk.BookAsync(request with { Columns = null });
        string strayQuotes = $"Date,IBAN,Amount,Memo\n2026-05-04,A1,1,\"{memo}\n2026-05-05,NEW,2.00,\"\n";
        DownloadAnswer swallowed = await desk.CheckAsync(Desk.Download(strayQuotes) with { Columns = null });

        Desk.StatesOf(refused).Concat(Desk.StatesOf(swallowed)).Should().Equal("INVALID", "INVALID");
        (cut.IsBooked, cut.Review!.Rows[0].Deposit!.Memo).Should().Be((true, memo));
    }

    [Slow]
    [Fact]
    public async Task The_advice_about_a_column_without_a_heading_leaves_its_debits_out()
    {
        await using Desk desk = await Desk.StartAsync();
        DownloadRequest request = Desk.Download($"{Headings}2026-05-03,A1,13.00,H\n2026-05-04,A1,9.00,S\n", Payers);

        DownloadAnswer asked = await desk.CheckAsync(request);
        DownloadAnswer booked = await desk.BookAsync(request with { Columns = Desk.Columns with { Where = ["#4=H"] } });

        asked.Review!.Findings.Errors[0].Text.Should().Contain("choose \"Only\"");
        asked.Sheet.Columns[3].Values.Should().Equal("H", "S");
        booked.Review!.LeftOut.Select(row => row.Amount).Should().Equal("9.00");
        (await desk.Site.BalancesAsync()).Should().Be("club 0.00, ann 13.00, bob 0.00");
    }

    [Slow]
    [Fact]
    public async Task An_unused_column_that_may_mean_money_out_needs_an_answer()
    {
        await using Desk desk = await Desk.StartAsync();

        DownloadAnswer answer =
            await desk.CheckAsync(Desk.Download("Date,IBAN,Amount,Af Bij\n2026-05-03,B1,40.00,Af\n", Payers));

        answer.Review!.Findings.Conflicts.Should().ContainSingle().Which.Should().Contain("Af Bij");
    }

    [Slow]
    [Fact]
    public async Task A_held_row_is_booked_only_deliberately_and_then_once()
    {
        await using Desk desk = await Desk.StartAsync();
        await desk.Site.AdminAsync("deposit", "bob", "45", "--date", "2026-05-28");
        DownloadRequest june = Desk.Download(June, Payers);

        (await desk.BookAsync(june)).Review!.Rows.Select(row => row.CanAccept).Should().Equal(true, false);
        await desk.BookAsync(june with { Accepted = [2] });
        DownloadAnswer again = await desk.BookAsync(june with { Accepted = [2] });

        Desk.StatesOf(again).Should().Equal("bob DEPOSITED_BEFORE", "ann DEPOSITED_BEFORE");
        (await desk.Site.BalancesAsync()).Should().Be("club 0.00, ann 30.00, bob 90.00");
    }

    [Slow]
    [Fact]
    public async Task Rows_without_a_payer_are_chosen_one_by_one_and_a_payer_is_never_taken_for_a_name()
    {
        await using Desk desk = await Desk.StartAsync();
        DownloadRequest request = Desk.Download(
            "Date,IBAN,Debit,Credit\n2026-05-01,,,0.12\n2026-05-02,,,50.00\n2026-05-03,ann,,7.00\n"
                + "2026-05-04,B1,,9.00\n2026-05-05,B1,9.00,\n",
            ("B1", "bob"), ("", "bob"));
        request = request with { Columns = new(["to=IBAN", "amount=Credit"], [], [], null, "Debit", false) };

        DownloadAnswer asked = await desk.BookAsync(request);
        string[] ids = [.. asked.Review!.Rows.Select(row => row.Id!)];
        RowChoices choices = new(new() { ["ann"] = "bob" }, new() { [ids[0]] = "club", [ids[1]] = RowChoices.LeftOut });
        DownloadAnswer booked = await desk.BookAsync(request with { Choices = choices });

        Desk.StatesOf(asked).Should().Equal("NEW_PAYER", "NEW_PAYER", "NEW_PAYER", "bob HELD");
        Desk.StatesOf(booked).Should().Equal("club SUCCESS", "DECLINED", "bob SUCCESS", "bob HELD");
        booked.Review!.LeftOut.Select(row => (row.Amount, row.IsSettled)).Should().Equal(("9.00", true));
        (await desk.Site.BalancesAsync()).Should().Be("club 0.12, ann 0.00, bob 7.00");
    }

    [Slow]
    [Fact]
    public async Task Neither_other_columns_nor_another_total_book_anything()
    {
        await using Desk desk = await Desk.StartAsync();
        DownloadRequest request = Desk.Download("Date,Booked,IBAN,Amount\n2026-05-03,2026-05-04,A1,30.00\n", Payers);
        DownloadRequest confirmed = request with { Reviewed = (await desk.CheckAsync(request)).Digest };

        (await desk.RefuseAsync("download", confirmed with { ExpectTotal = "31.00" })).Should().Contain("Nothing was");
        (await desk.CheckAsync(confirmed with { ExpectTotal = "30.00" })).IsBooked.Should().BeTrue();
        DownloadAnswer other = await desk.BookAsync(
            request with { Columns = Desk.Columns with { Columns = ["to=IBAN", "date=Booked"], Ignore = ["Date"] } });

        other.Review!.Findings.Errors.Should().ContainSingle().Which.Text.Should().Contain("same columns");
        (await desk.Site.BalancesAsync()).Should().Be("club 0.00, ann 30.00, bob 0.00");
    }

    [Slow]
    [Fact]
    public async Task A_single_deposit_is_booked_once_and_its_twin_needs_a_confirmation_of_its_own()
    {
        await using Desk desk = await Desk.StartAsync();
        DepositOrder first = new(Guid.NewGuid(), "ann", "20.00", "2026-05-20", "cash", Reviewed: []);
        DepositOrder second = first with { Id = Guid.NewGuid() };

        (await desk.PostAsync<OrderAnswer>("deposit", first with { Reviewed = null })).IsDone.Should().BeFalse();
        await Task.WhenAll(Enumerable.Range(0, 2).Select(_ => desk.PostAsync<OrderAnswer>("deposit", first)));
        await desk.RestartAsync();
        OrderAnswer repeated = await desk.PostAsync<OrderAnswer>("deposit", first with { Reviewed = null });
        OrderAnswer twin = await desk.PostAsync<OrderAnswer>("deposit", second);

        (repeated.IsDone, twin.IsDone).Should().Be((true, false));
        (await desk.Site.BalancesAsync()).Should().Be("club 0.00, ann 20.00, bob 0.00");
        (await desk.PostAsync<OrderAnswer>("deposit", second with { Reviewed = twin.Doubts })).Booking.Balance
            .Should().Be("40.00");
        (await desk.RefuseAsync("deposit", first with { Id = Guid.NewGuid(), Date = "" })).Should().Contain("date");
    }

    [Slow]
    [Fact]
    public async Task No_confirmation_locks_out_an_older_client()
    {
        await using Desk desk = await Desk.StartAsync(members: null);
        await Site.QuitAsync(await desk.Site.MemberAsync("ann"));
        await desk.Site.Bank.Service.ChangeAsync(
            bank => (new BankInput.SetPolicy(bank.Policy with { Format4Accounts = [] }), true), default);
        DepositOrder order = new(Guid.NewGuid(), "ann", "1", "2026-05-20", "", Reviewed: []);

        DownloadAnswer download = await desk.BookAsync(Desk.Download(Headings + "2026-05-03,A1,30.00\n", Payers));
        ImportAnswer import =
            await desk.PostAsync<ImportAnswer>("import", new ImportRequest([.. "name\nbo\n"u8], null, null));

        (download.Digest, import.Digest).Should().Be((null, null));
        string[] errors =
        [
            download.Review!.Findings.Errors[0].Text, import.Review!.Findings.Errors[0].Text,
            await desk.RefuseAsync("deposit", order),
        ];
        errors.Should().AllSatisfy(error => error.Should().EndWith("Ask your operator to upgrade the ledger."));
        (await desk.Site.StatusAsync()).Format.Should().Be(2);
    }

    [Slow]
    [Fact]
    public async Task No_finding_names_an_option_a_command_or_a_path()
    {
        await using Desk desk = await Desk.StartAsync();
        await desk.BookAsync(Desk.Download(May, Payers));
        await desk.Site.AdminAsync("deposit", "ann", "12");
        await desk.Site.AdminAsync("close", "club");
        string[] downloads =
        [
            June, "", "x\n", "OFXHEADER:100\n", Headings + "03/04/2026,A1,1\n", Headings + "03.04.26,A1,1\n",
            Headings + ",A1,1\n", Headings + "2026-05-03,A1,1.200\n", Headings + "2026-05-03,A1,1,stray\n",
            Headings + "2020-05-03,A1,12\n", Headings + $"{DateTime.UtcNow:yyyy-MM-dd},A1,12\n",
            Headings + "2026-05-03,A1,5\n2026-05-04,A1,-5\n", Headings + "2026-05-03,C1,5\n",
            Headings + "2026-05-03,A1,5\n,Total,6\n", Headings + "2026-05-03,A1,-5\n",
            "Date,IBAN,Amount,Type\n2026-05-03,A1,5,credit\n2026-05-03,B1,6,debit\n",
            "Date,IBAN,Amount,Memos,key,Team\n2026-05-03,A1,5,x,k,red\n2026-05-03,B1,6,y,l,blue\n",
        ];
        string[] imports =
        [
            "name,saldo\ncy,5\n", "name,balance\nann,5\n", "name,balance\nann,-5\n", "name,limit\nann,5\n", "who\nx\n",
        ];

        List<string> answers = [];
        foreach (string csv in downloads)
        {
            answers.Add((await desk.SendAsync("POST /page/download", Desk.Download(csv, ("C1", "club")))).Body);
        }

        foreach (string csv in imports)
        {
            ImportRequest request = new(Encoding.UTF8.GetBytes(csv), null, null);
            answers.Add((await desk.SendAsync("POST /page/import", request)).Body);
        }

        answers.Add(await desk.RefuseAsync("revoke", new LeaverRequest("ann")));
        answers.Add(await desk.RefuseAsync("close", new CloseRequest("nobody", [])));
        answers.Add(await desk.RefuseAsync("link", new LinkRequest("club")));
        answers.Should().AllSatisfy(answer => answer.Should()
            .NotMatchRegex(@"--[a-z]|\badmin\b|blockchain |prefix|'(status|suspend|allow)|defect")
            .And.NotContain(desk.Site.Data));
    }

    [Slow]
    [Theory]
    [InlineData("May\r\n\r\nDATE;Iban;Amount;Memo\r\n03.05.2026;ann;1.200,50;dues\r\n04.05.2026;;-3,00;fee\r\n")]
    [InlineData("\ufeffMemo\tAmount\tIBAN\tDate\n\"a\nb\"\t€7\t ann \t13/5/2026\nTotal\t7\t\t\n")]
    [InlineData("Date,IBAN,Amount\n2026-05-03,ann,30.00\n2026-05-03,bob,30.00\n2026-05-03,bob,30.00\n")]
    [InlineData("Date,IBAN,Amount\n2026-05-03,ann,30.00\n2026-05-05,ann,-30.00\n2026-05-06,bob,1.00\n")]
    [InlineData("Date,IBAN,Amount\n2026-05-03,ann,30.00\n2026-05-04,,-4.00\nTotal,,26.00\n")]
    public async Task The_page_reads_a_download_as_the_command_does(string csv)
    {
        await using Desk desk = await Desk.StartAsync();

        DownloadAnswer page = await desk.CheckAsync(Desk.Download(csv, ("ann", "ann"), ("bob", "bob")));
        DepositListDto command = await desk.Site.RunListAsync<DepositListDto>(
            "deposit", csv, "--column", "to=IBAN", "--sign", "positive", "--key", "k", "--dry-run");

        page.Review!.Rows.Select(row => row.Deposit).OfType<DepositRowDto>().Should().NotBeEmpty()
            .And.BeEquivalentTo(
                command.Rows, rows => rows.Excluding(row => row.Key).Excluding(row => row.Reason).WithStrictOrdering());
        page.Digest.Should().NotBeNull();
        page.Review.Findings.Warnings.Select(each => $"line {each.Line}: {each.Text}").Should().Equal(command.Warnings);
    }

    [Slow]
    [Fact]
    public async Task A_first_row_is_never_taken_for_the_headings()
    {
        await using Desk desk = await Desk.StartAsync();
        DownloadRequest request = Desk.Download("2026-05-03,A1,30.00\n2026-05-04,B1,45.00\n", Payers);
        ColumnChoices byCells = ColumnChoices.None with { Columns = ["date=2026-05-03", "to=A1", "amount=30.00"] };
        ColumnChoices byPosition = new(["date=#1", "to=#2", "amount=#3"], [], [], null, null, ByPosition: true);

        (await desk.BookAsync(request with { Columns = byCells })).Sheet.Error.Should().Contain("line 1 is a transfer");
        Desk.StatesOf(await desk.BookAsync(request with { Columns = byPosition }))
            .Should().Equal("ann SUCCESS", "bob SUCCESS");
        (await desk.CheckAsync(request with { Columns = null })).Sheet.Choices.ByPosition.Should().BeTrue();
        (await desk.CheckAsync(Desk.Download(June) with { Columns = null })).Sheet.Missing.Should().Equal("to");
    }

    [Slow]
    [Fact]
    public async Task A_stopped_bank_is_reported_as_such_and_signs_nobody_out()
    {
        await using Desk desk = await Desk.StartAsync();
        await desk.Site.StopBankAsync();

        (await desk.SendAsync("POST /page/download", Desk.Download(May))).Status
            .Should().Be(HttpStatusCode.ServiceUnavailable);
        (await desk.SendAsync("GET /page/state")).Body.Should().Be("""{"status":null,"accounts":null,"site":null}""");
    }
}
