using Blockchain.Bank.Contracts;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Core;
using static Blockchain.Bank.Treasurer.Downloads.DownloadStates;

namespace Blockchain.Bank.Treasurer.Downloads;

/// <summary>Says of each row of money out whether it is withdrawn, needs a withdrawal, or returns a payment.</summary>
internal sealed class OutgoingRows(Matching matching, IncomingRow[] incoming)
{
    private const int MaxOffered = 3;
    private const string Unfiltered = "unfiltered";
    private const string FromOpening =
        " If it returns one that the opening balances include, it is a payout, which that member must withdraw.";

    private const string Undo = "It needs a withdrawal after all";

    private readonly ILookup<string, MoneyEntry> _payouts = matching.Book.Withdrawals.ToLookup(each => each.Key);
    private readonly ILookup<decimal, MoneyEntry> _withdrawals = matching.Book.Withdrawals.Reverse()
        .Where(each => !PayoutKeys.Is(each.Key) && !matching.Tied.Contains(each.Id)).ToLookup(each => each.Amount);

    private readonly ReturnedPayments _returned = new(matching, incoming);

    /// <summary>What the rows so far need withdrawn or given back.</summary>
    public decimal Owing { get; private set; }

    /// <summary>Rows with one date and amount share their keys, so they are matched together.</summary>
    public List<DownloadRow> Describe(IEnumerable<DownloadLine> lines)
    {
        List<DownloadRow> rows = [];
        foreach (IGrouping<string, DownloadLine> equal in lines.GroupBy(line => RowIds.FactsOf(line.Id)))
        {
            List<DownloadLine> open = [];
            foreach (DownloadLine line in equal.OrderBy(line => line.Id, StringComparer.Ordinal))
            {
                if (Decided(line) is { } row)
                {
                    rows.Add(row);
                }
                else
                {
                    open.Add(line);
                }
            }

            rows.AddRange(MatchByKey(open, equal.Count()));
        }

        return rows;
    }

    private static string Describe(MoneyEntry withdrawal) => $"{withdrawal.Account} withdrew on {withdrawal.Booked:O}"
        + (withdrawal.Memo is "" ? null : $", \"{withdrawal.Memo}\"");

    private static Answer LeaveOut(DownloadLine line) =>
        new("It needs no withdrawal: leave it out", new Decision(line.Id) { Shares = [] });

    private DownloadRow? Decided(DownloadLine line)
    {
        Decision decision = matching.DecisionOf(line);
        string[] seen = decision.Seen ?? [];

        // The payment that it was said to return counts again.
        IEnumerable<Decision> payments = seen.Select(matching.Find).OfType<Decision>()
            .Where(e => decision.Returns is not null && e.Shares is [] && !seen.Contains(ReturnedPayments.WasLeftOut))
            .Select(each => each with { Shares = null });
        Answer[] undo = [new(Undo, [new Decision(line.Id) { Seen = [.. seen, Unfiltered] }, .. payments])];
        if (matching.EntriesOf(decision.Ties).FirstOrDefault(matching.Claim) is { } withdrawal)
        {
            return line.As(Withdrawn, $"{Describe(withdrawal)}.") with { Answers = undo };
        }

        if (decision.Shares is null)
        {
            return line.Filtered is null || seen.Contains(Unfiltered) ? null
                : Ask(line, _returned.Find(line)) ?? line.AsFiltered() with { Answers = undo };
        }

        // If the payment's row is here too, that one asks for it.
        MoneyEntry[] due =
            [.. matching.EntriesOf(decision.Returns).Where(each => each.Net > 0 && matching.Claim(each))];
        Share[] excess = Array.ConvertAll(due, each => new Share(each.Account, each.Net));
        Owing += excess.Sum(each => each.Amount);
        return due is []
            ? line.As(LeftOut, decision.Returns is null ? null : "it returns a payment.") with { Answers = undo }
            : line.As(GiveBack, IncomingRow.AskToGiveBack(excess, due, isWaiting: false)) with
            {
                Ties = [.. due.Select(each => each.Id)],
                Answers = undo,
            };
    }

    /// <param name="count">Including the decided rows, which may have had keys.</param>
    private IEnumerable<DownloadRow> MatchByKey(List<DownloadLine> open, int count)
    {
        if (open is not [{ Date: { } date, Amount: { } amount }, ..])
        {
            return [];
        }

        string[] keys = [.. Enumerable.Range(1, count).Select(number => PayoutKeys.Of(date, -amount, number))];

        // A key does not say which of the rows it was for, unless there is one for each.
        bool areAllWithdrawn = keys.Count(key => Find(key) is not null) >= open.Count;
        Dictionary<string, DownloadRow> others = open.Select(line => areAllWithdrawn ? null : Doubted(line))
            .OfType<DownloadRow>().ToDictionary(row => row.Id);
        HashSet<string> free = [.. keys];
        (DownloadLine Line, string? Key)[] payouts =
        [
            .. open.Where(line => !others.ContainsKey(line.Id))
                .Select(line => (line, matching.DecisionOf(line).Seen?.FirstOrDefault(free.Remove))),
        ];
        Queue<string> unclaimed = new(keys.Where(free.Contains));
        Queue<MoneyEntry> spare =
            new(unclaimed.Skip(payouts.Count(each => each.Key is null)).Select(Find).OfType<MoneyEntry>());
        return others.Values.Concat(
            from payout in payouts
            let key = payout.Key ?? unclaimed.Dequeue()
            let found = Find(key) ?? (payout.Key is null && spare.Count > 0 ? spare.Dequeue() : null)
            select found is null ? Payout(payout.Line, key) : Repeated(payout.Line, found));

        MoneyEntry? Find(string key) => _payouts[key].FirstOrDefault(each => each.Amount == -amount);
    }

