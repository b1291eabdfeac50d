using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Scenarios.Import;

[Slow]
public sealed class OperatorQuestionTests
{
    private const string Members = "name\nclub\nann\nbob\n";

    public static TheoryData<string, string, string, string> Questions => new()
    {
        {
            "deposit", "to,amount,key,x\nann,1,a,Done\nbob,2,b,Cleared", "--where|x=Done|--where|x=Claered", "'claered'"
        },
        { "deposit", "Household,amount,key\n2,1,a", "--column|to=Household", "account 2 is ann" },
        { "deposit", "Account no,Member,amount,key\n2,bob,1,a", "--column|to=Account no", "the row names bob" },
        { "deposit", "to,amount,key\nann,1,a\nbob,,b", "--ignore|#4", "has no amount" },
        { "deposit", "to,amount\nann,30\nbob,-1\nSuma Example,77", "--sign|+|--key|k", "If it is a payment" },
        { "deposit", "to;key;Balance;Amount\nann;a;1;7", "--column|amount=#3", "is 'Balance', and not from 'Amount'" },
        { "deposit", "to;key;Balance;Amount (EUR)\nann;a;1;7", "--column|amount=#3", "not from 'Amount (EUR)'" },
        { "deposit", "to;key;Fee amount;Amount\nann;a;1;7", "--column|amount=#3", "not from 'Amount'" },
        { "deposit", "to;key;Debit;Credit amount\nann;a;1;7", "--column|amount=#3", "not from 'Credit amount'" },
        { "deposit", "Clerk;key;Amount;To\nann;a;1;bob", "--column|to=#1", "is 'Clerk', and not from 'To'" },
        { "import", "name,Status\ncy,active\ndi,left", "--where|Status=active|--where|Status=lef", "no row has" },
        { "import", "name;limit2;Balance\ncy;1;7", "--column|balance=#2", "and not from 'Balance'" },
    };

    [Theory]
    [MemberData(nameof(Questions))]
    public async Task A_question_about_a_list_asks_a_person_and_refuses_a_script_until_it_says_yes(
        string command, string csv, string options, string question)
    {
        await using Site site = await StartAsync();
        await File.WriteAllTextAsync(site.PathOf("list.csv"), $"{csv}\n");
        string[] words = [command, site.PathOf("list.csv"), .. options.Split('|')];
        string before = await site.BalancesAsync();

        (await RunAsync(site, "n", words)).Should().Match($"*READY*warning: *{question}*anyway?*not confirmed*exit 1");
        (await RunAsync(site, "y", [.. words, "--strict"])).Should().Match($"*--yes*{question}*exit 1");
        (await RunAsync(site, "y", [.. words, "--dry-run"])).Should().Match($"*warning: *{question}*dry run*exit 1");
        (await RunAsync(site, null, [.. words, "--dry-run", "--yes"])).Should().EndWith("exit 0");
        (await RunAsync(site, null, words)).Should().Match($"*--yes*{question}*exit 1");
        (await site.BalancesAsync()).Should().Be(before);

        (await RunAsync(site, "y", words)).Should().Match("*anyway?*in all: 1 *exit 0");
        (await site.BalancesAsync()).Should().NotBe(before);
        (await RunAsync(site, null, [.. words, "--yes"])).Should().Match("*_BEFORE*exit 0");
    }

    [Theory]
    [InlineData("to,amount,key,x\nann,1,a,Done\nbob,2,b,Draft", "--where|x=Done|--where|x=Cleared", "'cleared'")]
    [InlineData("Account number,amount,key\n2,1,a", "--column|to=Account number", "account 2 is ann")]
    [InlineData("to,amount,key,memo\nann,1,a,\"dues\tMay\"", "--ignore|#5", "replaced with a space")]
    [InlineData("to,amount,key\nann,1,May-24", "--ignore|#4", "a spreadsheet's date")]
    public async Task A_note_is_shown_and_asks_nobody(string csv, string options, string note)
    {
        await using Site site = await StartAsync();
        await File.WriteAllTextAsync(site.PathOf("list.csv"), $"{csv}\n");

        (await RunAsync(site, "n", ["deposit", site.PathOf("list.csv"), .. options.Split('|')]))
            .Should().Match($"*SUCCESS*note: *{note}*exit 0");
    }

