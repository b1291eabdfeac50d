using System.Text;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Tests.Scenarios.Input;

public sealed class BankDownloadTests
{
    [Theory]
    [InlineData("OFX", "OFXHEADER:100\nDATA:OFXSGML\n")]
    [InlineData("OFX", "<?xml version=\"1.0\"?>\n<?OFX OFXHEADER=\"200\"?>\n")]
    [InlineData("PDF", "%PDF-1.7\n")]
    [InlineData("QIF", "\ufeff!Type:Bank\r\nT30.00\r\n")]
    [InlineData("MT940", "{1:F01BANK}{4:\r\n:20:MAY\r\n:25:1234567\r\n")]
    [InlineData("CAMT", "<?xml version=\"1.0\"?><Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:camt.053.001.02\">")]
    public void Another_format_is_named(string format, string text) => FluentActions.Invoking(() => Parse(text, new()))
        .Should().Throw<InvalidDataException>().WithMessage($"it is in the {format} format. *as CSV.");

    [Theory]
    [InlineData("", "1 row")]
    [InlineData("0.00", "1 row")]
    [InlineData("-400.00", "1 row  -400.00")]
    public void Rows_that_are_left_out_have_their_true_sum_or_none(string credit, string expected) =>
        Parse($"to,key,Debit,amount\nann,a,,30\n,b,400.00,{credit}\n", new() { Sign = "positive" })
            .LeftOut.Should().Equal($"left out by --sign:  {expected}");

    [Theory]
    [InlineData("Ödendi", "ÖDENDİ", true)]
    [InlineData("Alındı", "ALINDI", true)]
    [InlineData("Groß", "GROSS", true)]
    [InlineData("Ödendi", "İptal", false)]
    public void A_value_that_may_differ_only_in_case_is_a_question(string chosen, string other, bool asks) =>
        Parse($"to,key,amount,x\nann,a,1,{chosen}\nbob,b,2,{other}\n", new(Where: [$"x={chosen}"]))
            .Questions.Select(question => question.Line).Should().Equal(asks ? [3] : []);

    [Fact]
    public void Right_to_left_text_is_isolated_from_the_cells_after_it()
    {
        TextTable table = new("name", ">sum", "memo");

        table.Add("דנה", "-5.50", "שלום");

        table.Lines().Should().Equal("name    sum  memo", "\u2068דנה\u2069   -5.50  שלום");
    }

    private static AmountList Parse(string csv, ListOptions options) =>
        AmountList.Parse(Encoding.UTF8.GetBytes(csv), ListLayout.Deposits, options, ListLedger.Empty);
}
