using System.Text;
using Blockchain.Bookkeeping.Lists;

namespace Blockchain.Tests.Scenarios.Input;

/// <summary>Lists with extra columns, totals, wrapped memos, legacy encodings and missing ends.</summary>
public sealed class SpreadsheetListTests : IDisposable
{
    private readonly InMemoryPayer _alice = new();

    public void Dispose() => _alice.Dispose();

    [Theory]
    [InlineData("currency-code-column.csv", "*line 1: *one currency*EUR*JPY*")]
    [InlineData("direction-column.csv", "*line 1: *opposite directions*Debit*Credit*")]
    [InlineData("memo-rtl-mark.csv", "line 2: *U+200F at position 1*")]
    public async Task A_sample_is_refused_with_its_cause(string file, string message) =>
        ShouldRefuse(await _alice.PayFixtureAsync(file), message);

    [Fact]
    public async Task A_row_that_was_paid_before_still_contradicts_a_new_one()
    {
        await _alice.PayAsync("to,amount,key,x\nbob,1,old,Debit\n");

        (await _alice.PayAsync("to,amount,key,x\nbob,2,new,Credit\nbob,1,old,Debit\n")).Exit.Should().Be(1);
        _alice.Recorded.Should().Equal("2|1.00|old|");
    }

    [Theory]
    [InlineData("to,amount,key,Ccy\nbob,$1,a,EUR\n", "*line 1: *one currency*")]
    [InlineData("to,amount,key,currency\nbob,1,a,EUR\nbob,$1,b,\n", "*line 1: *one currency*")]
    [InlineData("to,amount,key,x\nbob,1,a,EUR\nbob,1,b,n/a\nbob,1,c,GBP\n", "*line 1: *one currency*")]
    [InlineData("to,amount,key,Debit,Credit\nbob,1,a,1,0.00\nbob,2,b,,2\n", "*line 1: *opposite directions*")]
    [InlineData("to,amount,key\nbob,1,a\nbob,2,b\nTotal,3.01,\n", "*line 4: *3.01*3.00*")]
    [InlineData("to,amount,key\nbob,1,a\nTotal,1,\nbob,2,b\n", "*line 4: *below the total*")]
    [InlineData("to,amount,key\nbob,1,a\nTotal,=SUM(B2),\n", "*line 3: the total is*")]
    [InlineData("to,amount,key\nbob,1,a\ncarol,1,\n", "line 3: *no key*")]
    [InlineData("to,amount,key,memo\nbob,1,a,rent\n,1,,rent for carol\n", "line 3: *no key*")]
    [InlineData("to,amount,key,memo\nbob,1,a,rent\nsuma,1,,rent\n", "line 3: *no key*")]
    [InlineData("to,amount,key,x\nbob,1,a,debit\nbob,1,b,credit\nbob,1,c,fee\nbob,1,d,fee\n", "*line 1: *opposite*")]
    [InlineData("to,amount,key,memo\nbob,5,a,\"rent\ncarol,7 euros,b,gas\"\n", "line 2: *stray quotes*")]
    [InlineData("to,amount,key,memo\nbob,1,a,\"\ncarol,1,b,\"\n", "line 2: *stray quotes*")]
    [InlineData("to,amount,key,memo\nbob,1,a,\"\ncarol,1,,\"\n", "line 2: *stray quotes*")]
    [InlineData("to,amount,key,memo\nbob,1,a,\"x\ncarol,1\"\n", "line 2: *stray quotes*")]
    [InlineData("to,memo,amount,key\nbob,\",1,\ncarol,\",1,b\n", "line 2: *stray quotes*")]
    [InlineData("to,amount,key\nbob,\u200f1.00,a\n", "line 2: <U+200F>1.00 *")]
    [InlineData("to,amount,key\nbob,1.00,😀\u202ea\n", "line 2: *U+202E at position 2*")]
    public async Task A_list_that_contradicts_itself_or_hides_rows_pays_nothing(string csv, string message) =>
        ShouldRefuse(await _alice.PayAsync(csv), message);

    [Theory]
    [InlineData("to,amount,key\nbob,1,a\ncarol,2.50,b\nTotal,3.50,\n")]
    [InlineData("to;amount;key\nbob;1;a\ncarol;2,50;b\n;;\nSumme:;3,50 €")]
    [InlineData("key,to,amount\na,bob,1\nb,carol,2.50\nGrand Total,,3.5\n")]
    [InlineData("to,amount,key\nbob,1,a\ncarol,2.50,b\n,3.50,\n")]
    [InlineData("to,amount,key\nTOTAL,3.50,\nbob,1,a\ncarol,2.50,b\n")]
    [InlineData("to,amount,key\nbob,1,a\nSubtotal,1,\ncarol,2.50,b\nSubtotal,2.50,\nTotal,3.50,\n")]
    [InlineData("to,amount,key\nbob,1,a\nbob Total,1,\ncarol,2.50,b\ncarol Total,2.50,\nGrand Total,3.50,\n")]
    [InlineData("to,amount,key,memo\nbob,1,a,\ncarol,2.50,b,\nTotal,3.50,,March payroll\n")]
    public async Task A_total_that_matches_is_not_paid(string csv)
    {
        (await _alice.PayAsync(csv)).Output.Should().Match("note: lines read as totals*");
        _alice.Recorded.Should().Equal("2|1.00|a|", "3|2.50|b|");
    }

