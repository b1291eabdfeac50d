using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Cli;

public sealed class AdminHelpTests
{
    [Fact]
    public async Task Help_gives_each_form_its_own_options_and_describes_them()
    {
        RunResult help = await InProcess.RunAsync(null, "admin", "deposit", "--help");

        string[] forms = help.Output.Split("\n\n")[1].Split("blockchain admin deposit ")[1..];
        forms.Should().HaveCount(2).And.AllSatisfy(form => form.Should().ContainAll("[--date DATE]", "[--dry-run]"));
        forms[0].Should().StartWith("NAME AMOUNT").And.Contain("[--memo TEXT]").And.NotContain("--where");
        forms[1].Should().StartWith("FILE.csv").And.Contain("[--where HEADING=VALUE]").And.NotContain("--memo");
        foreach (string term in (string[])["AMOUNT", "--key KEY", "--key PREFIX", "--dry-run", "--data DIR"])
        {
            help.Output.Should().MatchRegex($"(?m)^  {term}  +[A-Z]");
        }
    }

    [Theory]
    [InlineData("admin deposit --d", "--data --date --date-order --dry-run")]
    [InlineData("admin deposit bob 5 --ke", "--key")]
    [InlineData("admin close bob --y", "--yes")]
    [InlineData("admin admission cl", "closed")]
    [InlineData("admin deposit mem", "")] // The shell completes a file's name only if nothing is offered.
    public async Task Completion_offers_what_a_command_declares(string line, string expected) =>
        (await InProcess.RunAsync(null, $"[suggest:{line.Length}]", line)).Output.Replace('\n', ' ')
            .Should().Be(expected);

    // Without a bank, a valid command ends as unreachable.
    [Theory]
    [InlineData("deposit --KEY=k bob 5 --YES -5", 3, "Start it")]
    [InlineData("deposit bob 5 @file --date 2026-01-02 --dry-run", 3, "Start it")]
    [InlineData("deposit a.csv --where a=1 --WHERE=a=2 --key p", 3, "Start it")]
    [InlineData("deposit bob 5 --key a --key b", 2, "--key is given twice")]
    [InlineData("deposit bob 5 --where a=1", 2, "--where, give only a file")]
    [InlineData("deposit a.csv --memo m", 2, "no option --memo")]
    [InlineData("import a.csv --key p", 2, "--dry-run, --yes, --strict, --strict-columns.")]
    public async Task A_command_reads_its_own_words(string line, int exitCode, string message)
    {
        using TempFolder data = new();

        RunResult result = await InProcess.RunAsync(data, ["admin", .. line.Split(' ')]);

        result.ExitCode.Should().Be(exitCode, result.ToString());
        result.Errors.Should().Contain(message);
    }
}
