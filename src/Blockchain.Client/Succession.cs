using Blockchain.Bookkeeping.Statements;
using Blockchain.Client.Application;
using Blockchain.Client.Files;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client;

/// <summary>What a member must know before moving from an earlier ledger to its successor.</summary>
/// <param name="ClosingBalance">According to the member's own copy; null if that does not show it.</param>
/// <param name="Remarks">How that copy compares with the successor's opening balances.</param>
/// <param name="Lost">What does not carry over.</param>
/// <param name="MovesTo">Where the claim will move the old folder; null if it is not in the way.</param>
public sealed record SuccessionNotice(
    string? ClosingBalance, string OpeningBalance, bool Agrees, IReadOnlyList<string> Remarks,
    IReadOnlyList<string> Lost, string? MovesTo = null);

/// <summary>Compares a new ledger with the member's own copy of an earlier one. No block links the two, and the old
/// bank's key may have leaked, so that copy is the member's only evidence.</summary>
public sealed class Succession(string data, string name)
{
    private const int MaxNamed = 5;

    private static readonly string[] AlwaysLost =
    [
        "Idempotency keys: a payment or list that you repeat is paid again.",
        "Pending transfers, and any that were still being sent: enter one again only if the old bank did not pay it.",
        "Unpaid dues: they have to be collected again, unless they were paid by hand or forgiven.",
    ];

    private readonly Dictionary<int, Block.Open> _opened = [];
    private readonly Dictionary<string, Money> _openings = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Takes the next blocks of the new ledger.</summary>
    public void Add(IEnumerable<Block> blocks)
    {
        foreach (Block block in blocks)
        {
            if (block is Block.Open open)
            {
                _opened[open.Account] = open;
                _openings[open.Name] = open.Deposit;
            }
            else if (block is ImportBlock { Terms: var terms } && _opened.GetValueOrDefault(terms.Account) is { } first)
            {
                _openings[first.Name] = new Money(first.Deposit.Minor - terms.Debt.Minor);
            }
        }
    }

    /// <param name="isInTheWay">Whether the old account is still in the folder that the claim needs.</param>
    /// <returns>Null if this device has no earlier account of the name.</returns>
    /// <exception cref="StoreFaultException">The old account's client is running.</exception>
    public SuccessionNotice? Describe(ClaimTerms terms, bool isInTheWay) => isInTheWay
        ? Read(data, terms).Notice with { MovesTo = EarlierLedgers.NextFolder(data, name) }
        : EarlierLedgers.Of(data, name).Select(each => Read(each, terms)).OrderBy(each => each.LatestMs)
            .LastOrDefault().Notice;

    private static IEnumerable<string> ListPending(ClientFolder old) =>
        from transfer in old.OpenIntents
        where !old.Ledger.TryFind(transfer.Id, out _, out _)
        let origin = old.IntentOrigins[transfer.Id].Abandon(transfer, old.Ledger)
        let names = new HeldTransfer(transfer, origin, old.Identity.Name, HoldState.OtherHistory).Names
        select $"Pending: {names.Of(transfer)}{Detail("memo", transfer.Memo)}{Detail("key", transfer.PaymentKey)}.";

    private static IEnumerable<string> ListUnpaid(ClientFolder old, Account own)
    {
        OwedFile decisions = new(old.Path);
        return from row in OwedRow.All(old.Ledger, each => each.Payer == own.Id || each.Collector == own.Id)
               where !decisions.IsForgiven(row.Payer, row.Key)
               select $"Unpaid: {row.Amount} from {row.Payer} to {row.Collector}{Detail("key", row.Key)}."
                   + row.DescribeHold();
    }

    private static IEnumerable<string> ListLostTerms(ClaimTerms before, ClaimTerms now)
    {
        foreach ((Party collector, Money remaining) in before.Allowances.Where(each => each.Remaining != Money.Zero)
            .ExceptBy(now.Allowances.Select(each => each.Collector.Name), each => each.Collector.Name))
        {
            yield return $"Your allowance of {remaining} for {collector.Name}"
                + (collector.IsClosed ? ", whose account is closed." : ": grant it again if you still want it.");
        }

        HashSet<string> guardians = [.. before.Guardians.Select(each => each.Name)];
        string[] closed = [.. before.Guardians.Where(each => each.IsClosed).Select(each => each.Name)];
        string[] kept = [.. now.Guardians.Select(each => each.Name)];
        if (before.Threshold != now.Threshold || !guardians.SetEquals(kept.Union(closed)))
        {
            yield return "Your choice of guardians, which was "
                + (before.Threshold == 0 ? "none." : $"any {before.Threshold} of {string.Join(", ", guardians)}.");
        }
        else if (closed.Except(kept).ToArray() is [_, ..] dropped)
        {
            yield return $"Guardians whose accounts are closed: {string.Join(", ", dropped)}. The others carry over.";
        }

        if (before.CreditLimit != now.CreditLimit)
        {
            yield return $"Your credit limit of {before.CreditLimit}.";
        }
    }

