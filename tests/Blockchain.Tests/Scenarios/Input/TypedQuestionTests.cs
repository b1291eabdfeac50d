using Blockchain.Hosting.Commands;

namespace Blockchain.Tests.Scenarios.Input;

public sealed class TypedQuestionTests : IDisposable
{
    private readonly InMemoryPayer _alice = new();

    public static TheoryData<string> AmbiguousMemos =>
    [
        "Cent Pfand", "Pence family", "HUNDRED RENT", "Hundred Thousand", "/ 3 pizza", "/3", "+ 6", "x 4.50", "- 5",
        "× 2", "+ $1", "rent \\", "rent\\", "Cent\u00a0Pfand",
    ];

    public void Dispose() => _alice.Dispose();

    [Theory]
    [MemberData(nameof(AmbiguousMemos))]
    public async Task A_script_is_refused_until_it_says_yes(string memo)
    {
        foreach (string option in (string[])["", "--dry-run", "--allow-similar"])
        {
            (int exit, string output) = await _alice.RunAsync($"t bob {option} 3 {memo}");
            (exit, output.Contains("add --yes.")).Should().Be((1, true), output);
        }

        (await _alice.RunAsync($"t bob --yes --dry-run 3 {memo}")).Exit.Should().Be(0);
        _alice.Recorded.Should().BeEmpty();
        (await _alice.RunAsync($"t bob --yes 3 {memo}")).Exit.Should().Be(0);
        _alice.Recorded.Should().Equal($"2|3.00||{memo}");
    }

    [Theory]
    [InlineData("t 2 3 5", 1, "reads as 3.00 for account 2")]
    [InlineData("t 2 200 to carol", 2, "write: t carol AMOUNT")]
    [InlineData("t 2 200 to carol --yes", 2, "write: t carol AMOUNT")]
    [InlineData("t bob 5 rent \\\n  --dry-run", 1, "backslash")]
    [InlineData("withdraw 3 + 6", 1, "add --yes")]
    [InlineData("collect bob 3 + 6", 1, "add --yes")]
    public async Task A_script_books_no_line_that_can_be_read_in_two_ways(string line, int exit, string cause)
    {
        (int Exit, string Output) result = await _alice.RunAsync(line);

        (result.Exit, result.Output.Contains(cause)).Should().Be((exit, true), result.Output);
        _alice.Recorded.Should().BeEmpty();
    }

    [Theory]
    [InlineData("--strict", false)]
    [InlineData("--dry-run", false)]
    [InlineData("", true)]
    public async Task A_terminal_is_not_asked_by_a_strict_command_a_dry_run_or_a_script(string option, bool isScripted)
    {
        (_alice.Answer, _alice.IsScripted) = ("y", isScripted);

        (int exit, string output) = await _alice.RunAsync($"t bob 3 / 3 {option}");

        (exit, output.Contains("add --yes"), output.Contains("[y/N]")).Should().Be((1, true, false));
        _alice.Recorded.Should().BeEmpty();
    }

    [Theory]
    [InlineData("INV-17")]
    [InlineData("\"'inv-17'\"")]
    public async Task A_retyped_key_is_held_only_with_the_same_payee_and_amount(string key)
    {
        await _alice.RunAsync("t bob 1 --key inv-17");

        foreach (string option in (string[])["", "--dry-run", "--yes"])
        {
            (int exit, string output) = await _alice.RunAsync($"t bob 1 --key {key} {option}");
            exit.Should().Be(1);
            output.Should().Match("*paid already as 'inv-17'*Use the original*add --allow-similar*");
        }

        (await _alice.RunAsync("t bob 1 --key inv-17")).Output.Should().Contain("paid before");
        _alice.Recorded.Should().ContainSingle();
        (await _alice.RunAsync($"t bob 2 --key Inv-17; t carol 1 --key iNv-17; t bob 1 --key {key} --allow-similar"))
            .Exit.Should().Be(0);
        _alice.Recorded.Should().HaveCount(4);
    }

    [Fact]
    public async Task No_option_is_offered_for_a_key_that_looks_the_same()
    {
        await _alice.RunAsync("t bob 1 --key inv-17");

        (await _alice.RunAsync("t bob 1 --key inv\u201117")).Output.Should().NotContain("--allow-similar");
        (await _alice.RunAsync("t bob 1 --key inv\u201117 --allow-similar")).Exit.Should().Be(1);
        _alice.Recorded.Should().ContainSingle();
    }

    [Theory]
    [InlineData("y", 2)]
    [InlineData("n", 1)]
    public async Task A_person_sees_both_questions_before_one_answer(string answer, int paid)
    {
        await _alice.RunAsync("t bob 1 --key inv-17");
        (await _alice.RunAsync("t bob 1 + 6 --key INV-17")).Output.Should().Contain("add --yes --allow-similar");
        _alice.Answer = answer;

        (await _alice.RunAsync("t bob 1 + 6 --key INV-17")).Output.Should().Match("*only the memo*paid already*[y/N]*");
        _alice.Recorded.Should().HaveCount(paid);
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
    [InlineData("t bob 1 Hundred club")]
    [InlineData("t bob 1 Thousands of thanks")]
    [InlineData("t 2 5 12")]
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
    public async Task A_repeat_under_the_same_key_does_not_ask()
    {
        await _alice.RunAsync("t bob 3 / 3 --key k --yes");
        _alice.Answer = "n";

        (int exit, string output) = await _alice.RunAsync("t bob 3 / 3 --key k; t bob 3 / 3 --key k --strict");

        (exit, output.Contains("[y/N]")).Should().Be((0, false), output);
        _alice.Recorded.Should().ContainSingle();
    }

    [Fact]
    public async Task A_list_whose_command_ends_in_a_backslash_is_refused()
    {
        (await _alice.PayAsync("to,amount\nbob,1\n", "--key may\\")).Output.Should().Contain("backslash");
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
