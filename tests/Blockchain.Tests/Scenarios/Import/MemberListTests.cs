using System.Text;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Core;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Tests.Scenarios.Import;

public sealed class MemberListTests
{
    [Theory]
    [InlineData("", "0.00")]
    [InlineData("$ -", "0.00")]
    [InlineData("-0.00", "0.00")]
    [InlineData("+12.5", "12.50")]
    [InlineData("1.200,50 €", "1200.50")]
    [InlineData("-12,50", "-12.50")]
    [InlineData("\u221212.50", "-12.50")]
    [InlineData("12.50-", "-12.50")]
    [InlineData("12,50- EUR", "-12.50")]
    [InlineData("(1,200.00)", "-1200.00")]
    [InlineData("($12.50)", "-12.50")]
    [InlineData("$ (12.50)", "-12.50")]
    [InlineData("-$12.50", "-12.50")]
    [InlineData("$-12.50", "-12.50")]
    [InlineData("-1\u00a0200,00 €", "-1200.00")]
    public void A_balance_is_read_as_spreadsheets_write_it(string cell, string expected) =>
        Read($"name;balance\nann;{cell}\n").Rows.Single().Balance.ToString().Should().Be(expected);

    [Theory]
    [InlineData("name\nMaría García\n", 2, "*account maria-garcia, add --column *full name=name*")]
    [InlineData("name\nŁukasz Weiß - Møller\n", 2, "*account lukasz-weiss-moller,*")]
    [InlineData("name\nВера Тарас\n", 2, "*'display name'*")]
    [InlineData("name\nann\nANN\n", 3, "*repeats that of line 2*")]
    [InlineData("name\n17\n", 2, "*cannot be an account name*")]
    [InlineData("name,display name\n,Ann\n", 2, "the row has no name.")]
    [InlineData("name,display name\nann,A\u202eB\n", 2, "*display name*directional*")]
    [InlineData("name;balance\nann;-1.200\n", 2, "*ambiguous*")]
    [InlineData("name;balance\nann;--5\n", 2, "*not an amount*")]
    [InlineData("name;balance\nann;(-5)\n", 2, "*not an amount*")]
    [InlineData("name;balance\nann;12-50\n", 2, "*not an amount*")]
    [InlineData("name;balance\nann;12.50 DR\n", 2, "*not an amount*")]
    [InlineData("name;balance\nann;0.125\n", 2, "the balance 0.125 is refused*")]
    [InlineData("name;balance\nann;$5\nbob;-€5\n", 3, "*one currency*")]
    [InlineData("name;balance;side\nann;5;credit\nbob;5;debit\n", 1, "*negative balances*")]
    [InlineData("name;limit\nann;-50\n", 2, "*limit -50 is negative*")]
    [InlineData("name,balance,limit\nann,-12,50,\n", 2, "*single amount -12,50*")]
    [InlineData("name,balance,limit\nann,1,000\n", 2, "*single amount 1,000*")]
    [InlineData("name,balance\nann,5,x\n", 2, "*more cells than headings*")]
    [InlineData("name,note\nann,\"\nbob,\"\n", 2, "*runs over the members*")]
    [InlineData("ann,5\nname,balance\nbob,5\n", 1, "*above the headings*")]
    [InlineData("name,balance\nann,5\nname,balance\n", 3, "*headings are repeated*")]
    [InlineData("name,balance\nann,5\nbob,-7\nTotal,12\n", 4, "*add up to -2.00*")]
    [InlineData("name,balance\nann,5\nbob,7\nSumme,12\n", 4, "*sum of the rows above*")]
    [InlineData("name,guardians\nann,bob carl\n", 2, "*how many*")]
    [InlineData("name,guardians\nann,3 bob carl\n", 2, "*from 1 to 2*")]
    [InlineData("name,guardians\nann,2 bob BOB\n", 2, "*named twice*")]
    [InlineData("name,guardians\nann,2\n", 2, "*not account names*")]
    [InlineData("name,allowance\nann,300\n", 2, "*who may collect*")]
    [InlineData("name,allowance\nann,1 200\n", 2, "*who may collect*")]
    [InlineData("name,allowance\nann,club -5\n", 2, "*not an amount*")]
    public void A_bad_row_is_named_with_its_cause(string csv, int line, string cause)
    {
        (int Line, string Text) error = Read(csv).Errors.Should().ContainSingle().Subject;

        error.Line.Should().Be(line);
        error.Text.Should().Match(cause);
    }

