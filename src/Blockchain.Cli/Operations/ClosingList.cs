using System.Globalization;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Bookkeeping.Statements;
using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Cli.Operations;

/// <summary>A ledger's open accounts as a member list, from which <c>admin import</c> starts its successor.</summary>
internal sealed class ClosingList
{
    private static readonly string[] Headings = ["name", "display name", "balance", "limit", "guardians", "allowance"];
    private readonly LedgerState _ledger;

    public ClosingList(LedgerState ledger)
    {
        _ledger = ledger;
        string[][] rows = [.. ledger.Accounts.Where(account => !account.IsClosed).Select(RowOf)];
        using StringWriter text = new(CultureInfo.InvariantCulture);
        text.Write($"{ClosingTitle.Format(ledger, rows.Length)}\n");
        Tables.WriteCsv(text, Headings, ["display name"], rows);
        (Csv, Count) = (text.ToString(), rows.Length);

        WarnOf(account => account.IsClosed, "closed accounts are left out");
        WarnOf(
            account => account is { IsManaged: true, IsClosed: false },
            "whoever has the bank's key could act as these unclaimed accounts, so check their statements");
        Warnings.AddRange(OwedRow.All(ledger, _ => true).Select(row =>
            $"the unpaid collection '{Wording.Plain(row.Key)}' of {row.Amount} by {row.Collector} from {row.Payer} is "
                + $"left out.{row.DescribeHold()}"));
        if (ledger.Accounts.SkipWhile(each => !each.IsClosed).FirstOrDefault(each => !each.IsClosed) is { } moved)
        {
            Warnings.Add($"account numbers change, starting with {moved.Name} ({moved.Id}). Use names in lists and "
                + "scripts, or they will pay the wrong account.");
        }

        if (Count > Limits.ImportedAccounts)
        {
            Warnings.Add($"one import takes at most {Limits.ImportedAccounts:N0} accounts. Split the list, repeat its "
                + "first two lines in each part, and import guardians and collectors first.");
        }
    }

    public string Csv { get; }

    public int Count { get; }

    /// <summary>What the list leaves out or changes, and what the treasurer must check.</summary>
    public List<string> Warnings { get; } = [];

    private void WarnOf(Func<Account, bool> applies, string text)
    {
        if (_ledger.Accounts.Any(applies))
        {
            Warnings.Add($"{text}: {string.Join(", ", _ledger.Accounts.Where(applies).Select(each => each.Name))}.");
        }
    }

    private string[] RowOf(Account account)
    {
        string name = NameOf(account.Id);
        string displayName = Wording.Plain(account.Mandate.DisplayName).Replace('\ufffd', '?');
        Money balance = new(Math.Min(account.Balance.Minor, Limits.AmountMinor));
        (bool Applies, string Text)[] changes =
        [
            (name != account.Name, $"a new account cannot have this name, so it becomes {name}."),
            (displayName != account.Mandate.DisplayName, "unprintable characters in its display name become '?'."),
            (balance != account.Balance, $"an account opens with at most {balance}. Deposit the remaining "
                + $"{new Money(account.Balance.Minor - balance.Minor)} after the import."),
            (!account.Mandate.Approvals.IsEmpty, "its guardians' open approvals are left out."),
        ];
        Warnings.AddRange(changes.Where(each => each.Applies).Select(each => $"{account.Name}: {each.Text}"));
        return
        [
            name, ClosingTitle.Escape(displayName), $"{balance}", $"{account.CreditLimit}", GuardiansOf(account),
            AllowanceOf(account),
        ];
    }

    // The threshold is never lowered, which would let fewer people take the account than its owner agreed to.
    private string GuardiansOf(Account account)
    {
        Setting.Guardians guardians = account.Mandate.Guardians;
        bool isRecoverable = _ledger.IsRecoverable(account);
        if (guardians.Members.Any(IsClosed))
        {
            string closed = string.Join(", ", guardians.Members.Where(IsClosed).Select(id => _ledger.Find(id)!.Name));
            Warnings.Add($"{account.Name}: closed guardians are left out ({closed})."
                + (isRecoverable ? null : " Too few remain to approve anything, so it starts without guardians."));
        }

        // Without "of", a first guardian of that name would be read as the keyword.
        string names = string.Join(' ', guardians.Members.Where(id => !IsClosed(id)).Select(NameOf));
        return isRecoverable ? $"{guardians.Threshold} of {names}" : string.Empty;
    }

    // An IMPORT block has room for one allowance.
    private string AllowanceOf(Account account)
    {
        string? cell = null;
        foreach ((int collector, Allowance allowance) in account.Mandate.Allowances
            .Where(each => each.Value.Remaining != Money.Zero).OrderByDescending(each => each.Value.Remaining.Minor))
        {
            string lost = $"{account.Name}: the allowance of {allowance.Remaining} for {_ledger.Find(collector)!.Name}";
            if (IsClosed(collector))
            {
                Warnings.Add($"{lost} is left out, because that account is closed.");
            }
            else if (cell is not null)
            {
                Warnings.Add($"{lost} is left out, because only the largest is imported. Its owner can grant it "
                    + $"again: allow {NameOf(collector)} {allowance.Remaining}");
            }
            else
            {
                // Without the colon, a collector named USD would be read as a currency.
                cell = $"{NameOf(collector)}: {allowance.Remaining}";
            }
        }

        return cell ?? string.Empty;
    }

    private bool IsClosed(int id) => _ledger.Find(id)!.IsClosed;

    private string NameOf(int id) => _ledger.Find(id)!.Name is var name && ClientName.IsFree(name)
        ? name
        : Enumerable.InfiniteSequence(1, 1).Select(n => $"account-{id}-{n}").First(each => !_ledger.HasName(each));
}