    [Theory]
    [InlineData("to;key;Price;Amount\nann;a;1;7", "--column|amount=Price")]
    [InlineData("to;key;Price;Amount\nann;a;1;7", "--column|amount=#3|--ignore|Amount")]
    [InlineData("to;key;Amount;Amount\nann;a;1;7", "--column|amount=#3")]
    [InlineData("Name;key;Who;Amount\nA. Lee;a;ann;1", "--column|to=#3")]
    [InlineData("to;key;Price;Amount\nann;a;1;7", "--column|amount=#3|--yes")]
    [InlineData("From;key;Amount;To\nann;a;1;club", "--column|to=#1")]
    [InlineData("Payer;key;Amount;To\nann;a;1;Garden Club", "--column|to=#1")]
    [InlineData("to;key;Credit;Original amount\nann;a;1;7", "--column|amount=#3")]
    [InlineData("to;key;Value;Original amount\nann;a;1;", "--column|amount=#3")]
    [InlineData("to;key;Amount\nann;a;1\n;b;-3\nTotal;;501", "--sign|positive")]
    public async Task The_operator_can_say_which_column_is_meant(string csv, string options)
    {
        await using Site site = await StartAsync();

        await DepositAsync(site, csv, options.Split('|'));

        (await site.BalancesAsync()).Should().Be("club 0.00, ann 1.00, bob 0.00");
    }

    [Theory]
    [InlineData("--date|2020-05-03", "--key|may")]
    [InlineData("--key|slip-17", "--key|may")]
    [InlineData("--memo|cash", "--key|may")]
    [InlineData("--key|may:ann:1|--date|2020-05-03", "--column|key=Ref")]
    [InlineData("--key|trip|--date|2020-05-03|--memo|trip", "--key|may")]
    public async Task A_statement_is_compared_with_every_deposit(string byHand, string keys)
    {
        const string Csv = "date,to,amount,memo,Ref\n2020-05-03,ann,30,dues,T1\n2020-05-03,ann,30,dues,T2";
        await using Site site = await StartAsync();
        await site.AdminAsync(["deposit", "ann", "30", .. byHand.Split('|')]);
        string[] options = keys.Split('|');

        foreach (string booked in (string[])["SUCCESS", "DEPOSITED_BEFORE"])
        {
            (await DepositAsync(site, Csv, options)).Rows.Select(row => row.Status)
                .Should().Equal("HELD", booked);
        }

        (await DepositAsync(site, Csv, [.. options, "--yes"])).Rows[0].Reason
            .Should().StartWith("ann already has a deposit of 30");
        await DepositAsync(site, Csv, [.. options, "--allow-similar"]);
        (await site.BalancesAsync()).Should().Be("club 0.00, ann 90.00, bob 0.00");
    }

    [Theory]
    [InlineData("dues", "Dues", "DEPOSITED_BEFORE")]
    [InlineData("dues May", "\"dues  May \"", "DEPOSITED_BEFORE")]
    [InlineData("dues\u00a0May", "dues May", "DEPOSITED_BEFORE")]
    [InlineData("ΜΑΙΟΣ", "Μαιος", "DEPOSITED_BEFORE")]
    [InlineData("", "", "DEPOSITED_BEFORE")]
    [InlineData("dues", "", "HELD")]
    [InlineData("", "dues", "HELD")]
    public async Task A_row_of_another_list_counts_as_booked_if_its_date_and_memo_are_equal(
        string first, string second, string status)
    {
        const string Headings = "date,to,amount,memo\n";
        await using Site site = await StartAsync();
        await DepositAsync(site, $"{Headings}2020-01-05,ann,9,trip\n2020-01-05,ann,9,{first}", "--key", "a");
        await File.WriteAllTextAsync(site.PathOf("b.csv"), $"{Headings}2020-01-05,ann,9,{second}\n2020-01-06,bob,1,\n");

        (await RunAsync(site, null, ["deposit", site.PathOf("b.csv"), "--key", "b"]))
            .Should().Match($"*{status}*SUCCESS*exit {(status == "HELD" ? 1 : 0)}");
        (await site.BalancesAsync()).Should().Be("club 0.00, ann 18.00, bob 1.00");
    }

