using Blockchain.Bookkeeping.Lists;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Tests.Scenarios.Input;

/// <summary>Choosing columns by position, and rows by value or sign.</summary>
public sealed class RowChoiceTests : IDisposable
{
    private const string ByPosition = "--column to=#1 --column amount=#2";
    private const string Statement = "to,Type,amount\nbob,Transfer,1.00\n,Fee,-0.40\ncarol,Card,-2.00\n";
    private readonly InMemoryPayer _alice = new();

    public void Dispose() => _alice.Dispose();

    [Theory]
    [InlineData("bob,1.50\ncarol,2", ByPosition)]
    [InlineData("bob;1,50\ncarol;2,00", ByPosition)]
    [InlineData("\ufeffsep=;\r\nbob;1,50\r\ncarol;2", ByPosition)]
    [InlineData("bob\t1,50\ta,b\n\ncarol\t2\tc,d", ByPosition)]
    [InlineData("bob,1.50,\"a;b\"\ncarol,2,\"c;d\"", ByPosition)]
    [InlineData("Who,Fee 2026\nbob,1.50\ncarol,2", ByPosition)]
    [InlineData("May\nWho;How much\nbob;1,50\ncarol;2\nTotal;3,50", ByPosition)]
    [InlineData("to,Sum,Sum\nbob,9,1.50\ncarol,9,2", "--column amount=#3")]
    [InlineData("to,amount,amount\nbob,9,1.50\ncarol,9,2", "--column amount=#3")]
    [InlineData("to,amount,amount\nbob,9,1.50\ncarol,9,2", "--ignore '#2'")]
    [InlineData("to,amount,x,x\nbob,1.50,a,b\ncarol,2,a,b", "")]
    [InlineData(",amount\nbob,1.50\ncarol,2", "--column to=#1")]
    [InlineData("to,amount\nbob,1.50,a\ncarol,2,a\nbob,7,b", "--where '#3=a'")]
    [InlineData("#2,#1\nbob,1.50\ncarol,2", "--column to=#2 --column amount=#1")]
    [InlineData("bob,-1.50\nbob,3\ncarol,(2.00)", $"{ByPosition} --sign negative")]
    [InlineData("to,amount\nbob,+1.50\nbob,-3\nbob,\ncarol,2", "--sign=POSITIVE")]
    [InlineData("to,amount\nbob,-1.50\ncarol,-2.00\nTotal,-3.50", "--sign negative")]
    public async Task Each_form_of_a_list_pays_the_same_once(string csv, string options)
    {
        (int exit, string output) = await _alice.PayAsync($"{csv}\n", $"{options} --key k --strict");
        await _alice.PayAsync($"{csv}\n", $"{options} --key k");

        exit.Should().Be(0, output);
        _alice.Recorded.Select(row => row.Replace(":-", ":")).Should().Equal("2|1.50|k:bob:1|", "3|2.00|k:carol:1|");
    }

    [Theory]
    [InlineData("bob,1.5x\ncarol,2", ByPosition, "*line 1 names an account, but '1.5x' is not an amount*")]
    [InlineData("bob,1,50\ncarol,2\nbob,3", ByPosition, "*line 1*more cells*")]
    [InlineData("Balance,9.00\nWho,Sum\nbob,1", ByPosition, "*line 2 has no amount. If it holds the headings*")]
    [InlineData("to,amount\nbob,1,50", "--ignore '#3'", "*single amount 1,50*")]
    [InlineData("bob,1", $"{ByPosition} --column memo=#3", "*no column '#3'*")]
    [InlineData("bob,1", "--column to=#0 --column amount=#2", "*no column '#0'*")]
    [InlineData("to,amount,amount\nbob,1,2", "", "*'amount' twice*'#2' or '#3'*")]
    [InlineData("to,amount,x,x\nbob,1,a,b", "--where x=a", "*'x' twice*'#3' or '#4'*")]
    [InlineData("to,amount,x,x\nbob,1,Debit,b\nbob,2,Credit,b", "", "*'x' (#3)*--where '#3=Debit'*")]
    [InlineData("to,amount\nbob,1\ncarol,two", "--sign positive", "*line 3*")]
    [InlineData("to,amount\nbob,\"-1,200\"", "--sign negative", "*ambiguous*")]
    [InlineData("to,amount\nbob,-1\nTotal,-2", "--sign negative", "*total is -2*")]
    [InlineData("to,amount\nbob,1", "--sign negative", "*no row has*Not negative:  1 row  1.00*")]
    [InlineData("to,amount\nbob,1", "--sign in", "*--sign takes positive or negative*")]
    [InlineData("to,Type,amount\nbob,Transfer,1\nTotal,,2", "--where Type=Transfer", "*total is 2*")]
    [InlineData(Statement, "--where Type=Transfer --where Type=Crad --strict", "*no row has the value 'crad'*")]
    public async Task A_list_that_may_be_misread_pays_nothing(string csv, string options, string message)
    {
        (await _alice.PayAsync($"{csv}\n", $"{options} --key k")).Output.Should().Match(message);
        _alice.Recorded.Should().BeEmpty();
    }

    [Theory]
    [InlineData(Statement, "--where Type=Transfer")]
    [InlineData(Statement, "--sign positive")]
    [InlineData("to,Type,amount\nbob,Transfer,1.00\n,Fee,-0.40\n", "--where Type=Transfer")]
    [InlineData("to,Type,amount\nbob,Transfer,1.00\nTotal Energies,Card,9\n", "--where Type=Transfer")]
    [InlineData("to,Type,amount\nbob,Transfer,1.00\n", "--where Type=Transfer --where Type=Cash")]
    public async Task A_row_that_the_filter_excludes_is_not_a_total(string csv, string options)
    {
        (int exit, string output) = await _alice.PayAsync(csv, $"{options} --key k --strict");

        exit.Should().Be(0, output);
        _alice.Recorded.Should().Equal("2|1.00|k:bob:1|");
    }

    [Fact]
    public async Task The_two_signs_of_one_file_do_not_share_keys()
    {
        _alice.Answer = "y";

        await _alice.PayAsync("to,amount\nbob,1\nbob,-1\n", "--key k --sign positive");
        await _alice.PayAsync("to,amount\nbob,1\nbob,-1\n", "--key k --sign negative");

        _alice.Recorded.Should().Equal("2|1.00|k:bob:1|", "2|1.00|k:-bob:1|");
    }

    [Theory]
    [InlineData("ann,5\nbo,-2\n", "name=#1 balance=#2", null, "ann 5.00, bo -2.00", true)]
    [InlineData("ann,5\nbo,-2\n", "name=#1 balance=#2", "negative", "bo -2.00", true)]
    [InlineData("name,Saldo\nann,5\n", "balance=#2", null, "ann 5.00", false)]
    [InlineData(",balance\nann,5\n", "name=#1", null, "ann 5.00", false)]
    [InlineData("ann,five\nbo,-2\n", "name=#1 balance=#2", null, "bo -2.00", true)]
    [InlineData("Who\nann\n", "name=#1", null, "Who 0.00, ann 0.00", true)]
    public void An_import_by_position_warns_unless_a_heading_shows_where_the_rows_begin(
        string csv, string columns, string? sign, string members, bool warns)
    {
        ListOptions options = new(columns.Split(' ')) { Sign = sign };

        MemberList list = MemberList.Parse(System.Text.Encoding.UTF8.GetBytes(csv), options);

        string.Join(", ", list.Rows.Select(row => $"{row.Name} {row.Balance}")).Should().Be(members);
        list.Questions.Any().Should().Be(warns);
    }
}
