using System.Globalization;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>What reading a list needs to know of the ledger. It is a copy, for use away from the event loop.</summary>
public sealed class ListLedger
{
    private readonly string[] _numbered;
    private readonly HashSet<string> _names;
    private readonly Lazy<ILookup<string, string>> _displayed;
    private ILookup<string, Transfer>? _byKey;

    public ListLedger(IEnumerable<Account> accounts, IEnumerable<Transfer> keyed)
    {
        (string Name, string Shown)[] all = [.. accounts.Select(each => (each.Name, each.Mandate.DisplayName))];
        _numbered = Array.ConvertAll(all, each => each.Name);
        _names = new(_numbered, StringComparer.OrdinalIgnoreCase);
        _displayed = new(() => all.ToLookup(each => ListHeader.Fold(each.Shown), each => each.Name));
        Keyed = [.. keyed];
    }

    public static ListLedger Empty { get; } = new([], []);

    /// <summary>The paid and pending transfers whose keys a list could repeat.</summary>
    public Transfer[] Keyed { get; }

    /// <summary>The withdrawals whose payouts a list of deposits may show, in chain order.</summary>
    public Transfer[] Withdrawals { get; init; } = [];

    public static bool IsNumber(string cell) => cell.Length > 0 && cell.All(char.IsAsciiDigit);

    public Transfer? FindKeyed(string key) =>
        (_byKey ??= Keyed.ToLookup(each => each.PaymentKey))[key].FirstOrDefault();

    /// <summary>The name of the one account that a cell means; null for none or several.</summary>
    public string? NameOf(string cell)
    {
        if (int.TryParse(cell, NumberStyles.None, CultureInfo.InvariantCulture, out int number))
        {
            return _numbered.ElementAtOrDefault(number - 1);
        }

        if (_names.TryGetValue(cell, out string? name))
        {
            return name;
        }

        return Displaying(cell) is [var only] ? only : null;
    }

    /// <summary>The accounts that have a cell as their display name. Members choose those, so one that reads like
    /// a number or like the name of an account never counts.</summary>
    public string[] Displaying(string cell)
    {
        if (_names.Contains(cell))
        {
            return [];
        }

        string form = ListHeader.Fold(cell);
        return form.Length == 0 || IsNumber(form) || _names.Contains(form) ? [] : [.. _displayed.Value[form]];
    }

    public bool IsDisplayName(string cell) => _displayed.Value.Contains(ListHeader.Fold(cell));

    /// <summary>Why <see cref="NameOf"/> finds no account.</summary>
    public string Explain(string cell) => Displaying(cell) switch
    {
        [var first, var second, ..] =>
            $"'{FieldText.Excerpt(cell)}' is the display name of both {first} and {second}. Write the account's name.",
        _ when cell.Length == 0 => "the row names no account. Add one, or remove the row if it is not a payment.",
        _ => $"no account has the name, number or display name {FieldText.Excerpt(cell)}.",
    };
}
