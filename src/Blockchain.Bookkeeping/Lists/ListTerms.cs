using Blockchain.Infrastructure.Http;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>How messages about a list name its settings: as a command's options, or as the account page's controls.
/// </summary>
/// <param name="Prefix">What the key prefix is called.</param>
/// <param name="KeyPrefix">The same where it is first mentioned.</param>
/// <param name="AllowSimilar">The instruction to allow similar keys.</param>
/// <param name="AddAllowSimilar">The same beside a row, where there is less room.</param>
/// <param name="Positive">Where to choose only the positive amounts.</param>
/// <param name="Negative">Where to choose only the negative amounts.</param>
/// <param name="Ignore">The instruction to ignore a column.</param>
/// <param name="FullName">The instruction to make account names from a column.</param>
public sealed record ListTerms(
    string Prefix, string KeyPrefix, string AllowSimilar, string AddAllowSimilar, string Positive, string Negative,
    Func<string, string> Ignore, Func<string, string> FullName)
{
    private const string SimilarBox = "check \"Allow keys that resemble earlier ones\"";
    private const string SignMenu = "\"Rows to use\" under Columns";

    public static ListTerms Command { get; } = new(
        "prefix", "key prefix", "allow similar keys (--allow-similar)", "add --allow-similar",
        $"{ListSyntax.Sign} {ListSyntax.Positive}", $"{ListSyntax.Sign} {ListSyntax.Negative}",
        static column => $"add {new ListOption(ListSyntax.Ignore, column)}",
        static column => $"add {new ListOption(ListSyntax.Column, $"{ListLayout.FullName}={column}")}");

    public static ListTerms Page { get; } = new(
        "list name", "list name", SimilarBox, SimilarBox, SignMenu, SignMenu,
        static column => $"choose \"Does not matter\" for column {column} under Columns",
        static _ => "choose \"Full name\" for its column under Columns");

    public static ListTerms Of(ListOptions options) => options.IsFromPage ? Page : Command;
}