    [Fact]
    public async Task A_row_whose_twin_is_left_out_is_no_certain_repeat()
    {
        const string Csv = "to,amount,date,plot\nann,9,2020-01-05,P1\nann,9,2020-01-05,P2";
        await using Site site = await StartAsync();
        await DepositAsync(site, Csv, "--key", "a", "--where", "plot=P1");

        (await DepositAsync(site, Csv, "--key", "b", "--where", "plot=P2")).Rows[0].Status.Should().Be(RowStates.Held);
    }

    [Theory]
    [InlineData("Credit", "Debit", RowStates.Held)]
    [InlineData("Bij", "Af", RowStates.Held)]
    [InlineData("North", "South", "SUCCESS")]
    public async Task A_return_is_found_among_the_debits_that_a_filter_leaves_out(
        string kept, string leftOut, string status)
    {
        await using Site site = await StartAsync();
        string csv = $"to,amount,date,x\nann,9,2020-01-05,{kept}\nann,9,2020-01-08,{leftOut}";

        (await DepositAsync(site, csv, "--key", "a", "--where", $"x={kept}")).Rows[0].Status.Should().Be(status);
    }

    [Fact]
    public async Task A_dated_row_without_an_account_does_not_pass_for_the_total()
    {
        await using Site site = await StartAsync();
        await File.WriteAllTextAsync(
            site.PathOf("a.csv"), "date,amount,to\n2020-01-05,3,ann\n2020-01-05,3,bob\n2020-01-06,6,\n");

        (await RunAsync(site, null, ["deposit", site.PathOf("a.csv"), "--key", "a"]))
            .Should().Match("*line 4*may be a total*exit 1");
    }

    [Fact]
    public async Task The_advice_for_a_download_that_has_grown_books_only_its_new_row()
    {
        const string Csv = "to,amount,date\nann,9,2020-01-05\nann,4,2020-01-07\n";
        await using Site site = await StartAsync();
        await DepositAsync(site, "to,amount,date\nann,9,2020-01-05", "--key", "a");
        await File.WriteAllTextAsync(site.PathOf("a.csv"), Csv);

        (await RunAsync(site, null, ["deposit", site.PathOf("a.csv"), "--key", "a"]))
            .Should().Match("*If rows were only added, use a new*exit 1");
        await DepositAsync(site, Csv, "--key", "b");
        (await site.BalancesAsync()).Should().Be("club 0.00, ann 13.00, bob 0.00");
    }

    [Slow]
    [Fact]
    public async Task A_certain_repeat_says_that_its_deposit_was_reversed_in_part()
    {
        const string Csv = "to,amount,date\ndee,9,2020-01-05";
        await using Site site = await StartAsync();
        var dee = await site.MemberAsync("dee");
        await dee.ScriptAsync($"refund {(await DepositAsync(site, Csv, "--key", "a")).Rows[0].Block} 4");

        (await DepositAsync(site, Csv, "--key", "b")).Notes.Should().ContainMatch("line 2: 4.00 of this *reversed*");
    }

    [Fact]
    public async Task A_list_is_compared_with_one_whose_prefix_starts_with_its_own()
    {
        const string Csv = "to,amount,date\nann,9,2020-01-05";
        await using Site site = await StartAsync();
        await DepositAsync(site, Csv, "--key", "2020:01");

        (await DepositAsync(site, Csv, "--key", "2020")).Rows[0].Status.Should().Be(RowStates.DepositedBefore);
    }

    [Theory]
    [InlineData("to,amount\nann,9", "--date|2020-01-05|--key|b")]
    [InlineData("to,amount,date,key\nann,9,2020-01-05,slip", "--ignore|#5")]
    [InlineData("to,amount,date\nann,9,", "--key|b")]
    public async Task A_row_with_a_key_of_its_own_or_no_date_of_its_own_is_no_certain_repeat(string csv, string options)
    {
        await using Site site = await StartAsync();
        await DepositAsync(site, "to,amount,date\nann,9,2020-01-05", "--key", "a");

        (await DepositAsync(site, csv, options.Split('|'))).Rows[0].Status.Should().Be(RowStates.Held);
    }

