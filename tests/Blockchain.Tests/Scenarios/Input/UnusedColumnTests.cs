using System.Text;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Tests.Scenarios.Input;

/// <summary>Which unused columns are conflicts, which are remarks, and how each is answered.</summary>
public sealed class UnusedColumnTests
{
    private const string Teams = "to,amount,key,My team\nbob,1,a,Red\ncarol,2,b,Blue\nbob,3,c,red\n";
    private const string Statuses = "to,amount,key,status\nbob,1,a,Denied\ncarol,2,b,Completed\n";

    // The results are for pay, deposit and import: C is a conflict, R a remark, and - neither.
    [Theory]
    [InlineData("x", "eur|jpy", "CCC")]
    [InlineData("x", "€|$", "CCC")]
    [InlineData("x", "Euro|US Dollar", "CCC")]
    [InlineData("Currency code", "RUB|TRY", "CCC")]
    [InlineData("currency", "hours|points", "CCC")]
    [InlineData("currency", "USD|$|", "RCR")]
    [InlineData("x", "cup|pen", "RCR")]
    [InlineData("x", "dollars|Cents", "CCC")]
    [InlineData("unit", "pence|pence", "CCC")]
    [InlineData("x", "pence|pence", "CCC")]
    [InlineData("x", "cents|seeds|tools", "RCR")]
    [InlineData("status", "failed|pending", "RCR")]
    [InlineData("status", "failed|", "RCR")]
    [InlineData("status", "failed|sent", "CCR")]
    [InlineData("status", "Pending|Denied|Canceled", "CCR")]
    [InlineData("for", "Deposit|Expense", "RCC")]
    [InlineData("x", "Withdrawal|Received", "CCC")]
    [InlineData("surname", "Pence|Pence", "---")]
    [InlineData("x", "Soll|Haben", "CCC")]
    [InlineData("D/C", "D|C", "CCC")]
    [InlineData("+/-", "+|-", "CCC")]
    [InlineData("type", "DR|cr.", "CCC")]
    [InlineData("Direction", "out|In", "CCC")]
    [InlineData("x", "DR|CR", "RCC")]
    [InlineData("x", "in|out", "RCC")]
    [InlineData("x", "+|-", "RCC")]
    [InlineData("initials", "DR|CR|AB", "RCR")]
    [InlineData("x", "-1.00|2.00", "CCC")]
    [InlineData("x", "-7.00|3.00", "RRR")]
    [InlineData("grade", "D|C", "RCR")]
    [InlineData("type", "A|C|D", "RCR")]
    [InlineData("title", "Dr|Dr", "---")]
    [InlineData("Dr/Cr", "Dr|Dr", "-CC")]
    [InlineData("type", "Debit|Debit", "-CC")]
    [InlineData("card type", "debit|debit", "-RR")]
    [InlineData("type", "Cash|Debit", "RCR")]
    [InlineData("type", "Transfer|Withdrawal", "RCC")]
    [InlineData("Cash or Check", "Cash|Check", "RCR")]
    [InlineData("Receipt Y/N", "Y|N", "RCR")]
    [InlineData("Junior/Senior", "Junior|Senior", "RCR")]
    [InlineData("sign-up form", "sent|sent", "---")]
    [InlineData("Member's credit", "sent|sent", "---")]
    [InlineData("direction", "N|S", "RCR")]
    [InlineData("direction", "out|out", "-CC")]
    [InlineData("D/K", "D|K", "CCC")]
    [InlineData("Soll/Haben-Kennzeichen", "S|H", "CCC")]
    [InlineData("Debit/Credit flag", "D|D", "-CC")]
    [InlineData("Balance type", "Debit|Debit", "-CC")]
    [InlineData("Af Bij", "Af|Af", "-CC")]
    [InlineData("Debet of kredit", "Debet|Kredit", "CCC")]
    [InlineData("member status", "new|returned", "RCR")]
    [InlineData("member status", "active|canceled", "CCR")]
    [InlineData("member status", "p|q|r|t|void", "CC-")]
    [InlineData("status", "active|pending", "RCR")]
    [InlineData("Payment_Status", "Completed|Denied", "CCR")]
    [InlineData("pack unit", "box|each|hundred", "RCR")]
    [InlineData("x", "Credit|Credit", "---")]
    [InlineData("Payment type", "Cash|Debit", "RCR")]
    [InlineData("Af Bij", "Af|Bij", "CCC")]
    [InlineData("Af Bij", "Bij|Bij", "---")]
    [InlineData("status", "Completed|Denied", "CCR")]
    [InlineData("Status", "geliefert|storniert", "CCR")]
    [InlineData("Fecha", "1 oct. 2026|3. Mai 2026", "RCR")]
    [InlineData("status", "failed|failed", "-C-")]
    [InlineData("status", "paid|pending", "RCR")]
    [InlineData("status", "active|honorary", "RCR")]
    [InlineData("x", "p|q|r|t", "RCR")]
    [InlineData("x", "p|q|r|t|u", "---")]
    public void A_conflict_needs_evidence_or_a_possible_direction(string heading, string values, string expected)
    {
        string rows = string.Concat(values.Split('|').Select((value, i) => $"m{i};{i + 1};k{i};{value}\n"));
        byte[] amounts = Encoding.UTF8.GetBytes($"to;amount;key;{heading}\n{rows}");
        byte[] members = Encoding.UTF8.GetBytes($"name;balance;display name;{heading}\n{rows}");

        Judge(ListOptions.None).Should().Be(expected);
        Judge(new(StrictColumns: true)).Should().Be("CCC");
        Judge(new(Ignore: [heading], StrictColumns: true)).Should().Be("---");

        string Judge(ListOptions options) => string.Concat(
            Letter(AmountList.Parse(amounts, ListLayout.Payments, options, ListLedger.Empty).Columns),
            Letter(AmountList.Parse(amounts, ListLayout.Deposits, options, ListLedger.Empty).Columns),
            Letter(MemberList.Parse(members, options).Columns));

        static string Letter(UnusedColumns found) =>
            (new string('C', found.Conflicts.Count) + new string('R', found.Remarks.Count)).PadRight(1, '-');
    }

