using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Blockchain.Lab.Exams;

/// <summary>A line of <c>lab test --json</c>.</summary>
internal sealed record VerdictDto(
    string Command, string Level, bool Passed, string? Broken, string Summary, string Explanation, int Steps,
    ulong? Seed, string[] Checks, string? Remark, SearchTotals? Searched);

/// <summary>Gradescope's results.json.</summary>
internal sealed record GradescopeResults(string StdoutVisibility, IEnumerable<GradescopeTest> Tests);

/// <summary>One level in Gradescope's results.json.</summary>
internal sealed record GradescopeTest(string Name, int Score, int MaxScore, string Status, string Output);

/// <summary>The JSON formats of <see cref="Grades"/>.</summary>
[JsonSerializable(typeof(GradescopeResults))]
[JsonSerializable(typeof(VerdictDto))]
internal sealed partial class GradeJson : JsonSerializerContext
{
    public static GradeJson OneLine { get; } = Create(JsonNamingPolicy.CamelCase, isIndented: false);

    public static GradeJson Gradescope { get; } = Create(JsonNamingPolicy.SnakeCaseLower, isIndented: true);

    private static GradeJson Create(JsonNamingPolicy naming, bool isIndented) => new(new JsonSerializerOptions
    {
        WriteIndented = isIndented,
        PropertyNamingPolicy = naming,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    });
}