    [Fact]
    public async Task The_advice_for_held_rows_repeats_neither_a_certain_overlap_nor_a_returned_payment()
    {
        await using Site site = await StartAsync();
        await DepositAsync(site, "date,to,amount\n2020-05-01,ann,1", "--key", "a");
        await site.AdminAsync("deposit", "ann", "20", "--date", "2020-05-02");

        DepositListDto result = await DepositAsync(
            site, "date,to,amount\n2020-05-01,ann,1\n2020-05-02,ann,20\n2020-05-03,bob,5\n2020-05-04,bob,-5",
            "--key", "b", "--sign", "+", "--allow-similar", "--yes");

        result.Rows.Select(row => row.Status).Should().Equal("DEPOSITED_BEFORE", "SUCCESS", "HELD");
    }

    [Fact]
    public async Task A_list_whose_rows_are_all_held_is_not_reported_as_booked()
    {
        await using Site site = await StartAsync();
        await site.AdminAsync("deposit", "ann", "30", "cash");
        const string List = "date,to,amount\n2020-05-03,ann,30";

        await FluentActions.Awaiting(() => DepositAsync(site, List, "--key", "k", "--expect-total", "60"))
            .Should().ThrowAsync<Exception>().WithMessage("nothing was deposited.*held:  1 row*");
    }

    [Fact]
    public async Task A_person_decides_on_each_held_row_before_the_total_is_checked()
    {
        await using Site site = await StartAsync();
        await site.AdminAsync("deposit", "ann", "30", "cash");
        await site.AdminAsync("deposit", "bob", "30", "cash");
        await File.WriteAllTextAsync(site.PathOf("list.csv"), "date,to,amount\n2020-05-03,ann,30\n2020-05-03,bob,30\n");
        Queue<string> answers = new(["n", "y"]);

        AdminReply reply = await site.AdminAsync(
            new AdminConsole(TextWriter.Null, _ => Task.FromResult<string?>(answers.Dequeue())),
            "deposit", site.PathOf("list.csv"), "--key", "k", "--expect-total", "90");

        (reply.ExitCode, await site.BalancesAsync()).Should().Be((1, "club 0.00, ann 30.00, bob 60.00"));
    }

    [Theory]
    [InlineData("2020-05-11", "SUCCESS HELD")]
    [InlineData("2020-04-16", "SUCCESS HELD")]
    [InlineData("2020-04-15", "HELD SUCCESS")]
    public async Task An_undated_deposit_holds_one_row_and_prefers_a_recent_one(string day, string statuses)
    {
        await using Site site = await StartAsync();
        await site.AdminAsync("deposit", "ann", "30", "cash");

        (await DepositAsync(site, $"date,to,amount\n2020-03-15,ann,30\n{day},ann,30", "--key", "k"))
            .Rows.Select(row => row.Status).Should().Equal(statuses.Split(' '));
    }

    [Fact]
    public async Task A_script_at_a_terminal_is_never_asked()
    {
        await using Site site = await StartAsync();
        AdminConsole script = new(TextWriter.Null, _ => Task.FromResult<string?>("y")) { IsScripted = true };
        await File.WriteAllTextAsync(site.PathOf("list.csv"), "to,amount,Art\nann,2,Gutschrift\nbob,2,Lastschrift\n");

        await Assert.ThrowsAsync<CliException>(() => site.AdminAsync(script, "deposit", "ann", "30", "/", "3"));
        await site.Awaiting(s => s.AdminAsync(script, "deposit", site.PathOf("list.csv"), "--key", "b", "--yes"))
            .Should().ThrowAsync<ApiException>().WithMessage("*credits from debits*--where Art=Gutschrift*");

        (await site.BalancesAsync()).Should().Be("club 0.00, ann 0.00, bob 0.00");
    }

