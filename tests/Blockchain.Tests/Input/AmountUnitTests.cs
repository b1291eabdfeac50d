namespace Blockchain.Tests.Input;

public sealed class AmountUnitTests : IDisposable
{
    private readonly InMemoryPayer _alice = new();

    public void Dispose() => _alice.Dispose();

    [Theory]
    [InlineData("t bob 50 cents")]
    [InlineData("pay bob 5 Cents, for gum --key k")]
    [InlineData("t bob 1.5 k")]
    [InlineData("t bob 1.50 Million")]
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
}
