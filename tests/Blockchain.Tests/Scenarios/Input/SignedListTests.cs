using System.Text;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Tests.Scenarios.Input;

/// <summary>Statements that have rows in both directions, are read by position, or have dates in a local form.
/// </summary>
public sealed class SignedListTests : IDisposable
{
    private readonly InMemoryPayer _alice = new();

    public void Dispose() => _alice.Dispose();

    [Theory]
    [InlineData("Suma Example;7,00;")]
    [InlineData("Suma Example;2,00;")]
    [InlineData("Somme;7,00;")]
    [InlineData(";7,00;Total dues 2026")]
    public async Task An_outgoing_row_does_not_hide_that_a_payment_is_read_as_a_total(string row)
    {
        string incoming = $"to;amount;memo\nbob;2,00;x\n{row}\ncarol;3,00;y\n";

        (int exit, string output) = await _alice.PayAsync($"{incoming}carol;-0,50;fee\n", "--sign + --key k --strict");

        exit.Should().Be(1, output);
        (await _alice.PayAsync(incoming, "--sign + --key k")).Output.Split('\n')
            .Where(line => line.StartsWith("line ", StringComparison.Ordinal))
            .Should().NotBeEmpty().And.AllSatisfy(error => output.Should().Contain(error));
        _alice.Recorded.Should().BeEmpty();
    }

    [Theory]
    [InlineData("bob;2,00\ncarol;-0,50\nTotal May;1,50\ncarol;3,00", 5)]
    [InlineData("bob;2,00\ncarol;-0,50\nTotal May;101,50\ncarol;3,00", 4)]
    [InlineData("Total brought forward;100,00\nbob;2,00\ncarol;-0,50\ncarol;3,00", 2)]
    public async Task A_subtotal_or_balance_among_the_rows_of_a_statement_is_a_question(string rows, int line)
    {
        (int exit, string output) = await _alice.PayAsync($"to;amount\n{rows}\n", "--sign + --key k");

        (exit, _alice.Recorded.Length).Should().Be((1, 0), output);
        output.Should().Contain($"line {line}: ");
        (await _alice.PayAsync($"to;amount\n{rows}\n", "--sign + --key k --yes")).Exit.Should().Be(0);
        _alice.Recorded.Should().HaveCount(2);
    }

    [Theory]
    [InlineData("Total;5,00")]
    [InlineData("Total;4,50")]
    [InlineData("Total;5,50")]
    [InlineData("Total;104,50")]
    [InlineData("Total in;5,00\nTotal out;0,50")]
    [InlineData("Total in;5,00\nTotal out;-0,50\nTotal;4,50")]
    public async Task A_total_may_count_the_outgoing_rows_or_be_the_balance(string totals)
    {
        (int exit, string output) = await _alice.PayAsync(
            $"to;amount\nbob;2,00\ncarol;-0,50\ncarol;3,00\n{totals}\n", "--sign + --key k");

        (exit, _alice.Recorded.Length).Should().Be((0, 2), output);
    }

    [Theory]
    [InlineData("carol;3,00\nTotal out;0,50")]
    [InlineData("carol;3,00\nTotal Fitness;0,50\nTotal Fitness;0,50")]
    [InlineData("carol;3,00\ncarol;-5,50\nSuma;1,00")]
    [InlineData("Total Fitness;0,50\ncarol;3,00\nTotal;5,00")]
    public async Task A_total_that_does_not_confirm_the_incoming_rows_may_be_a_payment(string rows)
    {
        (int exit, string output) =
            await _alice.PayAsync($"to;amount\nbob;2,00\ncarol;-0,50\n{rows}\n", "--sign + --key k");

        (exit, _alice.Recorded.Length, output.Contains("If it is a payment")).Should().Be((1, 0, true), output);
    }

    [Fact]
    public async Task A_returned_payment_is_held_until_a_person_releases_it()
    {
        const string Csv = "to,amount\nbob,2\ncarol,3\n2,-2\n";

        (await _alice.PayAsync(Csv, "--sign + --key k --yes --allow-similar")).Exit.Should().Be(1);
        _alice.Answer = "n";
        (await _alice.PayAsync(Csv, "--sign + --key k")).Output
            .Should().Match("*k:bob:1*HELD*held: line 2: line 4 may be a reversal of this payment*pay anyway?*");
        _alice.Recorded.Should().Equal("3|3.00|k:carol:1|");
        _alice.Answer = "y";
        (await _alice.PayAsync(Csv, "--sign + --key k")).Exit.Should().Be(0);
        _alice.Recorded.Should().HaveCount(2);
    }

    [Theory]
    [InlineData(1, 30, 35, 1)]
    [InlineData(1, 30, -35, 1)]
    [InlineData(1, 30, -36, 2)]
    [InlineData(1, 30, 36, 2)]
    [InlineData(1, 31, 0, 2)]
    [InlineData(2, 30, 0, 2)]
    public void A_recent_withdrawal_explains_one_outgoing_row(int account, int amount, int daysEarlier, int returned)
    {
        DateTimeOffset day = new DateTimeOffset(2026, 5, 9, 0, 0, 0, TimeSpan.Zero).AddDays(-daysEarlier);
        ListLedger ledger = new([new(1, "ann", default, default), new(2, "bob", default, default)], [])
        {
            Withdrawals = [new(default, account, 0, new(amount * 100), "", day.ToUnixTimeMilliseconds())],
        };

        AmountList.Parse(
            [.. "to,amount,date\nann,30,2026-05-01\nann,30,2026-05-02\nann,-30,2026-05-09\nann,-30,2026-05-09\n"u8],
            ListLayout.Deposits, new ListOptions { Sign = "+", KeyPrefix = "k" }, ledger)
            .Returned.Should().HaveCount(returned);
    }

