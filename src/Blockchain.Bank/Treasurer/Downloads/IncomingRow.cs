using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;
using static System.FormattableString;
using static Blockchain.Bank.Treasurer.Downloads.DownloadStates;
using static Blockchain.Bank.Treasurer.Downloads.Share;

namespace Blockchain.Bank.Treasurer.Downloads;

/// <summary>A row of money in, or one that cannot be read. It compares whose money the row is with what its deposits
/// have given each of them. The difference is ready, is to be given back, or is a question.</summary>
internal sealed class IncomingRow(DownloadLine line, Matching matching)
{
    private const string Misread = "misread";
    private const string Split = "(split)";
    private const string Mistied = "The books' deposit is for another row";
    private const string Further = "It is a further payment";

    private bool _hasLostTie;

    public DownloadLine Line => line;

    public Decision Decision { get; } = matching.DecisionOf(line);

    public List<MoneyEntry> Deposits { get; } = [];

    /// <summary>Whose money it is; null if the treasurer must say.</summary>
    public Share[]? Target =>
        Deposits.Exists(each => matching.Returned.Contains(each.Id)) ? []
        : Decision.Shares is { } chosen && (chosen is [] || (Sum(chosen) == line.Amount && !IsOdd)) ? chosen
        : Deposits is not [] ? (Booked() is var booked && (Sum(booked) == line.Amount || IsOdd) ? booked : null)
        : line.Filtered is not null ? []
        : IsOdd ? null
        : Matching.SharesOf(matching.Payers.Find(line.Payer), line);

    public string[] Ties => [.. Deposits.Select(each => each.Id)];

    public bool IsReturned => matching.ReturnedRows.Contains(line.Id) || Ties.Any(matching.Returned.Contains);

    /// <summary>Whether its member has received it as a part of the opening balance.</summary>
    public bool IsInOpening => Deposits is []
        && matching.FindOpening(line, Target?.FirstOrDefault()?.Account) is var (isCertain, doubt)
        && (Decision.Shares is [] || (isCertain && !HasSeen(doubt)));

    private bool IsOdd => line.Problem is not null;

    public void Claim(IEnumerable<MoneyEntry> deposits)
    {
        foreach (MoneyEntry deposit in deposits)
        {
            bool isOwn = matching.Claim(deposit);
            _hasLostTie |= !isOwn;
            Deposits.AddRange(isOwn ? [deposit] : []);
        }
    }

    public bool HasSeen(string doubt) => Decision.Seen?.Contains(doubt) == true;

    /// <summary>What its members have not received.</summary>
    public Share[] Missing() => Difference(Target ?? [], Booked());

    /// <summary>What they have received, and must give back.</summary>
    public Share[] Excess() => Target is { } target ? Difference(Booked(), target) : [];

    /// <summary>Call it once all rows have claimed their deposits.</summary>
    /// <param name="unexplained">The deposits of other lists that no row has claimed.</param>
    public DownloadRow Describe(BookedRows unexplained)
    {
        (Share[]? target, Share[] missing) = (Target, Missing());
        DownloadRow row = line.As(Undecided) with
        {
            Shares = target,
            Ties = Deposits is [] ? null : Ties,
            Seen = Decision.Seen,
        };
        if (Excess() is [_, ..] excess)
        {
            string text = AskToGiveBack(excess, Deposits, missing is not []);
            return row with { Status = GiveBack, Text = text, Answers = Untie(row, Mistied) };
        }

        // Leaving a row out takes nothing back from a deposit that it has not been matched with.
        if (target is [] && Deposits is [] && line is { Problem: null, Filtered: null }
            && FindTwins(unexplained, [new(matching.Payers.Find(line.Payer) ?? "", line.Amount!.Value)])
                is [_, ..] made)
        {
            return AskAboutTwins(row, made);
        }

        if (target is not null && missing is [])
        {
            return Booked() is not [] ? row with { Status = DepositedBefore, Answers = Untie(row, Further) }
                : line.Filtered is not null && Decision.Shares is null ? line.AsFiltered()
                : row with { Status = LeftOut };
        }

        (bool IsCertain, string Doubt)? opening = matching.FindOpening(line, target?.FirstOrDefault()?.Account);
        opening = opening is { Doubt: var doubt } && HasSeen(doubt) ? null : opening;
        string[] stale = [.. matching.StaleFor(line).Select(each => each.Id).Where(id => !HasSeen(id))];
        MoneyEntry[] reversed = [.. Deposits.Where(each => each.Net < each.Amount && !HasSeen(each.Id)
            && (target is null || missing.Any(share => share.Account == each.Account)))];

        // Whoever chooses the shares after reading these has answered them.
        row = Dismissing(row, [.. stale.Concat(reversed.Select(e => e.Id)).Append(opening?.Doubt).OfType<string>()]);
        return opening is { IsCertain: true } && Deposits is []
                ? row with { Status = LeftOut, Shares = [], Text = "the opening balances include it." }
            : IsOdd ? Ask(row, $"{line.Problem} If that money has come in, enter it by hand, and check the file again. "
                + "If it has gone out, withdraw it, and leave the row out.")
            : target is null && Deposits is [] ? AskWhoPaid(row with { Seen = Decision.Seen })
            : reversed is not [] || target is null ? AskAboutRest(row, reversed)
            : FindTwins(unexplained, missing) is [_, ..] twins ? AskAboutTwins(row, twins)
            : missing.FirstOrDefault(share => matching.Accounts.GetValueOrDefault(share.Account)?.IsClosed != false)
                is { } gone ? Ask(row, $"the account of {gone.Account} is closed. Choose another, such as the group's.")
            : line.Doubt is not null && !HasSeen(Misread) ? Confirm(Dismissing(row, [Misread]), line.Doubt)
            : opening is not null ? Confirm(row, "the opening balances may include this row.")
            : stale is not [] ? Confirm(row, Matching.Recall(matching.Find(stale[0])!))
            : _hasLostTie && Decision.Shares is null ? Confirm(row, "its deposit is tied to another row too.")
            : Booked() is [] ? row with { Status = Ready }
            : row with { Status = Ready, Text = Invariant($"only the missing {Sum(missing):0.00} will be deposited.") };
    }

