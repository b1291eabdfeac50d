using Blockchain.Bank.Contracts;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bank.Admin;

/// <summary>Finds the deposits that a row may be, among those that no row of its file accounts for. The shares of a
/// split row count as one.</summary>
internal sealed class BookedRows(IEnumerable<MoneyEntry> deposits)
{
    /// <summary>How far the date of a deposit by hand may be from that of its row, where nobody can be asked.</summary>
    public const int MaxDaysOff = 7;

    private readonly ILookup<string, MoneyEntry[]> _rows = (
        from shares in Group(deposits)
        from amount in new[] { shares.Sum(each => each.Amount), shares.Sum(each => each.Net) }.Distinct()
        from tag in shares.Select(each => $"@{each.Account}").Union(["*", TagOf(shares[0].Memo)])
        select new { Key = KeyOf(shares[0].Date, amount, tag), shares }).ToLookup(e => e.Key, e => e.shares);

    /// <summary>The deposits of each row. One that has been given back stands alone.</summary>
    public static IEnumerable<MoneyEntry[]> Group(IEnumerable<MoneyEntry> deposits) => deposits.GroupBy(
        each => (each.Net > 0 ? PageKeys.RowOf(each.Key) : null) ?? (each.Id, 0), (_, shares) => shares.ToArray());

    public static string Describe(IReadOnlyList<MoneyEntry> shares) =>
        string.Join(" and ", shares.Select(each => FormattableString.Invariant($"{each.Amount} for {each.Account}")))
        + (shares[0].Memo is "" ? null : $", with the memo \"{FieldText.Excerpt(shares[0].Memo)}\"")
        + (shares[0].Net == 0 ? ", which was given back" : null);

    /// <summary>Those with the row's date and amount. Only two different memos tell it from another member's.</summary>
    public IEnumerable<MoneyEntry[]> Resembling(
        DateOnly date, decimal amount, string memo, IEnumerable<string> accounts) => _rows.Count == 0 ? [] : accounts
        .Select(account => $"@{account}").Concat(memo is "" ? ["*"] : [TagOf(memo), TagOf("")])
        .SelectMany(tag => _rows[KeyOf(date, amount, tag)]).Distinct();

    private static string KeyOf(DateOnly? date, decimal amount, string tag) =>
        FormattableString.Invariant($"{date:O} {amount:0.00} {tag}");

    private static string TagOf(string memo) => $"#{KeyForms.OfMemo(memo)}";
}