    [Theory]
    [InlineData("totals-row.csv", "*needs 12.50*")]
    [InlineData("cut-last-row.csv", "warning: line 3: *cut off*needs 137.00*")]
    public async Task A_sample_that_exceeds_the_balance_shows_how_it_was_read(string file, string message) =>
        (await _alice.PayFixtureAsync(file)).Output.Should().Match(message);

    [Theory]
    [InlineData("memo-two-lines.csv", "", "note: line 2: *space*", "2|1.00|nl-1|eggs and milk")]
    [InlineData("windows-1252.csv", "--encoding windows-1252", "line*", "2|2.50|w-3|März")]
    public async Task A_sample_is_paid(string file, string options, string output, string transfer)
    {
        (await _alice.PayFixtureAsync(file, options)).Output.Should().Match(output);
        _alice.Recorded.Should().Equal(transfer);
    }

    [Theory]
    [InlineData("windows-1250")]
    [InlineData("iso-8859-2")]
    [InlineData("utf-16")]
    public async Task Another_encoding_is_read_only_if_it_is_named(string name)
    {
        byte[] list = ListText.FindEncoding(name)!.GetBytes("to,amount,key,memo\nbob,1,ś,składka\n");

        ShouldRefuse(await _alice.PayAsync(list), "*line ? is not UTF-8*'CSV UTF-8'*--encoding*");
        (await _alice.PayAsync(list, "--encoding klingon")).Exit.Should().Be(2);
        byte[] savedAnew = "to,amount,key,memo\nbob,1,ś,składka\n"u8.ToArray();
        ShouldRefuse(await _alice.PayAsync(savedAnew, $"--encoding {name}"), "*is UTF-8 text. Omit --encoding*");
        await _alice.PayAsync(list, $"--encoding {name}");
        (await _alice.PayAsync(savedAnew)).Exit.Should().Be(0);

        _alice.Recorded.Should().Equal("2|1.00|ś|składka");
    }

    [Theory]
    [InlineData("key,to,amount,memo\na,bob,1.25,May\nb,carol,1", true)]
    [InlineData("key,to,amount\na,bob,1.25\nb,carol,1.", true)]
    [InlineData("key,to,amount\na,bob,1.25\nb,carol,1.2", true)]
    [InlineData("to,amount,key\nbob,1,inv-15\nbob,1,inv-16\nbob,1,inv-2", true)]
    [InlineData("key,to,amount,memo\na,bob,1.25,May\nb,carol,1\n", false)]
    [InlineData("key,to,amount,memo\na,bob,1.25\nb,carol,1.50", false)]
    [InlineData("key,to,amount\na,bob,1.25\nb,carol,1.50", false)]
    [InlineData("key,to,amount\na,bob,2\nb,carol,1", false)]
    public async Task A_list_is_refused_if_its_last_row_alone_looks_cut_off(string csv, bool isCut)
    {
        (int Exit, string Output) result = await _alice.PayAsync(csv);

        (result.Exit, result.Output.Contains("cut off")).Should().Be((isCut ? 1 : 0, isCut));
    }

    [Theory]
    [InlineData("bob,1,M\u00e4rz,x\n", "*line 2 is not UTF-8*")]
    [InlineData("bob,1,a,M\u00c3\u00a4rz\nbob,1,b,M\u00e4rz\n", "*line 3 is not UTF-8*")]
    [InlineData("bob,1,a,\u00cf\u00f0\u00e8\u00e2\u00e5\u00f2\n", "*not UTF-8*")]
    [InlineData("bob,1,a,M\u0081ller\n", "*not UTF-8*")]
    public async Task Bytes_that_are_not_UTF_8_are_refused(string rows, string message) =>
        ShouldRefuse(await _alice.PayAsync(Encoding.Latin1.GetBytes($"to,amount,key,memo\n{rows}")), message);

    [Theory]
    [InlineData("memo-two-lines.csv", 0)]
    [InlineData("windows-1252.csv", 1)]
    [InlineData("decimal-comma-no-memo.csv", 1)]
    [InlineData("empty-columns.csv", 0)]
    public async Task Strict_never_asks_and_a_dry_run_predicts_its_exit_code(string file, int exit)
    {
        _alice.Answer = "y";

        (await _alice.PayFixtureAsync(file, "--strict --dry-run")).Exit.Should().Be(exit);
        (await _alice.PayFixtureAsync(file, "--strict")).Exit.Should().Be(exit);
        _alice.Recorded.Should().HaveCount(1 - exit);
    }

    [Theory]
    [InlineData("key,to,amount,memo\na,bob,1.25,May\nb,carol,1", "*line 3: *cut off*")]
    [InlineData("key,to,amount\na,bob,1.25\n,,1.25\nb,carol,1\n,,1\n", "*line 3: *only an amount*")]
    public async Task An_incomplete_list_is_refused_even_when_its_last_row_is_paid(string csv, string warning)
    {
        await _alice.RunAsync("t carol 1 --key b");

        (int exit, string output) = await _alice.PayAsync(csv, "--strict");

        output.Should().Match(warning).And.Contain("nothing new was paid");
        exit.Should().Be(1);
        _alice.Recorded.Should().Equal("3|1.00|b|");
    }

    private void ShouldRefuse((int Exit, string Output) result, string message)
    {
        _alice.Recorded.Should().BeEmpty();
        result.Exit.Should().Be(1);
        result.Output.Should().Match(message);
    }
}
