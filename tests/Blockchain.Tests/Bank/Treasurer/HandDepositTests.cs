using Blockchain.Bank.Contracts;
using Blockchain.Bank.Treasurer;
using Blockchain.Bank.Treasurer.Downloads;

namespace Blockchain.Tests.Bank.Treasurer;

[Slow]
public sealed class HandDepositTests
{
    private static readonly DownloadRequest May =
        Desk.Download("Date,IBAN,Amount\n2026-05-03,A1,24.00\n", ("A1", "ann"));

    [Fact]
    public async Task Cash_from_before_the_first_day_is_doubted()
    {
        await using Desk desk = await Desk.StartAsync("name,balance\nann,5\n");
        DepositOrder order = new(Guid.NewGuid(), "ann", "5", "2026-05-03", "", Reviewed: [], "cash");

        OrderAnswer doubted = await desk.PostAsync<OrderAnswer>("deposit", order);
        FirstDay first = (await desk.CheckAsync(May)).Review!.FirstDay! with { Day = new(2026, 5, 3) };
        await desk.CheckAsync(May with { Changes = new(FirstDay: first) });

        doubted.Doubts.Should().ContainSingle().Which.Should().StartWith("The opening balances may include");
        (await desk.PostAsync<OrderAnswer>("deposit", order)).IsDone.Should().BeTrue();
    }

    [Fact]
    public async Task The_bank_copies_only_the_deposits_of_the_account_that_is_asked_for()
    {
        await using Desk desk = await Desk.StartAsync();
        int ann = (await desk.EnterAsync("cash", "ann", "24", "2026-05-03")).Booking.Id;
        await desk.EnterAsync("cash", "bob", "24", "2026-05-03");
        AdminLink link = new(desk.Site.Folder, () => true, log: null!, default);

        MoneyBook book = await link.RunAsync(bank => bank.Page.GetMoneyOfAsync(ann, default), default);

        book.Deposits.Should().ContainSingle().Which.Account.Should().Be("ann");
        book.DepositCount.Should().Be(2);
    }

    [Fact]
    public async Task Cash_never_matches_a_row()
    {
        await using Desk desk = await Desk.StartAsync();
        await desk.EnterAsync("cash", "ann", "24", "2026-05-03");

        Desk.StatesOf(await desk.BookAsync(May)).Should().Equal("ann SUCCESS");
    }

    [Theory]
    [InlineData("ann 24 2026-05-03", true, "ann 24.00, bob 0.00")]
    [InlineData("ann 24 2026-01-09", false, "ann 24.00, bob 0.00")]
    [InlineData("bob 24 2026-05-03", false, "ann 0.00, bob 24.00")]
    [InlineData("ann 20 2026-05-03;ann 4 2026-05-10", false, "ann 24.00, bob 0.00")]
    [InlineData("ann 12 2026-05-03;bob 12 2026-05-03", false, "ann 12.00, bob 12.00")]
    public async Task A_transfer_is_asked_about_until_it_is_tied_to_a_row(string entered, bool isExact, string balances)
    {
        await using Desk desk = await Desk.StartAsync();
        foreach (string[] words in entered.Split(';').Select(each => each.Split(' ')))
        {
            await desk.EnterAsync("transfer", words[0], words[1], words[2]);
        }

        DownloadAnswer asked = await desk.BookAsync(May);
        await TieAsync(desk, asked);
        DownloadAnswer later = await desk.BookAsync(May with { File = [.. May.File, .. "2026-06-01,A1,-1\n"u8] });

        (asked.IsBooked, asked.Review!.ByHand[0].Proposal is not null).Should().Be((false, isExact));
        later.Review!.ByHand.Should().BeEmpty();
        later.Review.Rows[0].Status.Should().Be("DEPOSITED_BEFORE");
        (await desk.Site.BalancesAsync()).Should().EndWith(balances);
    }

    [Theory]
    [InlineData("20", "ann READY")]
    [InlineData("240", "ann GIVE_BACK")]
    public async Task A_slip_in_the_amount_is_made_good(string typed, string state)
    {
        await using Desk desk = await Desk.StartAsync();
        await desk.EnterAsync("transfer", "ann", typed, "2026-05-03");
        await TieAsync(desk, await desk.CheckAsync(May));

        DownloadAnswer answer = await desk.AnswerAsync(May, 0, "The whole 24.00 is for ann");
        await (state == "ann READY" ? desk.BookAsync(May) : desk.GiveBackAsync("ann", "216"));

        (Desk.StatesOf(answer)[0], answer.Review!.Totals.RealMoney).Should().Be((state, 24m));
        Desk.StatesOf(await desk.BookAsync(May with { File = [.. May.File, .. "\n"u8] }))
            .Should().Equal("ann DEPOSITED_BEFORE");
        (await desk.Site.BalancesAsync()).Should().Contain("ann 24.00");
    }