    [Theory]
    [InlineData("2026-05-01;bob;2,00;rent\n2026-05-02;carol;3,00;dues", false)]
    [InlineData("Date;Who;Sum;Text\n2026-05-01;bob;2,00;rent", false)]
    [InlineData("2026-05-01;bob;2,00;rent\n2026-05-02;Bank;-1,00;fee", false)]
    [InlineData("5 Jan 2026;bob;2.00 EUR;rent\n6 Jan 2026;bob;3.00 EUR;dues", false)]
    [InlineData("Date;Who;Sum;Text", true)]
    [InlineData("Account;12345678;;Checking\nPeriod;2026;;January\nDate;Who;Text;Sum", true)]
    [InlineData("Balance;100,00;as of;May\nDate;Who;Sum;Text", true)]
    public async Task Wrong_positions_are_an_error_but_an_empty_statement_is_not(string csv, bool isEmpty)
    {
        (int exit, string output) = await _alice.PayAsync($"{csv}\n", "--column 'to=#3' --column 'amount=#4' --key k");

        (exit, output.Contains("Check the positions")).Should().Be((isEmpty ? 0 : 1, !isEmpty), output);
    }

    [Theory]
    [InlineData("Name,Dues,2026")]
    [InlineData("Name,Dues,bob,2026")]
    [InlineData("Opening;EUR;bob;100,00\nClosing;EUR;bob;100,00\nName;Sum;Text;Balance")]
    [InlineData("Name;Sum;Balance\nClosing balance;EUR;100,00")]
    [InlineData("Date;Name;Amount\n2026-05-03;bob;30,00\nEnd;of statement")]
    [InlineData("2026-05-01;bob;2,00;rent\n2026-05-02;carol;3,00;dues\nend;of;this;file", 3)]
    [InlineData("5 Jan 2026;bob;2.00 EUR;rent", 3)]
    public async Task A_list_that_may_be_empty_or_have_wrong_positions_is_a_question(string csv, int to = 1)
    {
        string options = $"--column 'to=#{to}' --column 'amount=#{to + 1}' --key k";

        (int exit, string output) = await _alice.PayAsync($"{csv}\n", options);

        (exit, output.Contains("Check the positions")).Should().Be((1, true), output);
        (await _alice.PayAsync($"{csv}\n", $"{options} --yes")).Exit.Should().Be(0);
    }

    [Theory]
    [InlineData("Statement for May\n1;bob;2,00\n2;carol;3,00", "line 1: the row ends after 1 of 3 columns")]
    [InlineData("1;bob;2,00\n# checked\n2;carol;3,00", "line 2: the row ends after 1 of 3 columns")]
    public async Task A_title_among_the_rows_is_called_one(string csv, string error) =>
        (await _alice.PayAsync($"{csv}\n", "--column 'to=#2' --column 'amount=#3' --key k")).Output
            .Should().Contain(error).And.Contain("a title or a comment");

    [Theory]
    [InlineData("03/04/2026", "dmy", "2026-04-03")]
    [InlineData("03/04/2026", "MDY", "2026-03-04")]
    [InlineData("03.04.2026", "mdy", "2026-03-04")]
    [InlineData("3.4.26", "dmy", "2026-04-03")]
    [InlineData("4/3/26 3:15 PM", "mdy", "2026-04-03")]
    [InlineData("26-04-03", "ymd", "2026-04-03")]
    [InlineData("31.12.99", "dmy", "1999-12-31")]
    [InlineData("03-Apr-26", "dmy", "2026-04-03")]
    [InlineData("Apr 3, 26", "mdy", "2026-04-03")]
    [InlineData("030426", "dmy", "2026-04-03")]
    [InlineData("20122019", "dmy", "2019-12-20")]
    [InlineData("2026-04-03", "mdy", "2026-04-03")]
    [InlineData("2019.04.17.", null, "2019-04-17")]
    [InlineData("2019. 04. 17. 10:30", null, "2019-04-17")]
    [InlineData("17. 4. 2019", null, "2019-04-17")]
    [InlineData("19/04/2026", "mdy", "*not a date in the order mdy*")]
    [InlineData("03/04/2026", "ymd", "*not a date in the order ymd*")]
    [InlineData("03/04/2026", null, "*ambiguous*--date-order dmy or --date-order mdy*")]
    [InlineData("19/04/26", null, "*four-digit year*--date-order dmy or ymd.")]
    public void The_user_says_in_which_order_dates_are_written(string cell, string? order, string expected)
    {
        ListRow row = AmountList.Parse(
            Encoding.UTF8.GetBytes($"to;amount;key;date\nbob;1;k;{cell}\n"), ListLayout.Deposits,
            new ListOptions { DateOrder = order }, ListLedger.Empty).Rows.Single();

        (row.Error ?? $"{row.Entry!.Date:O}").Should().Match(expected);
    }
}