    [Fact]
    public void A_pair_of_directions_needs_no_heading() => AmountList.Parse(
            "bob,1.00,k1,DR\ncarol,2.00,k2,CR\n"u8.ToArray(), ListLayout.Payments,
            new(Columns: ["to=#1", "amount=#2", "key=#3"]), ListLedger.Empty)
        .Columns.Conflicts.Should().ContainSingle();

    [Theory]
    [InlineData("m3;0.00;k3;Abschluss;", 1)]
    [InlineData(";;;Abschluss;", 1)]
    [InlineData("m3;-5.00;k3;Gebühr;", 0)]
    [InlineData("m3;;k3;Gebühr;5.00", 0)]
    public void Only_a_row_with_an_outgoing_amount_shows_that_debits_have_a_sign(string row, int conflicts) =>
        AmountList.Parse(
                Encoding.UTF8.GetBytes($"to;amount;key;Art;Aus\nm1;3.00;k1;Dauerauftrag;\nm2;4.00;k2;Bar;\n{row}\n"),
                ListLayout.Deposits, new() { Sign = "positive" }, ListLedger.Empty)
            .Columns.Conflicts.Should().HaveCount(conflicts);

    [Theory]
    [InlineData("x", "-")]
    [InlineData("C", "D")]
    public void A_filtered_row_does_not_show_that_the_others_are_credits(string chosen, string other) =>
        AmountList.Parse(
                Encoding.UTF8.GetBytes(
                    $"to,amount,key,Richtung,Group\nann,30.00,a,Gutschrift,{chosen}\nbob,40.00,b,Belastung,{chosen}\n"
                        + $"cy,5.00,c,Gutschrift,{other}\n"),
                ListLayout.Deposits, new() { Where = [$"Group={chosen}"] }, ListLedger.Empty)
            .Columns.Conflicts.Should().ContainSingle();

    [Theory]
    [InlineData("pay-grade-column.csv", "5.00 6.00")]
    [InlineData("pay-egyptian-pounds.csv", "5.00 6.00")]
    [InlineData("pay-surname.csv", "5.00")]
    public void An_ordinary_column_raises_no_question(string file, string amounts)
    {
        byte[] content = File.ReadAllBytes(InMemoryPayer.Fixture($"lists/{file}"));

        AmountList list = AmountList.Parse(content, ListLayout.Payments);

        list.Rows.Select(row => row.Error ?? row.Question ?? $"{row.Entry!.Amount}").Should().Equal(amounts.Split(' '));
        list.Questions.Should().BeEmpty();
    }

