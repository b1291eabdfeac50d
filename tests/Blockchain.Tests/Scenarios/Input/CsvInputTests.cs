using System.Text;
using Blockchain.Client.Application;
using Blockchain.Core.Ledger;

namespace Blockchain.Tests.Scenarios.Input;

public sealed class CsvInputTests : IDisposable
{
    private static readonly string[] Memos = ["", "rent, May", "a;b", "say \"hi\"", "März 李", "Bob's #12", "=1+1"];
    private readonly InMemoryPayer _alice = new();

    public void Dispose() => _alice.Dispose();

    [Theory]
    [InlineData("thousands-comma.csv", "line 2: *more cells than headings*")]
    [InlineData("decimal-comma-last.csv", "line 2: *more cells than headings*")]
    [InlineData("comma-in-memo.csv", "line 2: *more cells than headings*")]
    [InlineData("ditto-marks.csv", "line 2: *more cells than headings*")]
    [InlineData("amount-twice.csv", "*line 1 *'amount' twice*")]
    [InlineData("keys-look-alike.csv", "line 3: *repeats that of line 2*line 5: *repeats that of line 4*")]
    [InlineData("open-quote.csv", "line 2: *quote*")]
    public async Task A_damaged_sample_is_refused_with_line_and_cause(string file, string message)
    {
        (int exit, string output) = await _alice.PayFixtureAsync(file);

        _alice.Recorded.Should().BeEmpty();
        exit.Should().Be(1);
        output.Should().Match(message);
    }

    [Theory]
    [InlineData("to,amount,key,memo\nbob,1,200.00,may-bob", "line 2: *single amount 1,200.00*")]
    [InlineData("to,amount,key,notes\nbob,1.00,a,\"\ncarol,1.00,b,\"\n", "*line 2: *runs over*")]
    [InlineData("to,amount,key,memo\nbob,1,200,may-bob\ncarol,2,may-carol", "*line 2: *single amount 1,200.*")]
    [InlineData("to,amount,key,currency\nbob,1,a,USD\nbob,1,b,JPY", "*line 1: *one currency*")]
    [InlineData("bob,1,a\nto,amount,key\ncarol,1,b", "line 1: *above the headings*")]
    [InlineData("from,to,amount,key\ncarol,bob,1,a", "line 2: 'from' is carol*")]
    [InlineData("to,amount,key\nbob,$1,a\n\nbob,€1,b", "line 4: *one currency*")]
    [InlineData("to,amount,key\nbob,1,a\nto,amount,key", "line 3: *headings are repeated*")]
    [InlineData("to,amount,key\nbob,1,#REF!", "line 2: *spreadsheet*")]
    [InlineData("to,amount,key\nbob,1,inv-a\nbob,1,inv\u2013\u0430\u200b", "line 3: *repeats*")]
    public async Task Input_that_could_be_misread_pays_nothing(string csv, string message)
    {
        (await _alice.PayAsync(csv)).Output.Should().Match(message);
        _alice.Recorded.Should().BeEmpty();
    }

    [Theory]
    [InlineData("semicolon-decimal-comma.csv", "2|2.50|s-1|rent")]
    [InlineData("empty-columns.csv", "2|0.10|e-1|rent")]
    public async Task A_sample_whose_meaning_is_certain_is_paid(string file, string transfer)
    {
        await _alice.PayFixtureAsync(file);
        _alice.Recorded.Should().Equal(transfer);
    }

    [Theory]
    [InlineData("keys-saved-again.csv", "line 2: '17' *'0017'*line 3: *2.02605E+11*spreadsheet*")]
    [InlineData("memo-changed.csv", "line 2: 0017 is already paid*only the memo differs*")]
    public async Task A_list_that_was_changed_after_it_was_paid_is_not_paid_again(string file, string message)
    {
        await _alice.PayFixtureAsync("keys-first.csv");

        (await _alice.PayFixtureAsync(file)).Output.Should().Match(message);
        _alice.Recorded.Should().Equal("2|0.10|0017|", "3|0.10|202605010001|");
    }

    [Fact]
    public async Task A_reformatted_key_is_recognized_after_another_similar_key_was_paid()
    {
        await _alice.RunAsync("t bob 1 --key 0017; t carol 2 --key 017");

        (await _alice.PayAsync("to,amount,key\nbob,1,17\n")).Output.Should().Contain("paid already as '0017'");

        _alice.Recorded.Should().HaveCount(2);
    }

    [Fact]
    public async Task A_long_key_that_a_spreadsheet_has_rounded_is_not_paid_again()
    {
        await _alice.PayAsync("to,amount,key\nbob,1,1234567890123456789");

        (await _alice.PayAsync("to,amount,key\nbob,1,1234567890123450000")).Exit.Should().Be(1);
        _alice.Recorded.Should().ContainSingle();
    }

    [Fact]
    public async Task Keys_that_are_already_in_the_ledger_keep_their_meaning()
    {
        string[] keys = ["inv-9", "inv-9\u00a0", "2.02605E+11"];
        foreach (string key in keys)
        {
            await _alice.Session.SubmitAsync(2, new Money(10), "", key);
        }

        (await _alice.PayAsync("to,amount,key" + string.Concat(keys.Select(key => $"\nbob,0.10,{key}"))))
            .Output.Should().EndWith("3 PAID_BEFORE\n");
    }

