namespace Blockchain.Tests.Input;

/// <summary>Lines that 0.3.1 read differently.</summary>
public sealed class OlderScriptTests : IDisposable
{
    private readonly InMemoryPayer _alice = new();

    public void Dispose() => _alice.Dispose();

    [Theory]
    [InlineData("t bob 1 #1st try; t bob 2", true)]
    [InlineData("b; t bob 1 --key k #2; b; t bob 2", true)]
    [InlineData("t bob 1 Ann's; t bob 2 Joe's", true)]
    [InlineData("t bob 1 '#1st try'; t bob 2", false)]
    [InlineData("t bob 1; t bob 2 #1st try", false)]
    [InlineData("t bob 1 Ann's; t bob 2", false)]
    [InlineData("t bob 1 --key #a; t bob 2", true)]
    public async Task A_command_that_used_to_be_text_runs_with_one_warning(string line, bool warns)
    {
        (int exit, string output) = await _alice.RunAsync(line);

        (exit, _alice.Recorded.Length).Should().Be((0, 2));
        output.Split('\n').Count(each => each.StartsWith("warning: ")).Should().Be(warns ? 1 : 0, output);
    }

    [Theory]
    [InlineData("--key k", "--key k #1st try")]
    [InlineData("rent --key k", "--KEY k --wait rent #12")]
    [InlineData("'ab cd' --key k", "a'b c'd --key k")]
    [InlineData("'rent5' --key k", "rent'5' --key k")]
    [InlineData("--key inv7", "--key inv'7'")]
    [InlineData("--key 17a2", "--key 17\"a2\"")]
    public async Task A_keyed_retry_replays_the_transfer_that_the_older_reading_recorded(string recorded, string rest)
    {
        await _alice.RunAsync($"t bob 1 {recorded}");

        (int exit, string output) = await _alice.RunAsync($"t bob 1 {rest}");

        exit.Should().Be(0, output);
        output.Should().Match("warning: *0.3.1*paid before*");
        _alice.Recorded.Should().ContainSingle();
    }

    [Fact]
    public async Task The_older_reading_never_changes_a_new_transfer_or_hides_a_conflict()
    {
        await _alice.RunAsync("t bob 1 --key k #1st try; t bob 1 --key j; t bob 1 --key a7");

        (await _alice.RunAsync("t bob 1 --key k #1st try")).Output.Should().NotContain("warning");
        (await _alice.RunAsync("t bob 1 --key k #2nd try")).Exit.Should().Be(1);
        (await _alice.RunAsync("t bob 2 --key j #1")).Exit.Should().Be(1);
        (await _alice.RunAsync("t bob 1 --key j two words #1")).Exit.Should().Be(1);
        (await _alice.RunAsync("t bob 2 --key a'7'")).Exit.Should().Be(0);
        _alice.Recorded.Should().Equal("2|1.00|k|#1st try", "2|1.00|j|", "2|1.00|a7|", "2|2.00|a'7'|");
    }
}
