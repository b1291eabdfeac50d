using System.Text.RegularExpressions;

namespace Blockchain.Tests.Tidy;

/// <summary>
/// THREAT-MODEL.md has every "Cannot" claim, and links to a test's file with the test's name as the text.
/// </summary>
public sealed partial class ThreatModelTests
{
    private static readonly string[] Claims = RowsOf("tests", "THREAT-MODEL.md");

    [Fact]
    public void The_manual_has_no_table_of_claims_that_could_go_untested() =>
        RowsOf("docs", "security.md").Should().BeEmpty();

    [Fact]
    public void Every_claim_names_a_test() =>
        Claims.Should().NotBeEmpty().And.OnlyContain(claim => TestLink().IsMatch(claim));

    [Fact]
    public void Every_named_test_exists() =>
        Claims.SelectMany(claim => TestLink().Matches(claim))
            .Where(link => !TestsIn("tests/" + link.Groups["path"].Value).Contains(link.Groups["name"].Value))
            .Select(link => link.Value).Should().BeEmpty();

    private static string[] RowsOf(string folder, string page) =>
    [
        .. Table().Matches(File.ReadAllText(Repository.PathOf(folder, page)).ReplaceLineEndings("\n"))
            .SelectMany(table => table.Groups["row"].Captures).Select(row => row.Value),
    ];

    // "the_bank_s_key" reads as "the bank's key".
    private static IEnumerable<string> TestsIn(string path) => File.Exists(Repository.PathOf(path))
        ? Test().Matches(File.ReadAllText(Repository.PathOf(path)))
            .Select(test => test.Groups[1].Value.Replace("_s_", "'s_").Replace('_', ' '))
        : [];

    [GeneratedRegex(@"^\|.*\| Cannot \|.*\n\|[-|]+\n(?:(?<row>\|.*)\n)+", RegexOptions.Multiline)]
    private static partial Regex Table();

    [GeneratedRegex(@"\[(?<name>[^\]]+)\]\((?<path>[^)]+\.cs)\)")]
    private static partial Regex TestLink();

    [GeneratedRegex(@"public (?:async )?(?:Task|void) (\w+)\(")]
    private static partial Regex Test();
}