    [Theory]
    [InlineData(null, "--dry-run", 0)]
    [InlineData(null, "", 0)]
    [InlineData("", "", 0)]
    [InlineData("Y", "", 1)]
    [InlineData("n", "--yes", 1)]
    public async Task An_ambiguous_row_is_paid_only_after_a_yes(string? answer, string options, int paid)
    {
        _alice.Answer = answer;

        (await _alice.PayFixtureAsync("decimal-comma-no-memo.csv", options))
            .Output.Should().Match("*line 2: *2,50*");
        _alice.Recorded.Should().HaveCount(paid);
    }

    [Theory]
    [InlineData("1,200.00", "1200.00")]
    [InlineData("1.200,5", "1200.50")]
    [InlineData("1\u202f200,00 €", "1200.00")]
    [InlineData("CHF 1'200.05", "1200.05")]
    [InlineData("1.200.000", "1200000.00")]
    [InlineData("0,500", "0.50")]
    [InlineData("2.5000", "2.50")]
    [InlineData("1,200", null)]
    [InlineData("1.200", null)]
    [InlineData("1.200.00", null)]
    [InlineData("1,20,0", null)]
    [InlineData("1 2", null)]
    [InlineData("0.125", null)]
    [InlineData("(5.00)", null)]
    [InlineData("5.00-", null)]
    [InlineData("1.2E+03", null)]
    public void An_amount_is_read_only_if_its_meaning_is_certain(string cell, string? amount) =>
        (TransferList.Parse(Encoding.UTF8.GetBytes($"to;amount;key\nbob;{cell};k")).Rows.Single().Order?.Amount
            .ToString()).Should().Be(amount);

    [Theory]
    [InlineData("bob,1.00,\n", 50, 22, "has 50 errors")]
    [InlineData("bob,1.00,\n", 1_048_576, 1, "more than 100,000 rows")]
    [InlineData(",", 1_000_000, 1, "line 2 has an unclosed quote or is longer")]
    public async Task The_report_on_a_large_bad_file_is_short(string row, int times, int lines, string message)
    {
        (_, string output) = await _alice.PayAsync("to,amount,key\n" + string.Concat(Enumerable.Repeat(row, times)));

        output.TrimEnd().Split('\n').Should().HaveCount(lines);
        output.Should().Contain(message);
    }

    [Slow]
    [Fact]
    public async Task Random_lists_in_every_dialect_are_paid_exactly_or_if_damaged_not_at_all()
    {
        for (int seed = 0; seed < 200; seed++)
        {
            Random random = new(seed);
            using InMemoryPayer alice = new();
            string[][] transfers =
            [
                .. Enumerable.Range(0, random.Next(1, 5)).Select(i => new[]
                {
                    Pick(random, "2", "3"), new Money(random.Next(1, 250)).ToString(), $"kä-{i}", Pick(random, Memos),
                }),
            ];
            bool isDamaged = seed % 4 == 0;

            (int exit, string output) = await alice.PayAsync(Render(transfers, random, isDamaged));

            exit.Should().Be(isDamaged ? 1 : 0, "seed {0}: {1}", seed, output);
            alice.Recorded.Should().Equal(isDamaged ? [] : transfers.Select(each => string.Join('|', each)), $"{seed}");
        }
    }

    private static T Pick<T>(Random random, params T[] choices) => choices[random.Next(choices.Length)];

    private static byte[] Render(string[][] transfers, Random random, bool isDamaged)
    {
        string sep = Pick(random, ",", ";", "\t");
        int[] columns = [.. Enumerable.Range(0, random.Next(4, 7))];
        random.Shuffle(columns);
        List<string> lines =
        [
            .. Pick<string[]>(random, [], [$"sep={sep}"], ["Payroll, May; final", ""]),
            Row([Pick(random, "to", "TO"), "Amount", " key", "memo", "Cost centre", ""]),
        ];
        foreach (string[] each in transfers)
        {
            string to = Pick(random, each[0], each[0] == "2" ? "Bob" : "carol");
            string amount = Pick(random, each[1], each[1].Replace('.', ','), $"${each[1]}", $" {each[1]} ");
            lines.Add(Row([to, amount, each[2], each[3], "two\nlines", ""]));
            lines.AddRange(Pick<string[]>(random, [], [""], [sep + sep]));
        }

        if (isDamaged)
        {
            lines.Add(Pick(
                random, Row(["bob", "0.01", "x", "", "", ""]) + sep + "surplus", Row(["bob", "1,000", "x", "", "", ""]),
                Row(["bob", "0.01", "1.2E+11", "", "", ""]), Row(["bob", "0.01", "ka\u0308-0", "", "", ""]), "\"open"));
        }

        Encoding encoding = Pick(random, Encoding.UTF8, Encoding.Unicode, Encoding.BigEndianUnicode);
        string mark = encoding == Encoding.UTF8 ? Pick(random, "", "\ufeff") : "\ufeff";
        return encoding.GetBytes(mark + string.Join(Pick(random, "\n", "\r\n", "\r"), lines));

        string Row(string[] cells) => string.Join(sep, columns.Select(column => cells[column]).Select(cell =>
            cell.AsSpan().ContainsAny(sep + "\"\n") || random.Next(4) == 0
                ? $"\"{cell.Replace("\"", "\"\"")}\""
                : cell));
    }
}