    [Theory]
    [InlineData("CAD", 1)]
    [InlineData("Sales", 0)]
    public void Only_a_column_of_currencies_is_compared_with_the_signs_of_the_amounts(string last, int conflicts) =>
        AmountList.Parse(
            Encoding.UTF8.GetBytes($"to,amount,key,x\nbob,€5,a,CAD\nbob,€6,b,CAD\nbob,€7,c,{last}\n"),
            ListLayout.Payments).Columns.Conflicts.Should().HaveCount(conflicts);

    [Theory]
    [InlineData(null)]
    [InlineData("n")]
    public async Task A_remark_stops_neither_a_script_nor_a_person(string? answer)
    {
        using InMemoryPayer alice = new() { Answer = answer };

        (await alice.PayAsync(Teams)).Output.Should().Contain(
            "column 'My team' is not used:  Red  2 rows  4.00;  Blue  1 row  2.00\n"
                + "to keep only some rows: --where 'My team=Red' or --where 'My team=Blue'; "
                + "to use all: --ignore 'My team'\n");
        alice.Recorded.Should().HaveCount(3);
    }

    [Theory]
    [InlineData(null, "--yes", "")]
    [InlineData("y", "", "")]
    [InlineData("2", "", "3|2.00|b|")]
    [InlineData(null, "--where STATUS=completed", "3|2.00|b|")]
    [InlineData(null, "--where status=Denied --where=status=Completed --where to=bob", "2|1.00|a|")]
    [InlineData(null, "--ignore status", "2|1.00|a| 3|2.00|b|")]
    public async Task A_conflict_pays_nothing_until_it_is_answered(string? answer, string options, string paid)
    {
        using InMemoryPayer alice = new() { Answer = answer };

        await alice.PayAsync(Statuses, options);

        string.Join(' ', alice.Recorded).Should().Be(paid);
    }

    [Fact]
    public async Task A_terminal_shows_the_choices_with_their_options()
    {
        using InMemoryPayer alice = new() { Answer = "" };

        (await alice.PayAsync(Statuses)).Output.Should().Match(
            "column 'status'*\n1) *--where status=Denied\n2) *Completed\n3) *--ignore status\ntype a number*");
    }

    [Theory]
    [InlineData("Bob's $(x); #1", "it's")]
    [InlineData("a=b", "c=d")]
    [InlineData("two\nlines", "")]
    [InlineData("5' tall", "'x' \\ y")]
    public async Task A_suggested_option_can_be_pasted(string heading, string value)
    {
        using InMemoryPayer alice = new();
        string csv = $"to,amount,key,\"{heading}\"\nbob,1,a,{value}\ncarol,2,b,other\n";
        string output = (await alice.PayAsync(csv, "--dry-run")).Output;

        await alice.PayAsync(csv, output.Split("only some rows: ")[1].Split(" or --where")[0]);

        alice.Recorded.Should().Equal("2|1.00|a|");
    }

    [Theory]
    [InlineData("--where status", 2, "*HEADING=VALUE*")]
    [InlineData("--where --yes", 2, "*needs a value*")]
    [InlineData("--column debt=amount", 2, "*The roles are to, amount*")]
    [InlineData("--column to=a --column TO=b", 2, "*two columns*")]
    [InlineData("--key a --key b", 2, "*given twice*")]
    [InlineData("--key 1234567890123456789012345", 2, "*at most 24*")]
    [InlineData("--key may", 1, "*has keys in the column 'key'*")]
    [InlineData("--ignore stat", 1, "*no column 'stat'*'to', 'amount', 'key', 'status'*")]
    [InlineData("--where status=Done", 1, "*no row has*Denied*Completed*")]
    [InlineData("--where status=Denied --ignore status", 1, "*both used and ignored*")]
    public async Task An_option_that_does_not_fit_is_an_error(string options, int exit, string message)
    {
        using InMemoryPayer alice = new();

        (int Exit, string Output) result = await alice.PayAsync(Statuses, options);

        result.Output.Should().Match(message);
        (result.Exit, alice.Recorded.Length).Should().Be((exit, 0));
    }
}