    // Two accounts may have followed a link at once, before either could see the other's withdrawal.
    private DownloadRow Repeated(DownloadLine line, MoneyEntry found) =>
        _payouts[found.Key].Where(each => each.Amount == found.Amount).ToArray() is [_, _, ..] all
        && matching.DecisionOf(line) is var decision && decision.Seen?.Contains(all[^1].Id) != true
            ? line.As(Undecided, $"this payout is withdrawn more than once: {string.Join("; ", all.Select(Describe))}. "
                + "Enter its amount as cash for each account whose money it was not.") with
            {
                Answers = [new("I have done that", decision with { Seen = [.. decision.Seen ?? [], all[^1].Id] })],
            }
            : line.As(Withdrawn, $"{Describe(found)}.");

    private DownloadRow Payout(DownloadLine line, string key)
    {
        Owing -= line.Amount!.Value;
        string memo = string.Concat($"{line.Date:O} {line.Memo}".EnumerateRunes().Take(Limits.MemoCharacters));
        Decision claim = new(line.Id) { Seen = [.. (matching.DecisionOf(line).Seen ?? []).Union([key])] };
        string? text = matching.Payers.Find(line.Payer) is { } account and not (Payers.Ask or Payers.LeftOut)
            ? $"it went to a payer of {account}. If it was that account's money, only {account} may follow the link."
            : null;
        return line.As(Withdraw, text) with
        {
            Answers = [LeaveOut(line)],
            Payout = new(key, memo.TrimEnd(), claim),
        };
    }

    /// <returns>Null for a row that is certainly a payout.</returns>
    private DownloadRow? Doubted(DownloadLine line)
    {
        (DateOnly date, decimal amount) = (line.Date!.Value, -line.Amount!.Value);
        string[] seen = matching.DecisionOf(line).Seen ?? [];
        (bool IsCertain, string Doubt)? opening = matching.FindOpening(line, account: null);
        if (opening is { IsCertain: true, Doubt: var doubt } && !seen.Contains(doubt))
        {
            return line.As(LeftOut, "the opening balances include it.") with
            {
                Answers = [new(Undo, new Decision(line.Id) { Seen = [.. seen, doubt] })],
            };
        }

        if (matching.StaleFor(line).FirstOrDefault(
            each => !seen.Contains(each.Id) && (each.Shares is [] || each.Ties is [_, ..])) is { } stale)
        {
            return Ask(line, [(stale.Id, new("It is that row", stale with { Id = line.Id }))], Matching.Recall(stale));
        }

        IEnumerable<(string, Answer?)> withdrawals = _withdrawals[amount]
            .TakeWhile(each => each.Booked.DayNumber >= date.DayNumber - ReturnedRows.MaxDaysFromPayout)
            .OrderBy(each => Math.Abs(each.Booked.DayNumber - date.DayNumber)).Take(MaxOffered)
            .Select(each =>
                (each.Id, (Answer?)new($"It is what {Describe(each)}", new Decision(line.Id) { Ties = [each.Id] })));
        return Ask(
            line, withdrawals.Concat(_returned.Find(line)).Concat(opening is var (_, id) ? [(id, null)] : []));
    }

    /// <returns>Null if the treasurer has dismissed every doubt.</returns>
    private DownloadRow? Ask(DownloadLine line, IEnumerable<(string Id, Answer? Answer)> doubts, string? text = null)
    {
        string[] seen = matching.DecisionOf(line).Seen ?? [];
        (string Id, Answer? Answer)[] open = [.. doubts.Where(each => !seen.Contains(each.Id))];
        Answer payout = new(
            text is null ? "It is a payout that is not withdrawn yet" : "It is a payout, and another row",
            new Decision(line.Id) { Seen = [.. seen, .. open.Select(each => each.Id)] });
        return open is [] ? null
            : line.As(Undecided, text ?? "the books may have this money out already, or it may return a payment."
                + (open.Any(each => each.Answer is null) ? FromOpening : null)) with
            {
                Answers = [.. open.Select(each => each.Answer).OfType<Answer>(), payout, LeaveOut(line)],
            };
    }
}
