using System.Text.RegularExpressions;

namespace Blockchain.Tests.Tidy;

/// <summary>Git for Windows refuses the whole checkout if it cannot create one path.</summary>
public sealed partial class PathTests
{
    // Windows allows 259 characters by default. The rest is left to the folder of the checkout.
    private const int MaxLength = 160;

    private static readonly string[] Folders = [".ci", ".github", "docs", "scripts", "src", "tests"];

    [Fact]
    public void Every_path_can_be_checked_out_on_Windows_and_macOS()
    {
        IEnumerable<string> paths = Folders.SelectMany(folder => Repository.Files(folder))
            .Where(path => !path.Contains("/node_modules/", StringComparison.Ordinal))
            .Concat(Directory.GetFiles(Repository.Root).Select(path => Path.GetFileName(path)));

        NotPortable([.. paths]).Should().BeEmpty();
    }

    [Theory]
    [InlineData("corpus/nul.txt")]
    [InlineData("Aux/a.cs")]
    [InlineData("COM1")]
    [InlineData("con .tar.gz")]
    [InlineData("a:b")]
    [InlineData("a\\b")]
    [InlineData("a\tb")]
    [InlineData("folder./a")]
    [InlineData("a ")]
    [InlineData("a/README.md", "a/readme.md")]
    [InlineData("Docs/a", "docs/b")]
    public void Device_names_reserved_characters_and_case_collisions_are_found(params string[] paths) =>
        NotPortable(paths).Should().NotBeEmpty();

    private static IEnumerable<string> NotPortable(string[] paths) => paths
        .Where(path => path.Length > MaxLength || Reserved().IsMatch(path))
        .Concat(paths.SelectMany(WithParents).Distinct().CountBy(path => path, StringComparer.OrdinalIgnoreCase)
            .Where(spellings => spellings.Value > 1).Select(spellings => spellings.Key));

    private static IEnumerable<string> WithParents(string path) =>
        Enumerable.Range(1, path.Length).Where(end => end == path.Length || path[end] == '/')
            .Select(end => path[..end]);

    [GeneratedRegex(
        @"(^|/)(con|conin\$|conout\$|prn|aux|nul|com\d|lpt\d) *(\.|/|$)|[<>:""|?*\\\x00-\x1f]|[. ](/|$)",
        RegexOptions.IgnoreCase)]
    private static partial Regex Reserved();
}
