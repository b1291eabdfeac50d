using System.Text.Json.Serialization;

namespace Blockchain.Infrastructure.Http;

/// <summary>What the user says a list means. Headings and values are compared without regard to case. A
/// position such as <c>#3</c> can replace a heading.</summary>
/// <param name="Columns">Each is <c>ROLE=HEADING</c>: the column to use for a role.</param>
/// <param name="Where">Each is <c>HEADING=VALUE</c>. A row is kept if it has one of the values of every heading.
/// </param>
/// <param name="Ignore">The headings of columns that do not matter.</param>
/// <param name="KeyPrefix">For a list without keys, the text from which they are derived.</param>
/// <param name="StrictColumns">Whether to refuse every other unused column.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ListOptions(
    string[]? Columns = null, string[]? Where = null, string[]? Ignore = null, string? KeyPrefix = null,
    bool StrictColumns = false)
{
    /// <summary>"positive" or "negative" keeps only such amounts, and negative transfers lose their sign.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Sign { get; init; }

    /// <summary>"dmy", "mdy" or "ymd": the order in the dates of a deposit list, which may then have two-digit years.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? DateOrder { get; init; }

    /// <summary>Whether messages name a page's controls, and not a command's options.</summary>
    [JsonIgnore]
    public bool IsFromPage { get; init; }

    /// <summary>Null to take the one that splits the rows most evenly.</summary>
    [JsonIgnore]
    public char? Delimiter { get; init; }

    /// <summary>Null to search for the headings.</summary>
    [JsonIgnore]
    public int? HeadingLine { get; init; }

    public static ListOptions None { get; } = new();
}
