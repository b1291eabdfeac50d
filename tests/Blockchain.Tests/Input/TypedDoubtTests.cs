using Blockchain.Commands;

namespace Blockchain.Tests.Input;

public sealed class TypedDoubtTests : IDisposable
{
    private readonly InMemoryPayer _alice = new();

    public static TheoryData<string> DoubtfulMemos =>
    [
        "Hundred club", "Million mile run", "Thousands of thanks", "Cent Pfand", "/ 3 pizza", "/3", "+ 6", "x 4.50",
        "- 5", "× 2", "+ $1", "rent \\", "rent\\", "Hundred\u00a0club",
    ];

    public void Dispose() => _alice.Dispose();

    [Theory]
    [MemberData(nameof(DoubtfulMemos))]
    public async Task A_script_gets_a_warning_and_pays(string memo)
    {
        (int exit, string output) = await _alice.RunAsync($"t bob 3 {memo}");

        (exit, output.Split("warning: ").Length - 1).Should().Be((0, 1), output);
        _alice.Recorded.Should().Equal($"2|3.00||{memo}");
    }

    [Theory]
    [MemberData(nameof(DoubtfulMemos))]
    public async Task Strict_pays_nothing(string memo)
    {
        _alice.Answer = "y";

        (int exit, string output) = await _alice.RunAsync($"t bob --strict 3 {memo}");

        (exit, output.Contains("--strict is set"), output.Contains("[y/N]")).Should().Be((1, true, false));
        _alice.Recorded.Should().BeEmpty();
    }

    [Theory]
    [InlineData("t bob 3.50 + 6", "y", "2|3.50||+ 6")]
    [InlineData("t bob 3.50 + 6", "", null)]
    [InlineData("withdraw 3.50 + 6", "n", null)]
    public async Task A_terminal_shows_the_booking_and_asks(string line, string answer, string? recorded)
    {
        _alice.Answer = answer;

        (int exit, string output) = await _alice.RunAsync(line);

        output.Should().Match("warning: the amount is 3.50*3.50*memo*+ 6*anyway? [y/N]*");
        output.Split("warning: ").Should().HaveCount(2);
        (exit, _alice.Recorded.SingleOrDefault()).Should().Be((recorded is null ? 1 : 0, recorded));
    }

    [Theory]
    [InlineData("t bob 5 lunch")]
    [InlineData("t bob 5 Grand Hotel --strict")]
    [InlineData("t bob 5 - lunch")]
    [InlineData("t bob 5 x-ray 2")]
    [InlineData("t bob 5 2 x 3 boards")]
    [InlineData("t bob 5 '/ 3 pizza' --strict")]
    [InlineData("t bob 5 --memo 'Hundred club' --strict")]
    [InlineData("t bob 5.00 Hundred club --strict")]
    [InlineData("t bob 5 'C:\\' --strict")]
    public async Task A_clear_command_never_asks(string line)
    {
        _alice.Answer = "n";

        (int exit, string output) = await _alice.RunAsync(line);

        (exit, output.Contains("warning")).Should().Be((0, false), output);
        _alice.Recorded.Should().ContainSingle();
    }

    [Fact]
    public async Task A_script_at_a_terminal_is_warned_of_doubts_but_still_asked_about_warnings()
    {
        const string Returned = "to,amount,x\nbob,2,a\nbob,-2,a\n";
        (_alice.Answer, _alice.IsScripted) = ("n", true);

        (await _alice.RunAsync("t bob 1.00 - 2026 dues")).Output.Should().Match("warning: *SUCCESS*");
        (await _alice.PayAsync(Returned, "--sign + --key a")).Output.Should().Match("*a reversal*SUCCESS*");
        (await _alice.PayAsync(Returned, "--sign + --key b --strict")).Exit.Should().Be(1);
        (await _alice.PayAsync($"{Returned}carol,1,b\n", "--sign + --key c --where x=a --where x=other"))
            .Output.Should().Contain("pay anyway?");
        (await _alice.PayAsync("to,amount\nbob,2\ncarol,\n", "--key d")).Output.Should().Contain("pay anyway?");
        _alice.Recorded.Should().HaveCount(2);
    }

    [Fact]
    public async Task A_dry_run_and_a_repeat_do_not_ask()
    {
        await _alice.RunAsync("t bob 3 / 3 --key k");
        _alice.Answer = "n";

        (int exit, string output) =
            await _alice.RunAsync("t bob 3 / 3 --dry-run; t bob 3 / 3 --key k; t bob 3 / 3 --key k --strict");

        (exit, output.Contains("[y/N]")).Should().Be((0, false), output);
        _alice.Recorded.Should().ContainSingle();
    }

    [Fact]
    public async Task A_list_whose_command_ends_in_a_backslash_is_in_doubt()
    {
        (await _alice.PayAsync("to,amount\nbob,1\n", "--strict --key may\\")).Output
            .Should().Match("*backslash*strict*");
        _alice.Recorded.Should().BeEmpty();
    }

    [Theory]
    [InlineData("t bob 5 rent \\\n  --key k\nb", "t bob 5 rent    --key k|b")]
    [InlineData("t bob 5\\ \r\n--key k \\\r\n\t--dry-run", "t bob 5 --key k  \t--dry-run")]
    [InlineData("t bob 5 \\\n–key k", "t bob 5  –key k")]
    [InlineData("t bob 5 a\\\nt bob 6 \\\n--key k", "t bob 5 a\\|t bob 6  --key k")]
    [InlineData("t bob 5 \\\n\n--key k\nt bob 6 \\", "t bob 5 \\||--key k|t bob 6 \\")]
    [InlineData("t bob 5 \\\n # --key k \\\n# why\n--dry-run\nb", "t bob 5  --dry-run|b")]
    [InlineData("# t bob 5 \\\n--key k\n# C:\\\nb", "# t bob 5  --key k|# C:\\|b")]
    public void Lines_are_joined_only_before_an_option(string text, string expected)
    {
        using ContinuedLines lines = new(new StringReader(text));

        string.Join('|', Enumerable.Range(0, 9).Select(_ => lines.ReadLine()).OfType<string>()).Should().Be(expected);
    }
}