    [Theory]
    [InlineData("ann", "ann must give back 6.00")]
    [InlineData("bob", "ann must give back 30.00")]
    public async Task What_is_still_to_be_given_back_counts_in_the_next_download(string owner, string note)
    {
        await using Desk desk = await Desk.StartAsync();
        await desk.EnterAsync("transfer", "ann", "30", "2026-05-03");
        DownloadRow tied = (await TieAsync(desk, await desk.CheckAsync(May))).Review!.Rows[0];
        await desk.DecideAsync(May, Desk.Change(tied, new Share(owner, 24)));

        DownloadReview june = (await desk.CheckAsync(Desk.Download("Date,IBAN,Amount\n2026-06-02,A1,5\n"))).Review!;

        june.Totals.RealMoney.Should().Be(29);
        june.Due.Should().ContainSingle().Which.Should().Contain(note);
    }

    [Fact]
    public async Task A_give_back_ends_when_its_deposit_is_tied_to_the_changed_row()
    {
        await using Desk desk = await Desk.StartAsync();
        DownloadRequest first = With("2026-05-03,A1,30,old"), changed = With("2026-05-03,A1,30,new");
        await desk.DecideAsync(first, Desk.Change((await desk.BookAsync(first)).Review!.Rows[0]));

        await desk.AnswerAsync(changed, 0, "It is the 30.00 for ann");

        (await desk.CheckAsync(With("2026-06-02,A1,5,"))).Review!.Totals.RealMoney.Should().Be(35);

        static DownloadRequest With(string row) => Desk.Download($"Date,IBAN,Amount,Memo\n{row}\n", ("A1", "ann"));
    }

    [Fact]
    public async Task The_row_of_an_unknown_payer_is_not_proposed()
    {
        await using Desk desk = await Desk.StartAsync();
        await desk.EnterAsync("transfer", "bob", "24", "2026-05-03");

        (await desk.CheckAsync(May with { Changes = null })).Review!.ByHand[0].Proposal.Should().BeNull();
    }

    [Fact]
    public async Task A_wrong_tie_can_be_undone()
    {
        await using Desk desk = await Desk.StartAsync();
        await desk.EnterAsync("transfer", "bob", "50", "2026-05-03");
        await TieAsync(desk, await desk.CheckAsync(May));
        await desk.AnswerAsync(May, 0, "The whole 24.00 is for bob");

        DownloadAnswer answer = await desk.AnswerAsync(May, 0, "The books' deposit is for another row");

        (Desk.StatesOf(answer)[0], answer.Review!.ByHand.Length).Should().Be(("ann READY", 1));
    }

    [Fact]
    public async Task A_transfer_that_was_given_back_and_a_late_deposit_without_a_date_are_asked_about()
    {
        await using Desk desk = await Desk.StartAsync();
        await desk.EnterAsync("transfer", "ann", "24", "2026-05-03");
        await desk.GiveBackAsync("ann");
        await desk.Site.AdminAsync("deposit", "ann", "24");

        DownloadAnswer answer = await desk.CheckAsync(May);

        (Desk.StatesOf(answer)[0], answer.Review!.ByHand.Length).Should().Be(("ann QUESTION", 1));
    }

    [Fact]
    public async Task A_transfer_whose_row_is_elsewhere_is_asked_about_in_the_next_download()
    {
        await using Desk desk = await Desk.StartAsync();
        await desk.EnterAsync("transfer", "bob", "5", "2026-06-01");

        DownloadAnswer answer = await desk.DecideAsync(May, (await desk.CheckAsync(May)).Review!.ByHand[0].Elsewhere);

        (answer.Digest is not null, answer.Review!.Totals.RealMoney).Should().Be((true, 24m));
        (await desk.CheckAsync(Desk.Download("Date,IBAN,Amount\n2026-06-02,A1,5\n"))).Digest.Should().BeNull();
    }

    [Fact]
    public async Task A_deposit_that_does_not_say_what_it_was_is_asked_about_if_the_download_covers_it()
    {
        await using Desk desk = await Desk.StartAsync();
        await desk.EnterAsync(kind: null, "bob", "24", "2026-05-03");
        await desk.Site.AdminAsync("deposit", "ann", "7", "--date", "2026-01-03");

        HandDeposit asked = (await desk.CheckAsync(May)).Review!.ByHand.Should().ContainSingle().Subject;

        asked.Share.Should().Be(new Share("bob", 24));
        (await desk.DecideAsync(May, asked.Rowless)).Digest.Should().NotBeNull();
    }

    private static Task<DownloadAnswer> TieAsync(Desk desk, DownloadAnswer asked) => desk.DecideAsync(
        May, new Decision(asked.Review!.Rows[0].Id) { Ties = [.. asked.Review.ByHand.Select(each => each.Id)] });
}
