using Blockchain.Bank.Contracts;

namespace Blockchain.Bank.Treasurer.Downloads;

/// <summary>What the rows of one download are matched with: the ledger's entries, and the treasurer's decisions. Each
/// entry belongs to at most one row.</summary>
internal sealed class Matching
{
    /// <summary>How many entries one question offers.</summary>
    public const int MaxOffered = 10;

    private readonly StoredDownloads _stored;
    private readonly Dictionary<string, Decision> _decisions;
    private readonly ILookup<string, Decision> _stale;
    private readonly Dictionary<string, MoneyEntry> _entries;
    private readonly HashSet<string> _claimed = [];

    /// <param name="prefix">That of the keys of the download's deposits.</param>
    public Matching(DownloadLine[] lines, string prefix, MoneyBook book, StoredDownloads stored)
    {
        (Prefix, Book, _stored, Payers) = (prefix, book, stored, new Payers(stored.Choices.Payers));
        Decision[] decisions = stored.Decisions ?? [];
        _decisions = decisions.DistinctBy(each => each.Id).ToDictionary(each => each.Id);
        Lines = RowIds.Adopt(lines, decisions);
        _stale = decisions.ExceptBy(Lines.Select(line => line.Id), each => each.Id)
            .ToLookup(each => RowIds.FactsOf(each.Id));
        _entries = book.Deposits.Concat(book.Withdrawals).ToDictionary(each => each.Id);
        Accounts = book.Accounts.ToDictionary(each => each.Name);
        Tied = [.. decisions.SelectMany(each => each.Ties ?? [])];
        Returned = [.. decisions.SelectMany(each => each.Returns ?? [])];
        ReturnedRows = [.. decisions.Where(each => each.Returns is not null).SelectMany(each => each.Seen ?? [])];
    }

    public DownloadLine[] Lines { get; }

    public string Prefix { get; }

    public MoneyBook Book { get; }

    public Payers Payers { get; }

    public Dictionary<string, MoneyAccount> Accounts { get; }

    /// <summary>The entries that are tied to a row of any download.</summary>
    public HashSet<string> Tied { get; }

    /// <summary>The deposits whose money has gone back to its payer.</summary>
    public HashSet<string> Returned { get; }

    /// <summary>The rows whose money has.</summary>
    public HashSet<string> ReturnedRows { get; }

    /// <summary>The first day that a row so far has not been after; null for none.</summary>
    public FirstDay? FirstDay { get; private set; }

    /// <summary>The decisions about the rows of other downloads.</summary>
    public IEnumerable<Decision> Stale => _stale.SelectMany(each => each);

    public Decision? Find(string id) => _decisions.GetValueOrDefault(id);

    public Decision DecisionOf(DownloadLine line) => Find(line.Id) ?? new Decision(line.Id)
    {
        Shares = line.Problem is null ? SharesOf(_stored.Choices.Rows.GetValueOrDefault(line.FormerId), line) : null,
    };

    /// <summary>The decisions about rows with this one's date and amount that the file does not have. A cell of the
    /// row may have changed since.</summary>
    public IEnumerable<Decision> StaleFor(DownloadLine line) => _stale[RowIds.FactsOf(line.Id)].Take(MaxOffered);

    public static string Recall(Decision stale) => "you have " + stale.Shares switch
    {
        [] => "left out",
        null => "decided on",
        var shares => $"given {string.Join(" and ", shares.Select(each => each.Account).Except([""]))}",
    } + " a row with this date and amount, but its other cells differed.";

    /// <returns>Null if the account is no choice.</returns>
    public static Share[]? SharesOf(string? account, DownloadLine line) => account switch
    {
        null or Payers.Ask => null,
        Payers.LeftOut => [],
        _ => [new(account, line.Amount.GetValueOrDefault())],
    };

    /// <summary>Skips those that the ledger has lost in a restore.</summary>
    public IEnumerable<MoneyEntry> EntriesOf(string[]? ids) =>
        (ids ?? []).Distinct().Select(_entries.GetValueOrDefault).OfType<MoneyEntry>();

    public bool IsFree(MoneyEntry entry) => !_claimed.Contains(entry.Id);

    /// <returns>False if another row has it.</returns>
    public bool Claim(MoneyEntry entry) => _claimed.Add(entry.Id);

    /// <summary>Whether the opening balances have a row's money. On the day of their import, they may. That day
    /// is in UTC, so the treasurer's may have been the one before.</summary>
    /// <param name="account">Null if the row has none yet.</param>
    /// <returns>Null if they do not.</returns>
    public (bool IsCertain, string Doubt)? FindOpening(DownloadLine line, string? account)
    {
        MoneyAccount? owner = Accounts.GetValueOrDefault(account ?? "") ?? Book.Accounts.FirstOrDefault();
        if (owner?.Imported is not { } imported || !(line.Date <= imported))
        {
            return null;
        }

        FirstDay? chosen = _stored.FirstDays?.FirstOrDefault(each => each.Imported == imported);
        FirstDay day = chosen ?? new(imported, imported);
        FirstDay = FirstDay is null || line.Date < day.Day ? day : FirstDay;
        bool isCertain = line.Date < (chosen?.Day ?? imported.AddDays(-1));
        return line.Date >= chosen?.Day ? null : (isCertain, $"opening {imported:O}");
    }
}
