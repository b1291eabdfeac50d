using Blockchain.Bookkeeping.Lists;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Bank.Admin;

/// <summary>An account as an import sees it, away from the event loop.</summary>
/// <param name="Opening">Its balance and terms at its import; null if it was opened otherwise, or is not listed.
/// </param>
internal sealed record KnownAccount(
    int Id, string Name, bool IsClosed, bool IsManaged, Hash? ReinvitedAfter,
    (Money Deposit, OpeningTerms Terms)? Opening = null);

/// <summary>A member with its account number and terms.</summary>
/// <param name="Existing">Its account, if it was imported before.</param>
internal sealed record PlannedMember(MemberRow Row, Money Deposit, OpeningTerms Terms, KnownAccount? Existing);

/// <summary>Checks a list of members against the accounts, and numbers the new ones.</summary>
internal sealed class ImportPlan
{
    private readonly Dictionary<string, KnownAccount> _existing;
    private readonly Dictionary<string, int> _ids;
    private readonly MemberList _list;

    public ImportPlan(MemberList list, IReadOnlyList<KnownAccount> accounts, bool isFromPage = false)
    {
        _list = list;
        _existing = accounts.ToDictionary(account => account.Name, StringComparer.OrdinalIgnoreCase);
        _ids = accounts.ToDictionary(account => account.Name, account => account.Id, _existing.Comparer);
        foreach (MemberRow row in list.Rows)
        {
            _ids.TryAdd(row.Name, _ids.Count + 1);
        }

        Members = [.. list.Rows.Select(Plan)];
        Errors = [.. list.Errors];
        foreach (PlannedMember member in Members)
        {
            if ((CheckReserved(member) ?? CheckNames(member) ?? CheckExisting(member, isFromPage)) is { } error)
            {
                Errors.Add((member.Row.Line, error));
            }
        }
    }

    /// <summary>Meaningful only if there are no errors.</summary>
    public IReadOnlyList<PlannedMember> Members { get; }

    public List<(int Line, string Text)> Errors { get; }

    private static string? CheckExisting(PlannedMember member, bool isFromPage)
    {
        if (member.Existing is not { } account)
        {
            return null;
        }

        if (account.Opening is not var (deposit, before))
        {
            return $"{account.Name} already has an account, which was not imported. Remove the row, or use another "
                + "name.";
        }

        OpeningTerms now = member.Terms;
        Money opening = new(deposit.Minor - before.Debt.Minor);
        (bool Differs, string Term)[] terms =
        [
            (opening != member.Row.Balance, $"the balance {opening}"),
            (before.CreditLimit != now.CreditLimit, $"the limit {before.CreditLimit}"),
            (before.DisplayName != now.DisplayName, $"the display name '{before.DisplayName}'"),
            (before.Guardians != now.Guardians, "other guardians"),
            (before.Allowance != now.Allowance, "another allowance"),
        ];
        long change = member.Row.Balance.Minor - opening.Minor;
        return Array.Find(terms, term => term.Differs).Term is { } difference
            ? $"{account.Name} was imported with {difference}, and an import cannot change an account. Restore or "
                + $"remove the row.{(isFromPage ? AdviseOnPage(change) : AdviseCorrection(account, change))}"
            : null;
    }

    private static string AdviseOnPage(long change) => change switch
    {
        0 => " A credit limit is set under Members, and the other terms on the member's account page.",
        > 0 => $" If the imported balance was too low, deposit {new Money(change)} under Money in.",
        _ => $" If the imported balance was too high, the member withdraws {new Money(-change)} on their account page.",
    };

    private static string AdviseCorrection(KnownAccount account, long change)
    {
        string rest = $"{new Money(Math.Abs(change))} 'opening balance corrected' --key opening-{account.Name}";
        const string Condition = " If the imported balance was wrong, and this row is right,";
        return change switch
        {
            0 => " To change its terms, run 'admin limit', or 'allow', 'guardians' or 'display-name' as that account.",
            > 0 => $"{Condition} run: blockchain admin deposit {account.Name} {rest}",
            _ when account.IsManaged =>
                $"{Condition} run: blockchain client --manage INVITATION -c \"withdraw {rest}\"",
            _ => $"{Condition} have {account.Name} run: withdraw {rest}",
        };
    }

    private PlannedMember Plan(MemberRow row) => new(
        row,
        new Money(Math.Max(0, row.Balance.Minor)),
        new OpeningTerms(
            _ids[row.Name], new Money(Math.Max(0, -row.Balance.Minor)), row.CreditLimit, row.DisplayName,
            new Setting.Guardians(row.Threshold, [.. row.Guardians.Select(IdOf).Order()]),
            row.Allowance is var (collector, amount) ? new(IdOf(collector), amount) : null),
        _existing.GetValueOrDefault(row.Name));

    private int IdOf(string name) => _ids.GetValueOrDefault(name);

    // A closing list carries over accounts that exist already.
    private string? CheckReserved(PlannedMember member) =>
        member.Existing is null && _list.Closing is null && ClientName.IsBank(member.Row.Name)
            ? $"the name {member.Row.Name} is reserved, because members would take it for the bank. Choose another."
            : null;

    private string? CheckNames(PlannedMember member) =>
        member.Row.Guardians.Select(name => CheckName(member, "guardian", name))
            .Append(member.Row.Allowance is var (collector, _) ? CheckName(member, "collector", collector) : null)
            .OfType<string>().FirstOrDefault();

    private string? CheckName(PlannedMember member, string role, string name) =>
        name.Equals(member.Row.Name, StringComparison.OrdinalIgnoreCase) ? $"{name} cannot be its own {role}."
        : !_existing.TryGetValue(name, out KnownAccount? account)
            ? _list.Contains(name) ? null : $"the {role} {name} has no account, and is not in the list."
        : account.IsClosed && member.Existing is null ? $"the account of the {role} {account.Name} is closed."
        : null;
}
