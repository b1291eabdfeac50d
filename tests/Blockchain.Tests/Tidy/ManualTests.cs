using System.Text.RegularExpressions;

namespace Blockchain.Tests.Tidy;

/// <summary>The links and indexes of the Markdown pages.</summary>
public sealed partial class ManualTests
{
    private static IEnumerable<string> Pages => ((string[])["docs", "scripts", "src", "tests"])
        .SelectMany(folder => Repository.Files(folder, "*.md"))
        .Concat(["README.md", "CHANGELOG.md", "CONTRIBUTING.md", "UPGRADING.md"]);

    [Fact]
    public void Every_link_leads_to_a_file_and_a_heading_that_exist() =>
        Pages.SelectMany(page => LinksOf(page).Where(IsBroken).Select(link => $"{page}: {link}")).Should().BeEmpty();

    [Fact]
    public void Every_page_that_a_message_names_exists() => Repository.Files("src", "*.cs")
        .SelectMany(source => NamedPage().Matches(File.ReadAllText(Repository.PathOf(source))))
        .Select(name => (Repository.PathOf(name.Groups["file"].Value), name.Groups["anchor"].Value))
        .Should().NotBeEmpty().And.NotContain(link => IsBroken(link));

    [Theory]
    [InlineData("docs")]
    [InlineData("docs/reference")]
    public void The_index_of_a_folder_lists_every_page(string folder) =>
        LinksOf($"{folder}/README.md").Select(link => link.File).Should().Contain(
            Directory.GetFiles(Repository.PathOf(folder), "*.md").Select(Path.GetFullPath)
                .Where(page => Path.GetFileName(page) != "README.md"));

    private static IEnumerable<(string File, string Anchor)> LinksOf(string page)
    {
        string path = Path.GetFullPath(Repository.PathOf(page));
        return Link().Matches(ProseOf(path)).Select(link => (
            link.Groups["file"].Value is { Length: > 0 } file
                ? Path.GetFullPath(file, Path.GetDirectoryName(path)!)
                : path,
            link.Groups["anchor"].Value));
    }

    private static bool IsBroken((string File, string Anchor) link) =>
        !Path.Exists(link.File) || (link.Anchor.Length > 0 && !AnchorsOf(link.File).Contains(link.Anchor));

    // As GitHub derives them.
    private static IEnumerable<string> AnchorsOf(string path) => Heading().Matches(ProseOf(path))
        .Select(heading => Punctuation().Replace(heading.Groups[1].Value, "").ToLowerInvariant().Replace(' ', '-'));

    private static string ProseOf(string path) => CodeBlock().Replace(File.ReadAllText(path), "");

    // A URL has a colon.
    [GeneratedRegex(@"\]\((?<file>[^)#:\s]*)(?:#(?<anchor>[^)\s]*))?\)")]
    private static partial Regex Link();

    [GeneratedRegex(@"(?<file>docs/[\w/-]+\.md)(?:#(?<anchor>[\w-]+))?")]
    private static partial Regex NamedPage();

    [GeneratedRegex("^#+ (.*)", RegexOptions.Multiline)]
    private static partial Regex Heading();

    [GeneratedRegex(@"[^\w\- ]")]
    private static partial Regex Punctuation();

    [GeneratedRegex("^ *```.*?^ *```", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex CodeBlock();
}
