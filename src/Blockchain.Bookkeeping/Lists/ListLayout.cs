namespace Blockchain.Bookkeeping.Lists;

/// <summary>The columns of one kind of list.</summary>
public sealed class ListLayout
{
    /// <summary>The role of a column of balances whose signs are reversed.</summary>
    internal const string Debt = "debt";

    /// <summary>The role of a column of people's names, from which their accounts' names are made.</summary>
    internal const string FullName = "full name";

    public ListLayout(string[] required, string[] optional, string rule) =>
        (Required, Known, Rule) = (required, [.. required, .. optional], rule);

    /// <summary>Transfers to the accounts in <c>to</c>.</summary>
    public static ListLayout Payments { get; } = new(
        ["to", "amount", "key"], ["memo", "from"], "The columns are to, amount, key and, optionally, memo.")
    {
        Own = "from",
    };

    /// <summary>Collections from the accounts in <c>from</c>.</summary>
    public static ListLayout Collections { get; } = new(
        ["from", "amount", "key"], ["memo", "to"], "The columns are from, amount, key and, optionally, memo.")
    {
        Own = "to",
    };

    /// <summary>Deposits to the accounts in <c>to</c> or, without that column, in <c>name</c>.</summary>
    public static ListLayout Deposits { get; } = new(
        ["to", "amount", "key"], ["memo", "date"],
        "The columns are to (or name), amount, key and, optionally, memo and date.")
    {
        Canonical = static names =>
        [
            .. names.Select(name => name switch
            {
                "name" when !names.Contains("to") => "to",
                "value date" or "value_date" or "valuedate" => "date",
                _ => name,
            }),
        ],
    };

    /// <summary>Members to import.</summary>
    public static ListLayout Members { get; } = new(
        ["name"], ["display name", "balance", "limit", "guardians", "allowance"],
        "The columns are name and, optionally, display name, balance, limit, guardians and allowance.")
    {
        Amount = "balance",
        Canonical = static names =>
        [
            .. names.Select(name => name.Replace('_', ' ').Replace('-', ' ') switch
            {
                "display name" or "displayname" => "display name",
                "opening balance" or "openingbalance" => "balance",
                "credit limit" or "creditlimit" => "limit",
                "guardian" => "guardians",
                _ => name,
            }),
        ],
    };

    /// <summary>The first one names each row's account.</summary>
    internal string[] Required { get; }

    internal string[] Known { get; }

    /// <summary>The columns, as an error message lists them.</summary>
    public string Rule { get; }

    internal string Amount { get; init; } = "amount";

    /// <summary>The column that may name the account that runs the list; null for none.</summary>
    internal string? Own { get; private init; }

    /// <summary>Replaces other spellings in a row of lowercase headings.</summary>
    public Func<string[], string[]> Canonical { get; init; } = static names => names;

    /// <summary>What a column can be chosen for.</summary>
    internal string[] Roles => this == Members ? [.. Known, Debt, FullName] : Known;

    /// <summary>The known column that a role stands for; null for none.</summary>
    internal string? RoleOf(string word)
    {
        string name = Canonical([ListHeader.Fold(word)])[0];
        return name switch
        {
            Debt when this == Members => Amount,
            FullName when this == Members => Required[0],
            _ => Array.Find(Known, known => known == name),
        };
    }
}
