using Blockchain.Bank.Treasurer.Downloads;

namespace Blockchain.Tests.Bank.Treasurer;

/// <summary>Payers, and what the treasurer says about single rows.</summary>
[Slow]
public sealed class DecisionTests
{
    private const string Headings = "Date,IBAN,Amount\n";

    private static readonly (string, string)[] Payers = [("A1", "ann"), ("B1", "bob")];

    [Fact]
    public async Task Decisions_hold_in_an_overlapping_download_that_was_saved_again()
    {
        await using Desk desk = await Desk.StartAsync();
        const string Rows = "2026-05-03,A1,30.00\n2026-05-03,A1,30.00\n2026-05-04,A1,500.00\n2026-05-05,A1,40.00\n";
        DownloadRequest first = Desk.Download(Headings + Rows, Payers);
        DownloadRow[] rows = (await desk.CheckAsync(first)).Review!.Rows;
        await desk.DecideAsync(
            first, Desk.Change(rows[1], new Share("bob", 30)), Desk.Change(rows[2]),
            Desk.Change(rows[3], new("ann", 15), new("bob", 25)));

        DownloadAnswer booked = await desk.BookAsync(first);
        await desk.RestartAsync();
        string savedAgain = Rows.Replace("2026-05-04,A1,500.00", "04.05.2026,A1,500");
        DownloadAnswer next = await desk.BookAsync(Desk.Download($"{Headings}2026-05-01,A1,1.00\n{savedAgain}"));

        Desk.StatesOf(booked).Should().Equal("ann SUCCESS", "bob SUCCESS", "LEFT_OUT", "ann+bob SUCCESS");
        Desk.StatesOf(next).Should().Equal(
            "ann SUCCESS", "ann DEPOSITED_BEFORE", "bob DEPOSITED_BEFORE", "LEFT_OUT", "ann+bob DEPOSITED_BEFORE");
        (await desk.Site.BalancesAsync()).Should().Be("club 0.00, ann 46.00, bob 55.00");
    }

    [Fact]
    public async Task A_split_is_recognized_after_its_decision_is_lost_and_shares_must_add_up()
    {
        await using Desk desk = await Desk.StartAsync();
        DownloadRequest first = Desk.Download($"{Headings}2026-05-05,A1,40.00\n", Payers);
        DownloadRow row = (await desk.CheckAsync(first)).Review!.Rows[0];
        Desk.StatesOf(await desk.DecideAsync(first, Desk.Change(row, new("ann", 15), new("bob", 26))))
            .Should().Equal("ann READY");
        await desk.DecideAsync(first, Desk.Change(row, new("ann", 15), new("bob", 25)));
        await desk.BookAsync(first);
        File.Delete(Path.Combine(desk.Folder, "downloads.json"));

        DownloadAnswer answer = await desk.AnswerAsync(
            Desk.Download($"{Headings}2026-05-05,A1,40\n", Payers), 0, "It is the 15.00 for ann and 25.00 for bob");

        Desk.StatesOf(answer).Should().Equal("ann+bob DEPOSITED_BEFORE");
    }

    [Fact]
    public async Task A_decision_stays_with_its_row_when_a_newer_twin_is_listed_above_it()
    {
        await using Desk desk = await Desk.StartAsync();
        const string Head = "Date,IBAN,Memo,Amount\n", Row = "2026-05-03,A1,dues Bob,23.00\n";
        DownloadRequest first = Desk.Download(Head + Row, Payers);
        DownloadRow row = (await desk.CheckAsync(first)).Review!.Rows[0];
        await desk.DecideAsync(first, Desk.Change(row, new Share("bob", 23)));
        await desk.BookAsync(first);

        Desk.StatesOf(await desk.CheckAsync(Desk.Download($"{Head}2026-05-03,A1,dues Ann,23.00\n{Row}")))
            .Should().Equal("ann READY", "bob DEPOSITED_BEFORE");
    }

    [Fact]
    public async Task A_decision_holds_in_another_layout_unless_it_was_made_on_an_outdated_review()
    {
        await using Desk desk = await Desk.StartAsync();
        DownloadRequest first = Desk.Download("Date,IBAN,Amount,Ref\n2026-05-03,A1,30.00,r1\n", Payers);
        DownloadRequest other = Desk.Download("IBAN;Amount;Date\nA1;30,00;03.05.2026\n");
        DownloadReview outdated = (await desk.CheckAsync(other)).Review!;
        await desk.DecideAsync(first, Desk.Change((await desk.CheckAsync(first)).Review!.Rows[0]));

        Decision late = Desk.Change(outdated.Rows[0], new Share("bob", 30));
        DownloadAnswer answer =
            await desk.CheckAsync(other with { Changes = new(null, [late], null, outdated.Revision) });

        (Desk.StatesOf(answer)[0], answer.IsOutdated).Should().Be(("LEFT_OUT", true));
    }