    [Theory]
    [InlineData("name,balence\nann,5\n", "*'balence' is ignored*--column balance=balence*")]
    [InlineData("name,Saldo\nann,-5\n", "*'Saldo' is ignored*--column balance=Saldo*--column debt=Saldo*")]
    [InlineData("name,balance,Limit (EUR)\nann,5,7\n", "*--column 'limit=Limit (EUR)'*")]
    [InlineData("name,balance\nann,5\nSumme,5\n", "Summe becomes an account*")]
    [InlineData("name,balance\nann,5\n,5\n", "*may be a total*")]
    [InlineData("name,balance\nann,5.00\nbob,12", "*cut off*")]
    public void A_doubtful_list_has_a_warning(string csv, string warning) =>
        Read(csv).Questions.Should().ContainSingle().Which.Text.Should().Match(warning);

    [Fact]
    public void Titles_totals_other_columns_and_other_spellings_change_nothing()
    {
        MemberList list = Read(
            "Members 2026\r\n\r\nE-mail;Opening Balance;NAME;Display_Name;Credit limit;Guardians;Allowance\r\n"
                + "a@b;-12,50; maria ;María García;100;\"2 of club, bob\";club: 300,00\r\n;20;bob;;;none;0\r\n"
                + ";7,50;Total;;;;\r\n");

        list.Rows.Should().BeEquivalentTo(
            Read(Club.Members.Replace("20,,club", "20,,")).Rows.Skip(1), options => options.Excluding(row => row.Line));
        list.Errors.Concat(list.Questions).Should().BeEmpty();
        list.Notes.Should().HaveCount(3);
    }

    [Fact]
    public void Account_names_are_made_from_full_names()
    {
        const string Csv = "Who,balance,guardians\nMaría García,5,sean-oneil\nSeán O'Neil,7,\nSuma Patel,1,\n"
            + "Maria Garcia,0,\n李明,0,\n";
        MemberList list = Parse(Csv), summed = Parse("Who,balance\nAnn Lee,5\nTotal,5\n");

        list.Rows.Select(row => $"{row.Name} {row.DisplayName}")
            .Should().Equal("maria-garcia María García", "sean-oneil Seán O'Neil", "suma-patel Suma Patel");
        list.Errors.Select(error => error.Line).Should().Equal(5, 6);
        list.Questions.Should().ContainSingle().Which.Text.Should().StartWith("suma-patel becomes an account");
        summed.Rows.Should().ContainSingle();

        static MemberList Parse(string csv) =>
            MemberList.Parse(Encoding.UTF8.GetBytes(csv), new ListOptions(["full name=Who"], [], []));
    }

    [Fact]
    public void A_list_in_another_encoding_is_refused_with_its_line() =>
        Assert.Throws<InvalidDataException>(() => MemberList.Parse(Encoding.Latin1.GetBytes(Club.Members)))
            .Message.Should().Be("line 3 is not UTF-8 text. Save it as 'CSV UTF-8'.");

    [Fact]
    public void Members_guardians_and_display_names_are_limited()
    {
        Read($"name\n{Names(Limits.ImportedAccounts, '\n')}\n").Rows.Should().HaveCount(Limits.ImportedAccounts);
        FluentActions.Invoking(() => Read($"name\n{Names(Limits.ImportedAccounts + 1, '\n')}"))
            .Should().Throw<InvalidDataException>().WithMessage("*Split it*");
        Read($"name,guardians\nann,1 {Names(Limits.Guardians, ' ')}\n").Errors.Should().BeEmpty();
        Read($"name,guardians\nann,1 {Names(Limits.Guardians + 1, ' ')}\n").Errors.Should().ContainSingle();

        Read($"name,display name\nann,{new string('é', Limits.DisplayNameCharacters + 1)}\n").Errors
            .Should().ContainSingle();

        static string Names(int count, char gap) => string.Join(gap, Enumerable.Range(1, count).Select(i => $"m{i}"));
    }

    private static MemberList Read(string csv) => MemberList.Parse(Encoding.UTF8.GetBytes(csv));
}