    [Fact]
    public async Task A_payment_that_a_later_row_returns_is_held()
    {
        await using Site site = await StartAsync();

        DepositListDto result = await DepositAsync(
            site,
            "date,to,amount\n5/5/20,ann,30\n3/5/20,ann,-30\n1/5/20,ann,30\n1/5/20,bob,-8\n2/5/20,bob,8",
            "--key", "may", "--sign", "positive", "--date-order", "dmy");

        result.Rows.Select(row => $"{row.Line} {row.Date} {row.Status}")
            .Should().Equal("2 2020-05-05 SUCCESS", "4 2020-05-01 HELD", "6 2020-05-02 SUCCESS");
        result.Rows[1].Reason.Should().StartWith("line 3 may be a reversal of this payment");
    }

    [Fact]
    public async Task A_returned_payment_does_not_use_up_a_deposit_by_hand()
    {
        await using Site site = await StartAsync();
        await site.AdminAsync("deposit", "bob", "10", "dues");

        await DepositAsync(
            site, "date,to,amount\n2020-05-05,bob,10\n2020-05-06,bob,-10\n2020-05-08,bob,10",
            "--key", "may", "--sign", "positive");

        (await site.BalancesAsync()).Should().EndWith("bob 10.00");
        (await DepositAsync(site, "date,to,amount\n2020-05-05,bob,10\n2020-05-06,bob,-10", "--key", "x", "--sign", "+"))
            .Rows[0].Reason.Should().Match("*a reversal*already has a deposit*");
    }

    [Fact]
    public async Task A_match_by_booking_day_is_explained_apart_from_one_by_value_date()
    {
        await using Site site = await StartAsync();
        await site.AdminAsync("deposit", "ann", "30", "--date", "2020-05-03");
        await site.AdminAsync("deposit", "bob", "30", "cash");

        (await DepositAsync(site, "date,to,amount\n2020-05-03,ann,30\n2020-05-03,bob,30", "--key", "k"))
            .Rows.Select(row => row.Reason).Should().ContainMatch("ann*value date*")
            .And.ContainMatch("bob*booked*cash*");
    }

    [Theory]
    [InlineData("-47.00,")]
    [InlineData("47.00,")]
    [InlineData("47.00,0.00")]
    public async Task A_return_is_found_in_a_column_of_its_own(string outAndIn)
    {
        await using Site site = await StartAsync();

        await DepositAsync(
            site, $"date,Out,In,to\n2020-05-01,,47.00,ann\n2020-05-01,,47.00,bob\n2020-05-02,{outAndIn},ann",
            "--column", "amount=In", "--sign", "positive", "--key", "k");

        (await site.BalancesAsync()).Should().Be("club 0.00, ann 0.00, bob 47.00");
    }

    [Fact]
    public async Task A_running_balance_is_no_return()
    {
        await using Site site = await StartAsync();

        await DepositAsync(
            site, "date,to,amount,Out,Balance\n2020-05-01,ann,30.00,,40.00\n2020-05-02,ann,,10.00,30.00",
            "--sign", "positive", "--key", "k");

        (await site.BalancesAsync()).Should().Contain("ann 30.00");
    }

    [Fact]
    public async Task A_list_that_may_only_seem_empty_is_refused()
    {
        const string Csv = "2020-05-01,A. Lee,30.00";
        await using Site site = await StartAsync();
        string[] options = ["--column", "to=#1", "--column", "amount=#2", "--key", "k"];

        await site.Awaiting(s => DepositAsync(s, Csv, options))
            .Should().ThrowAsync<ApiException>().WithMessage("*Check the positions*");
    }

    [Fact]
    public async Task A_single_deposit_follows_the_same_rule()
    {
        await using Site site = await StartAsync();
        string[] words = ["deposit", "ann", "30", "/", "3", "--key", "k", "--date", "3/5/20", "--date-order", "mdy"];

        (await RunAsync(site, "n", words)).Should().Match("ann would receive*30.00*warning: *anyway?*not confirmed*");
        (await RunAsync(site, null, words)).Should().Match("*add --yes*exit 1");
        (await RunAsync(site, null, [.. words, "--yes"])).Should().Match("*receives a deposit of 30.00*2020-03-05*");
        (await RunAsync(site, null, words)).Should().Contain("deposited before");
        (await RunAsync(site, null, [.. words[..^1], "myd"])).Should().Contain("takes dmy, mdy or ymd");
    }

