using System.Text.RegularExpressions;

namespace Blockchain.Tests.Client.Copies;

/// <param name="Body">JSON, or a CSV statement.</param>
/// <param name="Marks">Where the caller would look for a mark.</param>
internal sealed partial record Answer(bool IsError, string Body, string Marks)
{
    public bool IsMarked => Mark().IsMatch(Marks);

    public bool IsIncomplete => Marks.Contains("incomplete");

    public bool IsPending => Pending().IsMatch(Body);

    /// <summary>Whether it declines to answer, as opposed to finding fault with the request.</summary>
    public bool IsUnavailable => IsError && Unavailable().IsMatch(Body);

    /// <summary>What it says about money. Block indexes, clocks and ids depend on who has joined when.</summary>
    public string Facts => string.Join(' ', Fact().Matches(Remark().Replace(Body, "")).Select(match => match.Value))
        + ((Body + Marks).Contains("has sent you") ? " in doubt" : "");

    [GeneratedRegex("\"localCopy\":true|local.copy|copy is incomplete|your own records", RegexOptions.IgnoreCase)]
    private static partial Regex Mark();

    [GeneratedRegex("unreachable|unavailable|has stopped")]
    private static partial Regex Unavailable();

    [GeneratedRegex("\"status\":\"pending\"|(is|are) stored", RegexOptions.IgnoreCase)]
    private static partial Regex Pending();

    [GeneratedRegex("""(?<![:\d])-?\d+\.\d\d\b|"(status|key|type)":"[^"]*|"replayed":true""")]
    private static partial Regex Fact();

    [GeneratedRegex("""
        "note":"[^"]*"|"(warnings|doubts)":\[[^\]]*\]
        """)]
    private static partial Regex Remark();
}
