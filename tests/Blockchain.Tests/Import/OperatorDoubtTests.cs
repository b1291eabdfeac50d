using Blockchain.Bank.Admin;
using Blockchain.Host;
using Blockchain.Host.Http;
using Blockchain.Tests.Operations;

namespace Blockchain.Tests.Import;

[Slow]
public sealed class OperatorDoubtTests
{
    private const string Members = "name\nclub\nann\nbob\n";

    public static TheoryData<string, string, string, string> Doubts => new()
    {
        {
            "deposit", "to,amount,key,Status\nann,1,a,Completed\nbob,2,b,Denied",
            "--where|Status=Completed|--where|Status=Cleared", "no row has the value 'cleared'"
        },
        { "deposit", "Account number,amount,key\n2,1,a", "--column|to=Account number", "account 2 is ann" },
        { "deposit", "to;key;Balance;Amount\nann;a;1;7", "--column|amount=#3", "is 'Balance', and not from 'Amount'" },
        { "deposit", "to;key;Balance;Amount (EUR)\nann;a;1;7", "--column|amount=#3", "not from 'Amount (EUR)'" },
        { "deposit", "to;key;Fee amount;Amount\nann;a;1;7", "--column|amount=#3", "not from 'Amount'" },
        { "deposit", "to;key;Debit;Credit amount\nann;a;1;7", "--column|amount=#3", "not from 'Credit amount'" },
        { "deposit", "Clerk;key;Amount;To\nann;a;1;bob", "--column|to=#1", "is 'Clerk', and not from 'To'" },
        { "import", "name,Status\ncy,active\ndi,left", "--where|Status=active|--where|Status=new", "no row has" },
        { "import", "name;limit2;Balance\ncy;1;7", "--column|balance=#2", "and not from 'Balance'" },
    };

    [Theory]
    [MemberData(nameof(Doubts))]
    public async Task A_doubt_asks_at_a_terminal_stops_under_strict_and_warns_a_script(
        string command, string csv, string options, string doubt)
    {
        await using Site site = await StartAsync();
        await File.WriteAllTextAsync(site.PathOf("list.csv"), $"{csv}\n");
        string[] words = [command, site.PathOf("list.csv"), .. options.Split('|')];
        string before = await site.BalancesAsync();

        (await RunAsync(site, "n", words)).Should().Match($"*READY*warning: *{doubt}*anyway?*not confirmed*");
        (await RunAsync(site, "y", [.. words, "--strict"])).Should().ContainAll(doubt, "--yes").And.NotContain("?");
        (await RunAsync(site, "n", [.. words, "--dry-run"])).Should().Match($"warning: *{doubt}*dry run*");
        (await site.BalancesAsync()).Should().Be(before);

        (await RunAsync(site, null, words)).Should().Match($"warning: *{doubt}*in all: 1 *").And.NotContain("READY");
        (await site.BalancesAsync()).Should().NotBe(before);
        (await RunAsync(site, "n", [.. words, "--strict"])).Should().Contain("_BEFORE");
    }

    [Theory]
    [InlineData("to,amount,key,x\nann,1,a,Completed\nbob,2,b,Cleared", "--where|x=Completed|--where|x=Claered")]
    [InlineData("Household,amount,key\n2,1,a", "--column|to=Household")]
    [InlineData("Account number,Member,amount,key\n2,bob,1,a", "--column|to=Account number")]
    public async Task Its_neighbor_is_still_a_warning_that_stops_a_script(string csv, string options)
    {
        await using Site site = await StartAsync();

        await site.Awaiting(s => DepositAsync(s, csv, options.Split('|'))).Should().ThrowAsync<ApiException>()
            .WithMessage("*--yes books the list despite*");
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

        await DepositAsync(site, csv, [.. options.Split('|'), "--strict"]);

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
            (await DepositAsync(site, Csv, [.. options, "--strict"])).Rows.Select(row => row.Status)
                .Should().Equal("HELD", booked);
        }

