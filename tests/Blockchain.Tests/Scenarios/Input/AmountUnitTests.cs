namespace Blockchain.Tests.Scenarios.Input;

public sealed class AmountUnitTests : IDisposable
{
    private readonly InMemoryPayer _alice = new();

    public void Dispose() => _alice.Dispose();

    [Theory]
    [InlineData("t bob 50 cents")]
    [InlineData("pay bob 5 cents, for gum --key k")]
    [InlineData("t bob 5 Cents")]
    [InlineData("t bob 5 CENTS FOR GUM")]
    [InlineData("t bob 5 Cent für Kaugummi")]
    [InlineData("t bob 5 Pence --key k")]
    [InlineData("t bob 5 PENCE FOR GUM")]
    [InlineData("t bob 2 Grand")]
    [InlineData("t bob 2 Thousand euros")]
    [InlineData("t bob 2 Lakh rupees, for Ann")]
    [InlineData("withdraw 2 THOUSAND EUR")]
    [InlineData("t bob 2 Hundred US dollars")]
    [InlineData("t bob 2 Thousand Francs for rent")]
    [InlineData("t bob 2 Hundred\u00a0€")]
    [InlineData("refund 7 10 Percent")]
    [InlineData("t bob 2 k")]
    [InlineData("t bob 2 K for rent")]
    [InlineData("t bob $2 million")]
    [InlineData("t bob 5 ¢")]
    [InlineData("t bob 5 per cent of the rent")]
    [InlineData("withdraw 2 thousand")]
    [InlineData("refund 7 10 %")]
    [InlineData("refund 7 10 percent")]
    public async Task A_word_that_changes_the_scale_of_an_amount_is_ambiguous(string line)
    {
        (int exit, string output) = await _alice.RunAsync(line);

        (exit, output.Contains("is ambiguous")).Should().Be((2, true), output);
        _alice.Recorded.Should().BeEmpty();
    }

    [Theory]
    [InlineData("t bob 5 'cents'", "cents")]
    [InlineData("t bob 5.00 Grand Hotel", "Grand Hotel")]
    [InlineData("t bob 5.00 M. Smith", "M. Smith")]
    [InlineData("t bob 5 Grand Hotel", "Grand Hotel")]
    [InlineData("t bob 5 M. Smith", "M. Smith")]
    [InlineData("t bob 5 K. Smith", "K. Smith")]
    [InlineData("t bob 5 K Street parking", "K Street parking")]
    [InlineData("t bob 5 Penny", "Penny")]
    [InlineData("t bob 5.00 Pence family", "Pence family")]
    [InlineData("t bob 5 Million Mile Run", "Million Mile Run")]
    [InlineData("t bob 5 Million Dollar Baby", "Million Dollar Baby")]
    [InlineData("t bob 5 Million Dollar raffle", "Million Dollar raffle")]
    [InlineData("t bob 5 Hundred cup final", "Hundred cup final")]
    [InlineData("t bob 5 Grand opening", "Grand opening")]
    [InlineData("t bob 5.00 dozen eggs", "dozen eggs")]
    [InlineData("t bob 5 --memo cents", "cents")]
    [InlineData("pay bob 5 --memo=000", "000")]
    [InlineData("t 5 to bob --memo #rent", "#rent")]
    [InlineData("t bob 5 --memo '--dry-run'", "--dry-run")]
    [InlineData("t bob 5 --memo ''", "")]
    [InlineData("t bob 5 'see --memo x'", "see --memo x")]
    [InlineData("t bob 5 a--memo x", "a--memo x")]
    [InlineData("t bob 5 dollars", "dollars")]
    [InlineData("t bob 5 central heating", "central heating")]
    [InlineData("t bob 5 per person", "per person")]
    [InlineData("t bob 5 k-mart", "k-mart")]
    [InlineData("t bob 5 tip 10 %", "tip 10 %")]
    public async Task Any_other_word_is_a_memo(string line, string memo)
    {
        await _alice.RunAsync(line);
        _alice.Recorded.Should().Equal($"2|5.00||{memo}");
    }

    [Theory]
    [InlineData("t bob 5 rent --memo May", "whole memo once")]
    [InlineData("withdraw 5 --memo 'rent' May", "whole memo once")]
    [InlineData("refund 7 --memo order 12", "whole memo once")]
    [InlineData("t bob 5 --memo a --memo b", "given twice")]
    [InlineData("t bob 5 --memo --dry-run", "needs a value")]
    [InlineData("t bob 5 --memo", "needs a value")]
    [InlineData("pay list.csv --memo x", "no option --memo")]
    [InlineData("allow bob 5 --memo x", "no option --memo")]
    public async Task A_memo_that_is_split_or_missing_pays_nothing(string line, string error)
    {
        (int exit, string output) = await _alice.RunAsync(line);

        (exit, output.Contains(error)).Should().Be((2, true), output);
        _alice.Recorded.Should().BeEmpty();
    }
}