    [Fact]
    public async Task A_single_deposit_that_repeats_a_row_is_a_question()
    {
        await using Site site = await StartAsync();
        await DepositAsync(site, "to,amount,date\nann,30,2020-05-03", "--key", "may");
        string[] words = ["deposit", "ann", "30", "--date", "2020-05-03"];

        (await RunAsync(site, null, [.. words, "--yes"])).Should().Match("ann already has*--allow-similar*exit 1");
        (await RunAsync(site, null, [.. words, "--dry-run"])).Should().EndWith("exit 1");
        (await RunAsync(site, "n", words)).Should().Match("*anyway?*exit 1");
        (await site.BalancesAsync()).Should().Contain("ann 30.00");

        await RunAsync(site, "y", words);
        await RunAsync(site, null, [.. words, "--allow-similar"]);
        (await site.BalancesAsync()).Should().Contain("ann 90.00");
    }

    [Fact]
    public async Task The_twin_of_a_deposit_whose_result_was_never_reported_is_a_question()
    {
        await using Site site = await StartAsync();
        AdminConsole NewScript() => AdminConsole.None with { Folder = site.Folder };
        (await site.AdminAsync(NewScript(), "deposit", "ann", "30")).OnReported!();
        await site.AdminAsync(NewScript(), "deposit", "ann", "30");

        CliException twin = await Assert.ThrowsAsync<CliException>(
            () => site.AdminAsync(NewScript(), "deposit", "ANN", "30.00", "--yes"));
        string key = twin.Message.Split("--key ")[1].Split('.')[0];
        (await site.AdminAsync(NewScript(), "deposit", "ann", "30", "--key", key)).OnReported!();
        (await site.BalancesAsync()).Should().Contain("ann 60.00");

        await site.AdminAsync(NewScript(), "deposit", "ann", "30");
        await site.AdminAsync(NewScript(), "deposit", "ann", "30", "--allow-similar");
        (await site.BalancesAsync()).Should().Contain("ann 120.00");
    }

    [Fact]
    public async Task A_mistyped_choice_is_asked_for_again()
    {
        await using Site site = await StartAsync();
        await File.WriteAllTextAsync(site.PathOf("list.csv"), "to,amount,Type\nann,5,Credit\nbob,6,Debit\n");
        Queue<string> answers = new(["4", "one", " 1 "]);

        await site.AdminAsync(
            new AdminConsole(TextWriter.Null, _ => Task.FromResult<string?>(answers.Dequeue())),
            "deposit", site.PathOf("list.csv"), "--key", "k");

        (await site.BalancesAsync()).Should().Be("club 0.00, ann 5.00, bob 0.00");
    }

    private static async Task<Site> StartAsync()
    {
        Site site = new() { BankClock = new ShiftedClock(new DateTimeOffset(2020, 5, 10, 12, 0, 0, TimeSpan.Zero)) };
        await site.StartBankAsync(options => options.Tls = false);
        await site.ImportAsync(Members);
        return site;
    }

    private static Task<DepositListDto> DepositAsync(Site site, string csv, params string[] options) =>
        site.RunListAsync<DepositListDto>("deposit", $"{csv}\n", options);

    /// <returns>Everything that the operator sees.</returns>
    private static async Task<string> RunAsync(Site site, string? answer, string[] words)
    {
        using StringWriter screen = new();
        AdminConsole console = new(screen, answer is null ? null : async question =>
        {
            await screen.WriteAsync(question);
            return answer;
        });
        try
        {
            AdminReply reply = await site.AdminAsync(console, words);
            return $"{screen}{string.Join('\n', reply.Lines)}\nexit {reply.ExitCode}";
        }
        catch (Exception error) when (error is CliException or ApiException)
        {
            return $"{screen}{error.Message}\nexit 1";
        }
    }

    private sealed class ShiftedClock(DateTimeOffset start) : TimeProvider
    {
        private readonly TimeSpan _shift = start - System.GetUtcNow();

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + _shift;
    }
}
