using System.Text.Json.Serialization;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Treasurer.Sheets;

namespace Blockchain.Bank.Treasurer.Downloads;

/// <summary>What the treasurer has said about one row. A later one with the same ID replaces it.</summary>
/// <param name="Id">That of a <see cref="DownloadLine"/>, or one that a <see cref="HandDeposit"/> offers.</param>
internal sealed record Decision(string Id)
{
    /// <summary>Whose money the row is. Empty leaves it out, and null leaves that to its entries or its payer.
    /// </summary>
    public Share[]? Shares { get; init; }

    /// <summary>The deposits or the withdrawal that the row is.</summary>
    public string[]? Ties { get; init; }

    /// <summary>The deposits whose money an outgoing row returns.</summary>
    public string[]? Returns { get; init; }

    /// <summary>The entries that the row is not, and the other doubts that the treasurer has dismissed.</summary>
    public string[]? Seen { get; init; }
}

/// <param name="Account">Empty for a part that is not a deposit.</param>
[JsonNumberHandling(JsonNumberHandling.WriteAsString | JsonNumberHandling.AllowReadingFromString)]
internal sealed record Share(string Account, decimal Amount)
{
    /// <summary>What each account still has of some deposits.</summary>
    public static Share[] Of(IEnumerable<MoneyEntry> deposits) =>
        Difference([.. deposits.Select(each => new Share(each.Account, each.Net))], []);

    /// <summary>What each account has in one list beyond its shares in the other.</summary>
    public static Share[] Difference(Share[] more, Share[] less) => more is [] ? [] :
    [
        .. more.Concat(less.Select(each => each with { Amount = -each.Amount }))
            .GroupBy(each => each.Account, (account, all) => new Share(account, all.Sum(each => each.Amount)))
            .Where(each => each is { Amount: > 0, Account: not Payers.LeftOut }),
    ];

    public static decimal Sum(Share[] shares) => shares.Sum(each => each.Amount);
}

/// <summary>An answer that takes one press, and the decisions that it stands for.</summary>
internal sealed record Answer(string Label, params Decision[] Decisions);

/// <summary>One amount of a download, and what becomes of it.</summary>
/// <param name="Amount">Negative for money out; null if it cannot be read.</param>
/// <param name="Cells">The text of the file's row.</param>
/// <param name="Status">One of <see cref="DownloadStates"/>.</param>
internal sealed record DownloadRow(
    string Id, int Line, string Payer, DateOnly? Date,
    [property: JsonNumberHandling(JsonNumberHandling.WriteAsString | JsonNumberHandling.AllowReadingFromString)]
    decimal? Amount,
    string Cells, string Status)
{
    /// <summary>The question, or the reason for its status.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Text { get; init; }

    /// <summary>Whether "Only" leaves it out. It may be pending, and come again with another date.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsFiltered { get; init; }

    /// <summary>For a row whose payer is new: equal for all spellings of that payer.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? PayerForm { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Share[]? Shares { get; init; }

    /// <summary>A decision that chooses other shares must repeat these two.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string[]? Ties { get; init; }

    /// <inheritdoc cref="Ties"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string[]? Seen { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Answer[]? Answers { get; init; }

    /// <summary>For the withdrawal that a payout still needs.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Payout? Payout { get; init; }
}

/// <param name="Claim">Says that the key is this row's, and not that of an equal one.</param>
internal sealed record Payout(string Key, string Memo, Decision Claim);

internal static class DownloadStates
{
    public const string NewPayer = "NEW_PAYER";
    public const string Undecided = "QUESTION";
    public const string Ready = "READY";
    public const string Deposited = "SUCCESS";
    public const string DepositedBefore = "DEPOSITED_BEFORE";
    public const string GiveBack = "GIVE_BACK";
    public const string LeftOut = "LEFT_OUT";
    public const string Withdraw = "WITHDRAW";
    public const string Withdrawn = "WITHDRAWN";
}

/// <summary>A deposit that was entered by hand, may be a transfer, and is tied to no row.</summary>
/// <param name="Proposal">The ID of a row with its member, amount and date; null for none.</param>
/// <param name="Elsewhere">Says that its row is in another download.</param>
/// <param name="Rowless">Says that it has no row in any.</param>
/// <param name="IsAnswered">Whether the treasurer has given one of these two answers.</param>
internal sealed record HandDeposit(
    string Id, Share Share, DateOnly Date, string Memo, string? Proposal, Decision Elsewhere, Decision Rowless,
    bool IsAnswered);

/// <summary>The sums that the real money is compared with.</summary>
/// <param name="Balances">The ledger's, before the ready rows are deposited.</param>
/// <param name="Owing">What is still to be withdrawn or given back.</param>
/// <param name="InTransit">The transfers entered by hand that are in no download yet.</param>
[JsonNumberHandling(JsonNumberHandling.WriteAsString | JsonNumberHandling.AllowReadingFromString)]
internal sealed record DownloadTotals(decimal Balances, decimal Ready, decimal Owing, decimal InTransit)
{
    public decimal RealMoney => Balances + Ready - Owing - InTransit;
}

/// <summary>The rows from before the books' first day.</summary>
/// <param name="Imported">The day on which the opening balances were imported.</param>
/// <param name="Day">The first day whose money they do not include.</param>
internal sealed record FirstDay(DateOnly Imported, DateOnly Day);

/// <param name="Warnings">They need the treasurer's confirmation.</param>
/// <param name="Notes">How the file was read.</param>
/// <param name="Due">What is still to be given back for the rows of other downloads.</param>
/// <param name="FirstDay">Null unless it affects a row.</param>
/// <param name="Revision">For <see cref="MemoryChanges.Revision"/>.</param>
internal sealed record DownloadReview(
    DownloadRow[] Rows, HandDeposit[] ByHand, DownloadTotals Totals, FirstDay? FirstDay, string[] Warnings,
    string[] Notes, string[] Due, int Revision);

/// <param name="Columns">Null to use those that are remembered for such a file.</param>
/// <param name="Reviewed">The digest that the treasurer has confirmed; null for a dry run.</param>
/// <param name="Original">If the page has converted the file to UTF-8: its bytes before that, which give the keys.
/// </param>
/// <param name="RealMoney">What the books must agree with; null for no check.</param>
/// <param name="Changes">They are remembered, so the page sends each only once.</param>
internal sealed record DownloadRequest(
    byte[] File, ColumnChoices? Columns = null, string? Reviewed = null, byte[]? Original = null,
    string? RealMoney = null, MemoryChanges? Changes = null);

/// <param name="Payers">The account of each, <see cref="Payers.Ask"/>, or null to forget it.</param>
/// <param name="Revision">That of the review on which the decisions were made. They are dropped if there have been
/// others since.</param>
internal sealed record MemoryChanges(
    Dictionary<string, string?>? Payers = null, Decision[]? Decisions = null, FirstDay? FirstDay = null,
    int Revision = 0);

/// <param name="Review">Null until the columns are known.</param>
/// <param name="Digest">Identifies what confirming would book; null if it can book nothing.</param>
/// <param name="IsBooked">Whether this request has booked all of it.</param>
internal sealed record DownloadAnswer(SheetAnswer Sheet, DownloadReview? Review, string? Digest, bool IsBooked)
{
    /// <summary>Whether the request's changes were dropped.</summary>
    public bool IsOutdated { get; init; }
}
