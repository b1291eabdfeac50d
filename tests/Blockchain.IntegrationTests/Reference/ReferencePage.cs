using System.Text.RegularExpressions;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Reference;

/// <summary>A page in docs/reference with generated sections. BLOCKCHAIN_UPDATE=1 rewrites them.</summary>
internal sealed class ReferencePage(string name)
{
    private const string Undescribed = "(undescribed)";
    private readonly string _path = Repository.PathOf("docs", "reference", name + ".md");
    private readonly Dictionary<string, string> _sections = [];

    private string Text => File.ReadAllText(_path).ReplaceLineEndings("\n");

    public static string Code(IEnumerable<string> names) => string.Join(", ", names.Select(each => $"`{each}`"));

    /// <summary>Leaves out the columns that are empty in every row.</summary>
    public static string Table(string[] headings, IEnumerable<string[]> rows)
    {
        string[][] body = [.. rows];
        int[] used = [.. Enumerable.Range(0, headings.Length).Where(column => body.Any(row => row[column] != ""))];
        return $"{Used(headings)}|{string.Concat(used.Select(_ => "---|"))}\n{string.Concat(body.Select(Used))}";

        string Used(string[] cells) => Row([.. used.Select(column => cells[column])]);
    }

    public void Set(string section, string markdown) => _sections[section] = markdown;

    /// <summary>Generates a table. Columns that the rows lack are maintained in the page, by first cell.</summary>
    public void Set(string section, string[] headings, IEnumerable<string[]> rows)
    {
        Dictionary<string, string[]> existing = Find(section).Match(Text).Value.Split('\n')
            .Select(line => line.Trim('|', ' ').Split(" | ")).DistinctBy(row => row[0]).ToDictionary(row => row[0]);
        string[][] complete = [.. rows.Select(row => row.Concat(
            (existing.GetValueOrDefault(row[0]) ?? headings.Select(_ => Undescribed))
                .TakeLast(headings.Length - row.Length)).ToArray())];
        complete.Should().NotBeEmpty($"the code defines {section}");
        Set(section, Table(headings, complete));
    }

    /// <summary>Describes each way in which the page is out of date.</summary>
    public List<string> Drift()
    {
        List<string> drift = [];
        foreach ((string section, string markdown) in _sections)
        {
            if (Environment.GetEnvironmentVariable("BLOCKCHAIN_UPDATE") == "1")
            {
                File.WriteAllText(_path, Find(section).Replace(Text, _ => markdown));
            }

            if (Find(section).Match(Text).Value != markdown)
            {
                drift.Add($"'{section}' in {_path} differs from the code: run this test with BLOCKCHAIN_UPDATE=1");
            }
        }

        drift.AddRange(Text.Split('\n').Where(line => line.Contains(Undescribed)).Select(line => $"{_path}: {line}"));
        return drift;
    }

    private static Regex Find(string section) =>
        new($"(?<=<!-- generated: {section} -->\n\n).*?(?=\n<!-- end -->)", RegexOptions.Singleline);

    private static string Row(string[] cells) =>
        $"| {string.Join(" | ", cells.Select(cell => cell.Replace("|", "\\|")))} |\n";
}
