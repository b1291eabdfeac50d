using System.Text.Encodings.Web;
using System.Text.Json;
using System.Xml.Linq;

namespace Blockchain.Lab.Exams;

/// <summary>Verdicts for other programs. No times stand in them, so that the same work gives the same bytes.</summary>
public static class Grades
{
    private static readonly JsonSerializerOptions Indented = new()
    {
        WriteIndented = true,
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    private static readonly JsonSerializerOptions OneLine = new(Indented) { WriteIndented = false };

    /// <summary>A verdict as text, with the explanation of a failure or a pointer to it.</summary>
    public static string Text(Verdict verdict, bool isExplained)
    {
        string line = $"{verdict.Level.Name,-10} {verdict.Status,-7} {verdict.Summary}\n"
            + (verdict.Remark is null ? null : $"{string.Empty,-19}Remark: {verdict.Remark}\n");
        return verdict.Broken is null ? line
            : isExplained ? $"{line}\n{verdict.Explanation}\n"
            : $"{line}{string.Empty,-19}Run with --level {verdict.Level.Name} for details.\n";
    }

    /// <summary>A verdict as a line of JSON.</summary>
    public static string Json(Verdict verdict) => JsonSerializer.Serialize(
        new
        {
            command = "lab",
            level = verdict.Level.Name,
            passed = verdict.Broken is null,
            broken = NameOf(verdict),
            summary = verdict.Summary,
            explanation = verdict.Explanation,
            steps = verdict.Steps,
            seed = verdict.Seed,
            checks = Schedules.CheckNames.Format(verdict.Level.Checks).Split(','),
            remark = verdict.Remark,
            searched = verdict.Searched,
        },
        OneLine);

    /// <summary>As GitHub, GitLab, Jenkins and others read tests.</summary>
    public static string JUnit(IEnumerable<Verdict> verdicts)
    {
        XElement[] cases =
        [
            .. verdicts.Select(verdict => new XElement(
                "testcase",
                new XAttribute("classname", "lab"),
                new XAttribute("name", verdict.Level.Name),
                verdict.Broken is null ? null : new XElement(
                    "failure",
                    new XAttribute("type", NameOf(verdict)!),
                    new XAttribute("message", Plain(verdict.Summary)),
                    Plain(verdict.Explanation)))),
        ];
        XElement suite = new(
            "testsuite",
            new XAttribute("name", "lab"),
            new XAttribute("tests", cases.Length),
            new XAttribute("failures", cases.Count(one => one.HasElements)),
            cases);
        return $"{new XElement("testsuites", suite)}\n".ReplaceLineEndings("\n");
    }

    /// <summary>Gradescope's results.json, with the points of each level.</summary>
    public static string Gradescope(IEnumerable<Verdict> verdicts) => JsonSerializer.Serialize(
        new
        {
            stdout_visibility = "hidden",
            tests = verdicts.Select(verdict => verdict.WithoutSeeds()).Select(verdict => new
            {
                name = verdict.Level.Name,
                score = verdict.Score,
                max_score = verdict.Level.Points,
                status = verdict.Broken is null ? "passed" : "failed",
                output = $"{verdict.Summary}\n{verdict.Explanation}{verdict.Remark}",
            }),
        },
        Indented) + "\n";

    private static string? NameOf(Verdict verdict) => verdict.Broken?.ToString().ToLowerInvariant();

    // What a program prints may have characters that XML has no place for.
    private static string Plain(string text) =>
        string.Concat(text.Select(one => System.Xml.XmlConvert.IsXmlChar(one) ? one : '?'));
}
