using System.Globalization;
using System.Text.RegularExpressions;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>The first line of a closing list. It declares that every row is an account, even one that looks like a
/// total or a duplicate, and that display names are escaped.</summary>
/// <param name="BankKey">The <see cref="BankKeyHash"/> of the old ledger.</param>
public sealed partial record ClosingTitle(int Accounts, string BankKey)
{
    public static string Format(LedgerState ledger, int accounts) =>
        $"Closing list: accounts {accounts} / block {ledger.Count - 1} / hash {ledger.Head} / bank key "
            + BankKeyHash.Of(ledger.BankKey);

    /// <returns>Null for any other text.</returns>
    public static ClosingTitle? Parse(string cell) => Pattern().Match(cell) is { Success: true, Groups: var groups }
        ? new(int.Parse(groups["accounts"].ValueSpan, CultureInfo.InvariantCulture), groups["key"].Value)
        : null;

    /// <summary>CSV output puts an apostrophe before a formula, also after a semicolon. Doubling the text's own
    /// apostrophes in those places makes that reversible.</summary>
    public static string Escape(string text) => LeadingApostrophe().Replace(text, "''");

    public static string Unescape(string cell) => LeadingApostrophe().Replace(cell, string.Empty);

    /// <summary>A warning if the list is not as complete as it was written.</summary>
    public string? CheckComplete(List<CsvRecord> rows)
    {
        if (rows.Count != Accounts)
        {
            return $"this closing list was written with {RowFilter.Count(Accounts)}, but has {rows.Count}. Every row "
                + "becomes an account, even a total.";
        }

        return rows is [.., { Raw: [.., not '\n'] }]
            ? "this closing list may be cut off: its last row has no line ending."
            : null;
    }

    [GeneratedRegex(@"^Closing list: accounts (?<accounts>[0-9]{1,9}) / block \S+ / hash \S+ / bank key (?<key>\S+)\z")]
    private static partial Regex Pattern();

    [GeneratedRegex("(?<=^|;)'")]
    private static partial Regex LeadingApostrophe();
}