    [Fact]
    public async Task A_row_that_was_left_out_is_asked_about_once_its_cells_have_changed()
    {
        await using Desk desk = await Desk.StartAsync();
        const string Row = "Date,IBAN,Amount,Status\n2026-05-03,A1,30.00,";
        DownloadRequest pending = Desk.Download($"{Row}PDNG\n", Payers), booked = Desk.Download($"{Row}BOOK\n");
        await desk.DecideAsync(pending, Desk.Change((await desk.CheckAsync(pending)).Review!.Rows[0]));

        (await desk.CheckAsync(booked)).Review!.Rows[0].Text.Should().StartWith("you have left out a row");
        Desk.StatesOf(await desk.AnswerAsync(booked, 0, "Deposit it")).Should().Equal("ann READY");
    }

    [Fact]
    public async Task A_payer_is_known_in_any_spelling_and_can_be_asked_about_every_time_or_forgotten()
    {
        await using Desk desk = await Desk.StartAsync();
        string[] payers = ["XX11 0001", "OMAR\u00a0 REYES", "Nu\u0301n\u0303ez", "SERVICE", "3.10123E+11", "ann", ""];
        DownloadRequest request = Desk.Download(
            Headings + string.Concat(payers.Select((payer, at) => $"2026-05-03,{payer},1{at}.00\n")),
            ("XX110001", "ann"), ("Omar Reyes", "bob"), ("Núñez", "club"), ("Service", "*"), ("3.10123E+11", "ann"));

        DownloadAnswer answer = await desk.CheckAsync(request);
        var left = await desk.PostAsync<Dictionary<string, string>>(
            "payers", new MemoryChanges(new() { ["omar reyes"] = null, ["XX11 0001"] = "bob" }));

        Desk.StatesOf(answer).Should().Equal(
            "ann READY", "bob READY", "club READY", "NEW_PAYER", "NEW_PAYER", "NEW_PAYER", "NEW_PAYER");
        answer.Review!.Rows[3..].Select(row => row.PayerForm).Should().Equal(null, null, "ann", null);
        left.Should().NotContainKeys("Omar Reyes", "XX110001").And.Contain("XX11 0001", "bob");
    }

    [Theory]
    [InlineData("2026-05-04,B1,lots,")]
    [InlineData("2126-05-04,B1,5.00,")]
    [InlineData(",B1,5.00,")]
    [InlineData("2026-05-04,B1,,")]
    [InlineData("2026-05-04,B1,5,50,dues")]
    [InlineData("2026-05-04,B1,5.00,\"for \"rent, May\"\"")]
    [InlineData("2026-05-04,B1,5.00,\"dues\n2026-05-05,NEW,2.00,\"")]
    public async Task An_odd_row_must_be_decided_and_then_blocks_nothing(string odd)
    {
        await using Desk desk = await Desk.StartAsync();
        DownloadRequest request = Desk.Download(
            $"Date,IBAN,Amount,Memo\n2026-05-03,A1,30.00,\n{odd}\n2026-05-06,A1,1.00,\"for \"seeds\" 2\"\n", Payers);

        Desk.StatesOf(await desk.BookAsync(request)).Should().Equal("ann READY", "QUESTION", "ann READY");
        await desk.AnswerAsync(request, 1, "Leave it out");

        Desk.StatesOf(await desk.BookAsync(request)).Should().Equal("ann SUCCESS", "LEFT_OUT", "ann SUCCESS");
    }

    [Fact]
    public async Task Rows_from_before_the_opening_balances_are_left_out_until_the_treasurer_says_otherwise()
    {
        await using Desk desk = await Desk.StartAsync("name,balance\nclub,500\nann,25\nbob,0\n");
        DateOnly today = DateOnly.FromDateTime(DateTime.UtcNow);
        DownloadRequest request = Desk.Download(
            $"{Headings}2026-05-03,A1,25\n2026-05-04,NEW,1\n2026-05-05,X,-9\n2026-06-03,B1,7\n", Payers);

        DownloadAnswer first = await desk.BookAsync(request);
        FirstDay day = first.Review!.FirstDay!;
        DownloadAnswer sameDay = await desk.CheckAsync(Desk.Download($"{Headings}{day.Imported:O},A1,3\n"));
        await desk.DecideAsync(request, Desk.Change(first.Review.Rows[0], new Share("ann", 25)));
        await desk.CheckAsync(request with { Changes = new(FirstDay: day with { Day = new(2026, 6, 1) }) });

        day.Day.Should().BeOnOrAfter(today.AddDays(-1));
        Desk.StatesOf(first).Should().AllBe("LEFT_OUT");
        Desk.StatesOf(sameDay).Should().Equal("ann QUESTION");
        Desk.StatesOf(await desk.BookAsync(request))
            .Should().Equal("ann SUCCESS", "LEFT_OUT", "LEFT_OUT", "bob SUCCESS");
    }
}
