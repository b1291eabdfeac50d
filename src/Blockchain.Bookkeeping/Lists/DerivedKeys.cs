using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>The keys of a list that has none: <c>PREFIX:ACCOUNT:OCCURRENCE</c>. Ledgers keep them, so a change to
/// their form or numbering would pay old lists again. Negative amounts have a minus sign before the account.</summary>
public static class DerivedKeys
{
    // What a key leaves beside the longest name, two colons and six digits.
    private const int MaxPrefixLength = 24;
    private const long DayMs = 86_400_000;
    private const int MaxDays = 1_000_000;

    /// <summary>Returns an error message, or null.</summary>
    public static string? CheckPrefix(string prefix, ListTerms terms) => FieldText.CheckKey(prefix)
        ?? (Characters.Count(prefix) > MaxPrefixLength
            ? $"a {terms.KeyPrefix} has at most {MaxPrefixLength} characters."
            : null);

    /// <summary>The key of each line that has an account and an amount. An account's rows are numbered by their
    /// contents, so neither their order nor the way they name the account matters.</summary>
    /// <param name="records">Including those that a filter leaves out, so that it changes no key.</param>
    public static Dictionary<int, string> Assign(ListHeader header, List<CsvRecord> records, ListLedger ledger)
    {
        if (header.Options.KeyPrefix is not { } prefix)
        {
            return [];
        }

        int[] others = [.. header.Named.Except([header.Party, header.Amount])
            .OrderBy(column => ListHeader.Fold(header.Record[column]), StringComparer.Ordinal)];
        string start = header.Sign < 0 ? $"{prefix}:-" : $"{prefix}:";
        return records
            .Where(record => header.Sign >= 0 || MemberCells.ValueOf(record[header.Amount]) < 0)
            .Select(record => (Record: record, Amount: header.AmountOf(record).Value))
            .Where(row => row.Amount > 0)
            .GroupBy(row => ledger.NameOf(row.Record[header.Party].Trim()))
            .Where(account => account.Key is not null)
            .SelectMany(account => account
                .OrderBy(row => row.Amount)
                .ThenBy(row => row.Record[header.Memo], StringComparer.Ordinal)
                .ThenBy(row => string.Join('\0', others.Select(column => row.Record[column])), StringComparer.Ordinal)
                .Select((row, index) => (row.Record.Line, $"{start}{account.Key}:{index + 1}")))
            .ToDictionary();
    }

    /// <summary>Refuses rows whose keys may have shifted, because the file or the prefix was edited after a run.
    /// </summary>
    /// <param name="amounts">The amount of each key in the file, including the rows that a filter leaves out.</param>
    public static List<ListRow> Check(
        List<ListRow> rows, Dictionary<string, decimal?> amounts, ListLedger ledger, bool allowSimilar, ListTerms terms)
    {
        HashSet<string?> listed = [.. rows.Select(row => row.Entry?.Key)];
        Transfer[] unlisted = Array.FindAll(ledger.Keyed, each => !allowSimilar && !listed.Contains(each.PaymentKey));
        ILookup<(string, Money, string), Transfer> alike =
            unlisted.ToLookup(each => (StemOf(each.PaymentKey), each.Amount, each.Memo));
        ILookup<string, Transfer> vanished = unlisted
            .Where(each => amounts.GetValueOrDefault(each.PaymentKey) != each.Amount.Minor / 100m)
            .ToLookup(each => StemOf(each.PaymentKey));

        // A display name may have meant another account when the list last ran.
        ILookup<(string, Money, string), Transfer> moved = vanished.SelectMany(account => account)
            .ToLookup(each => (PrefixOf(each.PaymentKey), each.Amount, each.Memo));
        return rows.ConvertAll(row => row is { Entry: { } entry, Error: null }
            ? row with { Error = FindError(entry), KeyUsedOn = ledger.FindKeyed(entry.Key) is { } t ? DayOf(t) : null }
            : row);

        string? FindError(ListEntry entry)
        {
            if (ledger.FindKeyed(entry.Key) is { } first)
            {
                string advice = entry.Date is null
                    ? $"A new {terms.Prefix} books every row again: use it only for a list of new rows."
                    : $"If rows were only added, use a new {terms.Prefix}: earlier deposits are found by their dates.";
                return (first.Amount, first.Memo) == (entry.Amount, entry.Memo)
                    ? null
                    : $"{entry.Key} was used for {first.Amount} with the memo \"{first.Memo}\", so this account's rows "
                        + $"have changed. Keep that row in the file, even if it failed or was forgiven. {advice}";
            }

            string stem = StemOf(entry.Key);
            bool mayHaveMoved = moved.Count > 0 && ledger.IsDisplayName(entry.DisplayName ?? entry.Party);
            IEnumerable<Transfer> twins = alike[(stem, entry.Amount, entry.Memo)].Concat(vanished[stem])
                .Concat(mayHaveMoved ? moved[(PrefixOf(entry.Key), entry.Amount, entry.Memo)] : []);
            return twins.FirstOrDefault() is { } twin
                ? $"this row seems to be booked already as '{twin.PaymentKey}'. Use the original file and "
                    + $"{terms.Prefix}, or {terms.AllowSimilar} to pay again."
                : null;
        }
    }

    /// <summary>Whether a key has the form of those that a list derives for an account.</summary>
    public static bool IsFor(string key, string account) => key.Split(':') is [_, .., var name, var number]
        && (name == account || name == $"-{account}") && ListLedger.IsNumber(number);

    /// <summary>Whether a key is derived from this prefix, and not from a longer one that starts with it.</summary>
    public static bool IsUnder(string key, string prefix) =>
        key.StartsWith(prefix, StringComparison.Ordinal) && key.AsSpan(prefix.Length) is [':', .. var rest]
        && rest.Count(':') == 1;

    /// <summary>The day, in UTC, on which a transfer or deposit was made.</summary>
    public static DateOnly DateOf(Transfer transfer) => DateOf(transfer.UnixMs);

    public static DateOnly DateOf(long unixMs) =>
        DateOnly.FromDateTime(DateTime.UnixEpoch).AddDays((int)Math.Clamp(unixMs / DayMs, 0, MaxDays));

    public static string DayOf(Transfer transfer) => $"{DateOf(transfer):O}";

    private static string StemOf(string key) => KeyForms.Retyped(key[..(key.LastIndexOf(':') + 1)]);

    private static string PrefixOf(string key) => StemOf(key[..Math.Max(0, key.LastIndexOf(':'))]);
}
