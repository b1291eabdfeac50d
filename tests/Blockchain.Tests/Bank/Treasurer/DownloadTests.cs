using System.Net;
using System.Text;
using Blockchain.Bank.Treasurer;
using Blockchain.Bank.Treasurer.Downloads;

namespace Blockchain.Tests.Bank.Treasurer;

/// <summary>The routes of money in, and the rows that other downloads have booked.</summary>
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
        Desk.StatesOf(await desk.CheckAsync(Desk.Download(May))).Should().Equal("NEW_PAYER", "WITHDRAW", "NEW_PAYER");
        DownloadAnswer review = await desk.CheckAsync(Desk.Download(May, Payers));
        DownloadRequest confirmed = Desk.Download(May) with { Reviewed = review.Digest };
        DownloadAnswer early = await desk.CheckAsync(Desk.Download(June));
        DownloadRequest stale = Desk.Download(June) with { Reviewed = early.Digest };

        DownloadAnswer[] clicks = await Task.WhenAll(desk.CheckAsync(confirmed), desk.CheckAsync(confirmed));
        await desk.RestartAsync();

        review.Review!.Rows[1].Cells.Should().Be("2026-05-14 · RENT · -400.00");
        clicks.Should().ContainSingle(answer => answer.IsBooked);
        Desk.StatesOf(await desk.CheckAsync(confirmed))
            .Should().Equal("ann DEPOSITED_BEFORE", "WITHDRAW", "bob DEPOSITED_BEFORE");
        (await desk.CheckAsync(stale)).IsBooked.Should().BeFalse("a second tab has reviewed it before May was booked");
        Desk.StatesOf(await desk.BookAsync(Desk.Download(June) with { Columns = null }))
            .Should().Equal("bob DEPOSITED_BEFORE", "ann SUCCESS");
        (await desk.Site.BalancesAsync()).Should().Be("club 0.00, ann 60.00, bob 45.00");
    }

    [Slow]
    [Theory]
    [InlineData(May, 2)]
    [InlineData(June, 0)]
    public async Task A_row_that_is_corrected_waits_until_the_wrong_deposit_is_given_back(string file, int row)
    {
        await using Desk desk = await Desk.StartAsync();
        DownloadAnswer wrong = await desk.BookAsync(Desk.Download(May, ("A1", "club"), ("B1", "ann")));

        await desk.DecideAsync(Desk.Download(May), Desk.Change(wrong.Review!.Rows[2], new Share("bob", 45)));

        (await desk.BookAsync(Desk.Download(file))).Review!.Rows[row].Text.Should().StartWith("ann must give back 45");
        await desk.GiveBackAsync("ann");
        Desk.StatesOf(await desk.BookAsync(Desk.Download(file)))[row].Should().Be("bob SUCCESS");
        Desk.StatesOf(await desk.BookAsync(Desk.Download(May)))[2].Should().Be("bob DEPOSITED_BEFORE");
        (await desk.Site.BalancesAsync()).Should().EndWith("ann 0.00, bob 45.00");
    }

    [Slow]
    [Fact]
    public async Task A_deposited_row_that_is_left_out_must_be_given_back()
    {
        await using Desk desk = await Desk.StartAsync();
        DownloadAnswer booked = await desk.BookAsync(Desk.Download(June, Payers));

        DownloadAnswer changed = await desk.DecideAsync(Desk.Download(June), Desk.Change(booked.Review!.Rows[0]));

        (Desk.StatesOf(changed)[0], changed.Review!.Totals.RealMoney).Should().Be(("GIVE_BACK", 30m));
        await desk.GiveBackAsync("bob");
        Desk.StatesOf(await desk.CheckAsync(Desk.Download(May)))[2].Should().Be("LEFT_OUT");
    }

    [Slow]
    [Theory]
    [InlineData(May, 2)]
    [InlineData(June, 0)]
    public async Task A_deposit_that_was_given_back_is_made_again_only_deliberately_and_then_once(string file, int row)
    {
        await using Desk desk = await Desk.StartAsync();
        await desk.BookAsync(Desk.Download(May, Payers));
        await desk.GiveBackAsync("bob");

        DownloadAnswer asked = await desk.BookAsync(Desk.Download(file));

        (asked.Review!.Rows[row].Text![..24], asked.Digest).Should().Be(("bob has given back 45.00", null));
        await desk.AnswerAsync(Desk.Download(file), row, "The whole 45.00 is for bob");
        foreach (string again in (string[])[file, May, June, file])
        {
            await desk.BookAsync(Desk.Download(again));
        }

        (await desk.Site.BalancesAsync()).Should().Be("club 0.00, ann 60.00, bob 45.00");
    }

    [Slow]
    [Theory]
    [InlineData("dues", "", "bob QUESTION")]
    [InlineData("", "dues", "bob QUESTION")]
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
    public async Task A_further_payment_stays_included_and_is_booked_once()
    {
        await using Desk desk = await Desk.StartAsync();
        await desk.BookAsync(Desk.Download(May, Payers));
        DownloadRequest june = Desk.Download(June);

        DownloadAnswer included = await desk.AnswerAsync(june, 0, "It is a further payment");
        DownloadAnswer changed = await desk.DecideAsync(june, Desk.Change(included.Review!.Rows[1]));
        await desk.BookAsync(june);

        Desk.StatesOf(changed).Should().Equal("bob READY", "LEFT_OUT");
        Desk.StatesOf(await desk.BookAsync(Desk.Download($"{June}\n")))
            .Should().Equal("bob DEPOSITED_BEFORE", "LEFT_OUT");
        (await desk.Site.BalancesAsync()).Should().Be("club 0.00, ann 30.00, bob 90.00");
    }

    [Slow]
    [Fact]
    public async Task Neither_other_columns_nor_another_total_book_anything()
    {
        await using Desk desk = await Desk.StartAsync();
        DownloadRequest request = Desk.Download("Date,Booked,IBAN,Amount\n2026-05-03,2026-05-04,A1,30.00\n", Payers);
        DownloadRequest confirmed = request with { Reviewed = (await desk.CheckAsync(request)).Digest };

        (await desk.RefuseAsync("download", confirmed with { RealMoney = "31.00" })).Should().Contain("Nothing was");
        (await desk.CheckAsync(confirmed with { RealMoney = "30.00" })).IsBooked.Should().BeTrue();
        DownloadAnswer other = await desk.BookAsync(
            request with { Columns = Desk.Columns with { Columns = ["to=IBAN", "date=Booked"], Ignore = ["Date"] } });

        Desk.StatesOf(other).Should().Equal("ann DEPOSITED_BEFORE");
        (await desk.Site.BalancesAsync()).Should().Be("club 0.00, ann 30.00, bob 0.00");
    }

    [Slow]
    [Fact]
    public async Task A_row_for_a_closed_account_is_a_question_unless_it_is_deposited()
    {
        await using Desk desk = await Desk.StartAsync();
        await desk.BookAsync(Desk.Download(May, Payers));
        await desk.ActAsAsync("ann", "withdraw 30");
        await desk.Site.AdminAsync("close", "ann");

        DownloadAnswer answer = await desk.CheckAsync(Desk.Download($"{May}2026-06-03,A1,31.00\n"));

        Desk.StatesOf(answer).Should().StartWith("ann DEPOSITED_BEFORE").And.EndWith("ann QUESTION");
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
        (await desk.SendAsync("POST /page/deposit", first with { Amount = "21" })).Body
            .Should().Contain("\"outcome\":\"not-applied\"");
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
    [Fact]
    public async Task A_stopped_bank_is_reported_as_such_and_signs_nobody_out()
    {
        await using Desk desk = await Desk.StartAsync();
        await desk.Site.StopBankAsync();

        (HttpStatusCode status, string body) = await desk.SendAsync("POST /page/download", Desk.Download(May));

        (status, body.Contains("\"outcome\":\"unknown\"")).Should().Be((HttpStatusCode.ServiceUnavailable, true));
        (await desk.SendAsync("GET /page/state")).Body.Should().Be("""{"status":null,"accounts":null,"site":null}""");
    }
}
