using System.Globalization;

namespace Blockchain.Bank.Admin;

/// <summary>The idempotency keys that the treasurer's page makes. Ledgers keep them, and they are all that says where
/// a deposit came from, so their forms cannot change.</summary>
internal static class PageKeys
{
    public const string Cash = "cash";
    public const string Transfer = "transfer";

    private const string ByHand = "page-";
    private const string Download = "download-";
    private const int DigestBytes = 7;

    /// <param name="kind"><see cref="Cash"/> or <see cref="Transfer"/>; null for an order that a browser has stored
    /// without one.</param>
    public static string OfHand(string? kind, Guid id) => kind is null ? $"{ByHand}{id:N}" : $"{ByHand}{kind}-{id:N}";

    public static bool Is(string key, string kind) =>
        key.StartsWith(ByHand, StringComparison.Ordinal) && key.Split('-') is [_, var own, _] && own == kind;

    public static bool IsFromPage(string key) =>
        key.StartsWith(ByHand, StringComparison.Ordinal) || key.StartsWith(Download, StringComparison.Ordinal);

    /// <param name="hash">The SHA-256 of a download's bytes.</param>
    public static string PrefixOf(byte[] hash) => Download + Convert.ToHexStringLower(hash[..DigestBytes]);

    /// <summary>The keys for a row's deposits to one account. Each further one has a zero more before the line.
    /// </summary>
    public static IEnumerable<string> OfRow(string prefix, int line, string account) =>
        Enumerable.InfiniteSequence(0, 1).Select(zeros => $"{prefix}:{account}:{new string('0', zeros)}{line}");

    /// <summary>The download and line that a key was made for; null for any other key.</summary>
    public static (string Prefix, int Line)? RowOf(string key) =>
        key.StartsWith(Download, StringComparison.Ordinal) && key.Split(':') is [var prefix, _, var digits]
        && int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out int line)
            ? (prefix, line)
            : null;
}