    private static IEnumerable<string> Conclude(LedgerState old, bool agrees, Money opening, Money now)
    {
        if (agrees)
        {
            yield return "Every opening balance matches your copy of the old ledger.";
        }

        DateTime last = Period.TimeOf(Math.Max(old.Bookings.LatestMs, old.Bookings.LatestPayerMs));
        yield return $"The old balance is from your copy, which ends on {last:yyyy-MM-dd} (UTC) after {old.Count} "
            + "records, and shows no later payments or dues.";
        if (!agrees)
        {
            yield return "If the treasurer's closing list is newer, your copy may just be behind: ask for "
                + "your statement. Otherwise, ask the treasurer to explain each difference.";
        }

        if (now != opening)
        {
            yield return $"Since the new ledger opened, your balance has changed to {now}. Check its history.";
        }
    }

    private static string Detail(string label, string text) => text is "" ? text : $", {label} '{Wording.Plain(text)}'";

    private (SuccessionNotice Notice, long LatestMs) Read(string directory, ClaimTerms terms)
    {
        Money opening = _openings.GetValueOrDefault(name, terms.Balance);
        try
        {
            using ClientFolder old = ClientFolder.Open(directory, name, bank: null);
            LedgerState ledger = old.Ledger;
            if (ledger.Find(old.Identity.Id) is not { } own)
            {
                return Unknown("Your copy of the old ledger ends before your account was opened.", ListPending(old));
            }

            string[] differences = [.. ListDifferences(ledger, own, opening)];
            string[] lost =
            [
                .. ListPending(old), .. ListUnpaid(old, own), .. ListLostTerms(ClaimTerms.Of(own, ledger), terms),
                .. ListLostNumbers(ledger), .. AlwaysLost,
            ];
            string[] remarks = [.. differences, .. Conclude(ledger, differences.Length == 0, opening, terms.Balance)];
            bool agrees = differences.Length == 0 && terms.Balance.Minor >= opening.Minor;
            return (new($"{own.Balance}", $"{opening}", agrees, remarks, lost), ledger.Bookings.LatestMs);
        }
        catch (Exception fault) when (fault is IntegrityException || (fault is StoreFaultException store
            && !FolderLock.IsConflict(ClientFolder.PathOf(directory, name), store)))
        {
            return Unknown($"Your old balance and pending transfers cannot be read: {fault.Message.TrimEnd('.')}.", []);
        }

        (SuccessionNotice, long) Unknown(string why, IEnumerable<string> pending) => (
            new(null, $"{opening}", false, [why, "Ask the treasurer for your statement."], [.. pending, .. AlwaysLost]),
            0);
    }

    private string[] ListLostNumbers(LedgerState old) =>
        _opened.Values.Any(open => old.Find(open.Account) is { } before && before.Name != open.Name)
            ? ["Account numbers: some now mean another account, so use names in lists and scripts."]
            : [];

    private IEnumerable<string> ListDifferences(LedgerState old, Account own, Money opening)
    {
        if (opening.Minor - own.Balance.Minor is not 0 and var change)
        {
            yield return $"Your opening balance is {new Money(Math.Abs(change))} {(change > 0 ? "higher" : "lower")} "
                + "than in your copy of the old ledger.";
        }

        string[] others =
        [
            .. old.Accounts.Where(each => !each.IsClosed).Select(each => each.Name)
                .Concat(_openings.Keys).Except([name], _openings.Comparer)
                .Where(each => !_openings.TryGetValue(each, out Money now) || now != old.FindNamed(each)?.Balance),
        ];
        if (others.Length > 0)
        {
            yield return "Other accounts that are missing, new or have a different balance: "
                + string.Join(", ", others.Take(MaxNamed))
                + (others.Length > MaxNamed ? $" and {others.Length - MaxNamed} more." : ".");
        }
    }
}