        (await DepositAsync(site, Csv, [.. options, "--dry-run", "--allow-similar"])).Warnings.Should().BeEmpty();
        DepositListDto unattended = await DepositAsync(site, Csv, options);
        unattended.Doubts.Should().ContainSingle().Which.Should().StartWith("line 2: ann already has a deposit of 30");
        unattended.Warnings.Should().Equal(unattended.Doubts);
        (await site.BalancesAsync()).Should().Be("club 0.00, ann 90.00, bob 0.00");
    }

    [Theory]
    [InlineData("dues", "Dues")]
    [InlineData("dues May", "\"dues  May \"")]
    [InlineData("dues\u00a0May", "dues May")]
    [InlineData("dues", "\" \"")]
    [InlineData("ΜΑΙΟΣ", "Μαιος")]
    [InlineData("dues", "")]
    [InlineData("", "dues")]
    public async Task Two_lists_of_a_day_still_stop_unless_their_memos_differ(string first, string second)
    {
        await using Site site = await StartAsync();
        await DepositAsync(site, $"to,amount,memo\nann,9,trip\nann,9,{first}", "--key", "a", "--date", "2020-01-05");

        string csv = $"to,amount,memo\nann,9,{second}";
        await site.Awaiting(s => DepositAsync(s, csv, "--key", "b", "--date", "2020-01-05"))
            .Should().ThrowAsync<ApiException>().WithMessage("*--yes books the list despite*already has a deposit*");
    }

    [Theory]
    [InlineData("2020-05-11", "HELD")]
    [InlineData("2020-04-16", "HELD")]
    [InlineData("2020-04-15", "SUCCESS")]
    public async Task An_undated_deposit_holds_a_row_from_24_days_before_it_to_the_next(string day, string status)
    {
        await using Site site = await StartAsync();
        await site.AdminAsync("deposit", "ann", "30", "cash");

        DepositListDto result =
            await DepositAsync(site, $"date,to,amount\n2020-03-15,ann,30\n{day},ann,30", "--key", "k", "--strict");

        result.Rows.Select(row => row.Status).Should().Equal("SUCCESS", status);
        result.Remarks!.Count(remark => remark.Contains("already has")).Should().Be(status == "HELD" ? 0 : 1);
    }

    [Fact]
    public async Task A_script_at_a_terminal_is_asked_only_about_unused_columns()
    {
        await using Site site = await StartAsync();
        AdminConsole script = new(TextWriter.Null, _ => Task.FromResult<string?>("n")) { IsScripted = true };
        string list = site.PathOf("list.csv");

        await site.AdminAsync(script, "deposit", "ann", "30", "/", "3");
        await File.WriteAllTextAsync(list, "date,to,amount\n2020-01-05,ann,30\n2020-01-05,bob,1\n2020-01-06,bob,-1\n");
        await site.AdminAsync(script, "deposit", list, "--key", "a", "--sign", "+");
        await File.WriteAllTextAsync(list, "to,amount,team\nann,2,red\nbob,2,blue\n");
        await site.Awaiting(s => s.AdminAsync(script, "deposit", list, "--key", "b")).Should()
            .ThrowAsync<CliException>().WithMessage("*not confirmed*");

        (await site.BalancesAsync()).Should().Be("club 0.00, ann 60.00, bob 1.00");
    }

    [Fact]
    public async Task Strict_holds_the_payment_that_a_later_row_returns()
    {
        await using Site site = await StartAsync();

        DepositListDto result = await DepositAsync(
            site,
            "date,to,amount\n5/5/20,ann,30\n3/5/20,ann,-30\n1/5/20,ann,30\n1/5/20,bob,-8\n2/5/20,bob,8",
            "--key", "may", "--sign", "positive", "--date-order", "dmy", "--strict");

        result.Rows.Select(row => $"{row.Line} {row.Date} {row.Status}")
            .Should().Equal("2 2020-05-05 SUCCESS", "4 2020-05-01 HELD", "6 2020-05-02 SUCCESS");
        result.Notes.Should().ContainMatch("line 4 is held: line 3 may be a reversal of this payment*");
    }

    [Fact]
    public async Task A_returned_payment_does_not_use_up_a_deposit_by_hand()
    {
        await using Site site = await StartAsync();
        await site.AdminAsync("deposit", "bob", "10", "dues");

        await DepositAsync(
            site, "date,to,amount\n2020-05-05,bob,10\n2020-05-06,bob,-10\n2020-05-08,bob,10",
            "--key", "may", "--sign", "positive", "--strict");

        (await site.BalancesAsync()).Should().EndWith("bob 10.00");
        (await DepositAsync(site, "date,to,amount\n2020-05-05,bob,10\n2020-05-06,bob,-10", "--key", "x", "--sign", "+"))
            .Doubts.Should().ContainMatch("*a reversal*").And.ContainMatch("*already has a deposit*");
    }

    [Fact]
    public async Task A_caller_that_does_not_know_doubts_finds_them_among_the_remarks_or_warnings()
    {
        await using Site site = await StartAsync();
        string[] options = ["--column", "to=Account number", "--dry-run"];

        DepositListDto lenient = await DepositAsync(site, "Account number,amount,key\n2,1,a", options);
        DepositListDto strict = await DepositAsync(site, "Account number,amount,key\n2,1,a", [.. options, "--strict"]);

        lenient.Remarks.Should().ContainSingle().And.Equal(lenient.Doubts).And.Equal(strict.Warnings);
        strict.Doubts.Should().BeNull();
    }

    [Fact]
    public async Task Strict_stops_at_a_row_that_it_cannot_tell_from_an_earlier_deposit_without_a_date()
    {
        await using Site site = await StartAsync();
        await site.AdminAsync("deposit", "ann", "30", "--date", "2020-05-03");

        await DepositAsync(site, "to,amount,key\nbob,30,a", "--strict");
        await DepositAsync(site, "to,amount,key\nbob,30,a\nbob,30,b", "--strict");
        await site.Awaiting(s => DepositAsync(s, "to,amount,key\nbob,1,c\nann,30,d\nbob,30,e", "--strict"))
            .Should().ThrowAsync<ApiException>().WithMessage("*line 3: ann already has*--column date=*line 4: bob*");

        (await site.BalancesAsync()).Should().Be("club 0.00, ann 30.00, bob 60.00");
    }

    [Fact]
    public async Task A_match_by_booking_day_is_explained_apart_from_one_by_value_date()
    {
        await using Site site = await StartAsync();
        await site.AdminAsync("deposit", "ann", "30", "--date", "2020-05-03");
        await site.AdminAsync("deposit", "bob", "30", "cash");

        (await DepositAsync(site, "date,to,amount\n2020-05-03,ann,30\n2020-05-03,bob,30", "--key", "k", "--strict"))
            .Notes.Should().ContainMatch("line 2 is held*value date*").And.ContainMatch("line 3 is held*booked*cash*");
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
            "--column", "amount=In", "--sign", "positive", "--key", "k", "--strict");

        (await site.BalancesAsync()).Should().Be("club 0.00, ann 0.00, bob 47.00");
    }

    [Fact]
    public async Task A_running_balance_is_no_return()
    {
        await using Site site = await StartAsync();

        await DepositAsync(
            site, "date,to,amount,Out,Balance\n2020-05-01,ann,30.00,,40.00\n2020-05-02,ann,,10.00,30.00",
            "--sign", "positive", "--key", "k", "--strict");

        (await site.BalancesAsync()).Should().Contain("ann 30.00");
    }

    [Fact]
    public async Task Strict_stops_at_a_list_that_may_only_seem_empty()
    {
        const string Csv = "2020-05-01,A. Lee,30.00";
        await using Site site = await StartAsync();
        string[] options = ["--column", "to=#1", "--column", "amount=#2", "--key", "k"];

        (await DepositAsync(site, Csv, options)).Doubts.Should().ContainMatch("*Check the positions*");
        await site.Awaiting(s => DepositAsync(s, Csv, [.. options, "--strict"]))
            .Should().ThrowAsync<ApiException>().WithMessage("*Check the positions*");
    }

    [Fact]
    public async Task A_single_deposit_follows_the_same_rule()
    {
        await using Site site = await StartAsync();
        string[] words = ["deposit", "ann", "30", "/", "3", "--key", "k", "--date", "3/5/20", "--date-order", "mdy"];

        (await RunAsync(site, "n", words)).Should().Match("ann would receive*30.00*warning: *anyway?*not confirmed*");
        (await RunAsync(site, null, [.. words, "--strict"])).Should().Contain("--strict is set");
        (await RunAsync(site, null, words)).Should().Match("warning: *receives a deposit of 30.00*2020-03-05*");
        (await RunAsync(site, "n", [.. words, "--strict"])).Should().Contain("deposited before");
        (await RunAsync(site, null, [.. words[..^1], "myd"])).Should().Contain("takes dmy, mdy or ymd");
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
            return screen + string.Join('\n', reply.Lines);
        }
        catch (Exception error) when (error is CliException or ApiException)
        {
            return screen + error.Message;
        }
    }

    private sealed class ShiftedClock(DateTimeOffset start) : TimeProvider
    {
        private readonly TimeSpan _shift = start - System.GetUtcNow();

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + _shift;
    }
}
