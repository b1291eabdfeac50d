using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Treasurer.Downloads;
using Blockchain.Bookkeeping.Lists;

namespace Blockchain.Tests.Bank.Treasurer;

[Slow]
public sealed class MoneyOutTests
{
    private const string Headings = "Date,IBAN,Amount\n";

    [Fact]
    public async Task A_payout_that_is_withdrawn_after_the_review_is_recognized_and_does_not_stop_the_booking()
    {
        await using Desk desk = await Desk.StartAsync("name,limit\nclub,100\nann,\n");
        const string Rows = "2026-05-03,A1,50.00\n2026-05-04,X,-30.00\n2026-05-04,Y,-30.00\n";
        DownloadRequest request = Desk.Download(Headings + Rows, ("A1", "ann"));
        DownloadAnswer review = await desk.CheckAsync(request);

        await desk.ActAsAsync("club", $"withdraw 30 --key {review.Review!.Rows[2].Payout!.Key}");
        DownloadAnswer booked = await desk.CheckAsync(request with { Reviewed = review.Digest, RealMoney = "-10.00" });

        Desk.StatesOf(booked).Should().Equal("ann SUCCESS", "WITHDRAW", "WITHDRAWN");
        Desk.StatesOf(await desk.CheckAsync(Desk.Download($"{Headings}2026-05-01,Z,-1\n{Rows}")))
            .Should().Equal("WITHDRAW", "ann DEPOSITED_BEFORE", "WITHDRAW", "WITHDRAWN");
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task A_withdrawal_stays_with_its_row_when_an_equal_one_comes_later(int own)
    {
        await using Desk desk = await Desk.StartAsync("name,limit\nann,100\n");
        string[] rows = ["2026-05-04,X,-30.00\n", "2026-05-04,Y,-30.00\n"];
        DownloadRequest first = Desk.Download(Headings + rows[own]);
        Payout payout = (await desk.CheckAsync(first)).Review!.Rows[0].Payout!;
        await desk.DecideAsync(first, payout.Claim);
        await desk.ActAsAsync("ann", $"withdraw 30 --key {payout.Key}");

        string[] states = Desk.StatesOf(await desk.CheckAsync(Desk.Download(Headings + string.Concat(rows))));

        (states[own], states[1 - own]).Should().Be(("WITHDRAWN", "WITHDRAW"));
    }

    [Fact]
    public async Task A_second_account_refuses_a_payout_and_one_that_has_withdrawn_it_at_once_is_a_question()
    {
        await using Desk desk = await Desk.StartAsync("name,limit\nclub,100\nann,100\n");
        await desk.ActAsAsync("club", "withdraw 30 --key payout-2026-05-04-30.00-1");

        (await desk.ActAsAsync("ann", "withdraw 30 --key payout-2026-05-04-30.00-1", exit: 1))
            .Should().Contain("club has already withdrawn this payout");
        (await desk.ActAsAsync("club", "withdraw 30 --key payout-2026-05-04-30.00-1")).Should().NotContain("treasurer");

        MoneyBook book = await desk.Site.Bank.Service.ReadAsync(bank => MoneyBooks.Of(bank, _ => true), default);
        MoneyEntry only = book.Withdrawals.Single();
        book = book with { Withdrawals = [only, only with { Id = "second", Account = "ann" }] };
        DownloadFile file = new(new($"{Headings}2026-05-04,X,-30.00\n", ListLayout.Deposits, Desk.Columns), book.Today);
        Review([]).Text.Should().Match("*more than once: club*; ann*");
        Review(Review([]).Answers![0].Decisions).Status.Should().Be("WITHDRAWN");

        DownloadRow Review(Decision[] decisions) =>
            DownloadPlan.Of(file, "p", book, new(2, [], new([], []), decisions)).Review.Rows[0];
    }

    [Fact]
    public async Task A_withdrawal_without_the_link_explains_one_row_once_the_treasurer_says_so()
    {
        await using Desk desk = await Desk.StartAsync("name,limit\nclub,100\n");
        await desk.ActAsAsync("club", "withdraw 30 rent");
        DownloadRequest request = Desk.Download($"{Headings}2026-05-04,X,-30.00\n2026-06-04,X,-30.00\n");

        Desk.StatesOf(await desk.CheckAsync(request)).Should().Equal("QUESTION", "QUESTION");
        Desk.StatesOf(await desk.AnswerAsync(request, 0, "It is what club withdrew"))
            .Should().Equal("WITHDRAWN", "WITHDRAW");
    }

    [Theory]
    [InlineData("Date,IBAN,Amount\n2026-05-03,XX11,25.00\n2026-05-05,XX 11,-25.00\n", null)]
    [InlineData("Date,IBAN,Amount,Side\n2026-05-03,XX11,25.00,Credit\n2026-05-05,XX11,25.00,Debit\n", "Side=Credit")]
    [InlineData("Date,IBAN,Amount,Art\n2026-05-03,XX11,25.00,Gut\n2026-05-05,XX11,-25.00,Retour\n", "Art=Gut")]
    public async Task A_payment_that_is_returned_in_the_same_file_is_never_deposited(string csv, string? where)
    {
        await using Desk desk = await Desk.StartAsync();
        DownloadRequest request = Desk.Download(csv, ("XX11", "ann")) with
        {
            Columns = Desk.Columns with { Where = where is null ? [] : [where] },
        };

        Desk.StatesOf(await desk.BookAsync(request)).Should().Equal("ann READY", "QUESTION");
        Desk.StatesOf(await desk.AnswerAsync(request, 1, "It returns the payment on line 2"))
            .Should().Equal("LEFT_OUT", "LEFT_OUT");
        Desk.StatesOf(await desk.AnswerAsync(request, 1, "It needs a withdrawal"))
            .Should().Equal("ann READY", "WITHDRAW");
    }

    [Fact]
    public async Task The_return_of_a_payment_from_an_earlier_download_must_be_given_back()
    {
        await using Desk desk = await Desk.StartAsync();
        DownloadRequest may = Desk.Download($"{Headings}2026-05-28,B1,45.00\n", ("B1", "bob"));
        DownloadRequest june = Desk.Download($"{Headings}2026-06-04,B1,-45.00\n");
        await desk.BookAsync(may);

        DownloadAnswer answer = await desk.AnswerAsync(june, 0, "It returns the 45.00 for bob");
        DownloadReview july = (await desk.CheckAsync(Desk.Download($"{Headings}2026-07-01,B1,1\n"))).Review!;
        await desk.GiveBackAsync("bob");

        july.Totals.RealMoney.Should().Be(1);
        july.Due.Should().ContainMatch("*bob must give back 45.00*");
        answer.Review!.Rows[0].Text.Should().Be("bob must give back 45.00 of the deposit with the date 2026-05-28.");
        answer.Review.Totals.RealMoney.Should().Be(0);
        Desk.StatesOf(await desk.BookAsync(may)).Concat(Desk.StatesOf(await desk.BookAsync(june)))
            .Should().Equal("LEFT_OUT", "LEFT_OUT");
    }

    [Fact]
    public async Task The_return_of_a_split_payment_is_given_back_by_each_member()
    {
        await using Desk desk = await Desk.StartAsync();
        DownloadRequest may = Desk.Download($"{Headings}2026-05-28,B1,45.00\n", ("B1", "*"));
        DownloadRow row = (await desk.CheckAsync(may)).Review!.Rows[0];
        await desk.DecideAsync(may, Desk.Change(row, new("ann", 5), new("bob", 40)));
        await desk.BookAsync(may);

        DownloadAnswer june = await desk.AnswerAsync(Desk.Download($"{Headings}2026-06-04,B1,-45\n"), 0, "It returns");

        june.Review!.Rows[0].Text.Should().Match("ann must give back 5.00 * and bob must give back 40.00 *");
    }

    [Fact]
    public async Task A_payment_that_is_left_out_can_be_returned_once()
    {
        await using Desk desk = await Desk.StartAsync();
        DownloadRequest may = Desk.Download($"{Headings}2026-05-03,N,17\n2026-05-05,N,-17\n2026-05-06,N,-17\n");

        DownloadAnswer asked = await desk.DecideAsync(may, Desk.Change((await desk.CheckAsync(may)).Review!.Rows[0]));

        Desk.StatesOf(asked).Should().Equal("LEFT_OUT", "QUESTION", "QUESTION");
        Desk.StatesOf(await desk.AnswerAsync(may, 1, "It returns")).Should().Equal("LEFT_OUT", "LEFT_OUT", "WITHDRAW");
        Desk.StatesOf(await desk.AnswerAsync(may, 1, "It needs a withdrawal"))[0].Should().Be("LEFT_OUT");
    }

    [Fact]
    public async Task The_return_of_a_payment_in_an_opening_balance_is_the_members_payout()
    {
        await using Desk desk = await Desk.StartAsync("name,balance\nann,30\n");
        DownloadRequest may = Desk.Download($"{Headings}2026-05-03,A1,30\n2026-05-09,A1,-30\n", ("A1", "ann"));
        FirstDay first = (await desk.CheckAsync(may)).Review!.FirstDay! with { Day = new(2026, 5, 5) };

        DownloadRow back = (await desk.CheckAsync(may with { Changes = new(FirstDay: first) })).Review!.Rows[1];

        back.Text.Should().EndWith("which that member must withdraw.");
        back.Answers.Should().NotContain(answer => answer.Label.StartsWith("It returns"));
        (await desk.AnswerAsync(may, 1, "It is a payout")).Review!.Totals.RealMoney.Should().Be(0);
    }

    [Fact]
    public async Task Every_recent_payment_is_offered_for_a_return()
    {
        await using Desk desk = await Desk.StartAsync();
        string rows = string.Concat(Enumerable.Range(1, 5).Select(day => $"2026-05-0{day},A1,9\n"));

        DownloadAnswer answer = await desk.AnswerAsync(
            Desk.Download($"{Headings}{rows}2026-05-09,A1,-9\n", ("A1", "ann")), 5, "It returns the payment on line 2");

        answer.Review!.Totals.Ready.Should().Be(36);
    }

    [Fact]
    public async Task A_purchase_is_not_the_return_of_another_payers_donation()
    {
        await using Desk desk = await Desk.StartAsync();

        DownloadAnswer answer = await desk.BookAsync(Desk.Download(
            $"{Headings}2026-05-01,Shop,4\n2026-05-03,Ida,50\n2026-05-05,Shop,-50\n",
            ("Shop", "club"), ("Ida", "club")));

        Desk.StatesOf(answer).Should().Equal("club SUCCESS", "club SUCCESS", "WITHDRAW");
        answer.Review!.Rows[2].Text.Should().StartWith("it went to a payer of club.");
    }
}