    public static string AskToGiveBack(Share[] excess, IReadOnlyList<MoneyEntry> deposits, bool isWaiting) =>
        string.Join(" and ",
            from share in excess
            let deposit = deposits.Where(each => each.Account == share.Account).MaxBy(each => each.Net)
            select Invariant($"{share.Account} must give back {share.Amount} of the deposit with the date ")
                + $"{deposit.Date ?? deposit.Booked:O}")
        + (isWaiting ? ". Then check the file again, to deposit the row." : ".");

    private static DownloadRow Dismissing(DownloadRow row, string[] doubts) =>
        doubts is [] ? row : row with { Seen = [.. row.Seen ?? [], .. doubts] };

    private Share[] Booked() => Share.Of(Deposits);

    private Decision Choosing(DownloadRow row, Share[]? shares) =>
        new(line.Id) { Shares = shares, Ties = row.Ties, Seen = row.Seen };

    // Only the deposits that this very row has made are beyond doubt.
    private Answer[]? Untie(DownloadRow row, string label) =>
        Deposits.Exists(each => PageKeys.RowOf(each.Key) == (matching.Prefix, line.Line)) ? null
        : [new(label, new Decision(line.Id) { Seen = [.. Decision.Seen ?? [], .. row.Ties!] })];

    private DownloadRow Ask(DownloadRow row, string text, params Answer[] answers) =>
        row with { Text = text, Answers = [.. answers, new("Leave it out", Choosing(row, []))] };

    private DownloadRow AskWhoPaid(DownloadRow row) => HasSeen(Split) ? Ask(row, "Give each member's share.") : row with
    {
        Status = NewPayer,
        PayerForm = matching.Payers.Find(line.Payer) is null ? Payers.FormOf(line.Payer) : null,
    };

    private DownloadRow Confirm(DownloadRow row, string text) =>
        Ask(row, text, new Answer("Deposit it", Choosing(row, row.Shares)));

    private DownloadRow AskAboutRest(DownloadRow row, MoneyEntry[] reversed)
    {
        (Share[] booked, decimal amount) = (Booked(), line.Amount!.Value);
        decimal rest = amount - Sum(booked);
        string back = string.Concat(
            reversed.Select(each => Invariant($"{each.Account} has given back {each.Amount - each.Net}. ")));
        List<Answer> answers = [];
        if (Deposits.Select(each => each.Account).Distinct().ToArray() is [var only])
        {
            answers.Add(new(Invariant($"The whole {amount} is for {only}"), Choosing(row, [new(only, amount)])));
        }

        if (rest > 0)
        {
            Share[] shares = booked is [] ? [] : [.. booked, new(Payers.LeftOut, rest)];
            answers.Add(new(Invariant($"Leave {rest} out"), Choosing(row, shares)));
        }

        return row with
        {
            Text = Invariant($"{back}The books have {Sum(booked):0.00} for this row of {amount}. Whose money is it?"),
            Answers = [.. answers, .. Untie(row, Mistied) ?? []],
        };
    }

    private MoneyEntry[][] FindTwins(BookedRows unexplained, Share[] missing)
    {
        IEnumerable<MoneyEntry[]> tied = matching.StaleFor(line)
            .Where(stale => Booked() is [] || Ties.Intersect(stale.Ties ?? []).Any())
            .Select(stale => matching.EntriesOf(stale.Ties).Where(matching.IsFree).ToArray());
        IEnumerable<MoneyEntry[]> alike = missing.Select(each => each.Amount).Prepend(Sum(missing)).Distinct()
            .SelectMany(amount =>
                unexplained.Resembling(line.Date!.Value, amount, line.Memo, missing.Select(each => each.Account)));
        return
        [
            .. tied.OrderByDescending(twin => twin.Length).Concat(alike)
                .Where(twin => !twin.All(each => HasSeen(each.Id) || (each.Net == 0 && Target is [])))
                .DistinctBy(twin => twin[0].Id).Take(Matching.MaxOffered),
        ];
    }

    private DownloadRow AskAboutTwins(DownloadRow row, MoneyEntry[][] twins)
    {
        IEnumerable<Answer> ties = twins.Select(twin => new Answer(
            $"It is the {BookedRows.Describe(twin)}",
            Choosing(row, Decision.Shares) with { Ties = [.. Ties, .. twin.Select(each => each.Id)] }));
        DownloadRow further = Dismissing(row, [.. twins.SelectMany(twin => twin).Select(each => each.Id)]);
        return row with
        {
            Text = "the books have a deposit that may be this row, and that no other row here accounts for.",
            Answers =
                [.. ties, new(row.Shares is [] ? "It is another row" : Further, Choosing(further, row.Shares))],
        };
    }
}
