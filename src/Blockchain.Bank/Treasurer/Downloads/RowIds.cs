using System.Security.Cryptography;
using System.Text;

namespace Blockchain.Bank.Treasurer.Downloads;

/// <summary>Identifies a row in every download that has it: by its date and amount, by hashes of its payer, the file's
/// headings, its memo and its other cells, and by its place among the rows that share all of these. Decisions are
/// stored under these IDs, so their form cannot change.</summary>
internal static class RowIds
{
    private const int HashBytes = 6;
    private const int Payer = 1;
    private const int Layout = 2;
    private const int Memo = 3;

    /// <returns>The ID without the row's place.</returns>
    public static string Of(DownloadLine line, string headings, IEnumerable<string> cells) => string.Join(
        '|', FormattableString.Invariant($"{line.Date:O} {line.Amount}"), Hash(Payers.FormOf(line.Payer)),
        Hash(headings), Hash(Payers.FormOf(line.Memo)), Hash(string.Join('\n', cells.Select(Payers.FormOf))));

    /// <summary>The date and amount.</summary>
    public static string FactsOf(string id) => id.Split('|')[0];

    /// <summary>Equal for the rows of one payer and amount, in either direction.</summary>
    public static string PaymentOf(string id) => $"{FactsOf(id).Split(' ')[^1].TrimStart('-')}|{Part(id, Payer)}";

    /// <summary>The cells of two layouts cannot be compared. So a row without a decision takes the ID of one that was
    /// made in another layout for its payer, date and amount, and if possible its memo.</summary>
    public static DownloadLine[] Adopt(DownloadLine[] lines, Decision[] decisions)
    {
        HashSet<string> decided = [.. decisions.Select(each => each.Id)];
        return Pass(Pass(lines, id => $"{SlotOf(id)}|{Part(id, Memo)}"), SlotOf);

        DownloadLine[] Pass(DownloadLine[] rows, Func<string, string> keyOf)
        {
            Dictionary<string, List<string>> open = decisions.Select(each => each.Id)
                .Except(rows.Select(line => line.Id)).GroupBy(keyOf).ToDictionary(ids => ids.Key, ids => ids.ToList());
            return open.Count == 0 ? rows : Array.ConvertAll(rows, line =>
                line.Filtered is null && !decided.Contains(line.Id) && open.TryGetValue(keyOf(line.Id), out var ids)
                && ids.Find(id => Part(id, Layout) != Part(line.Id, Layout)) is { } other && ids.Remove(other)
                    ? line with { Id = other }
                    : line);
        }
    }

    private static string SlotOf(string id) => $"{FactsOf(id)}|{Part(id, Payer)}";

    private static string? Part(string id, int place) => id.Split('|').ElementAtOrDefault(place);

    private static string Hash(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)).AsSpan(0, HashBytes));
}
