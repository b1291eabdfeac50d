using System.Text.Json.Serialization;
using Blockchain.Host.Csv;
using Blockchain.Host.Http;

namespace Blockchain.Cli.Treasurer;

// The JSON of the treasurer's page, which is private to the program. See treasurer/types.js.
internal sealed record SignInRequest(string Key);

/// <param name="Status">Null if the bank does not answer.</param>
/// <param name="Accounts">Null in the same case, and while the bank's balances are not current.</param>
/// <param name="Site">The members' page; null if the bank has none.</param>
internal sealed record TreasurerState(BankStatusDto? Status, AccountDto[]? Accounts, Uri? Site);

/// <param name="Zone">The browser's time zone.</param>
internal sealed record FinalizeRequest(string Date, string Zone);

/// <param name="Id">The browser makes it once for each deposit, and its idempotency key contains it.</param>
/// <param name="Reviewed">The doubts that the treasurer has confirmed; null for a dry run.</param>
internal sealed record DepositOrder(
    Guid Id, string Account, string Amount, string Date, string Memo, string[]? Reviewed);

/// <param name="Reviewed">As in <see cref="DepositOrder"/>.</param>
internal sealed record CloseRequest(string Account, string[]? Reviewed);

/// <param name="Booking">The result, or else the plan.</param>
/// <param name="IsDone">Whether the ledger has it now.</param>
internal sealed record OrderAnswer(BookingDto Booking, string[] Doubts, bool IsDone);

/// <summary>What the treasurer says the columns mean, in the terms of <see cref="ListOptions"/>.</summary>
/// <param name="Outgoing">The heading of a separate column for outgoing amounts.</param>
/// <param name="ByPosition">Whether the file has no heading row.</param>
internal sealed record ColumnChoices(
    string[] Columns, string[] Where, string[] Ignore, string? DateOrder, string? Outgoing, bool ByPosition,
    bool ShortensMemos = false)
{
    public static ColumnChoices None { get; } = new([], [], [], null, null, false);
}

/// <param name="Columns">Null to use those that are remembered for such a file.</param>
/// <param name="Choices">They are remembered, so the page sends each only once.</param>
/// <param name="Reviewed">The digest that the treasurer has confirmed; null for a dry run.</param>
/// <param name="Original">If the page has converted the file to UTF-8: its bytes before that, which give the keys.
/// </param>
internal sealed record DownloadRequest(
    byte[] File, ColumnChoices? Columns, RowChoices Choices, int[] Accepted, string? ExpectTotal, string? Reviewed,
    byte[]? Original = null);

/// <param name="Reviewed">As in <see cref="DownloadRequest"/>.</param>
internal sealed record ImportRequest(byte[] File, ColumnChoices? Columns, string? Reviewed);

/// <param name="Missing">The roles for which the treasurer must choose a column.</param>
/// <param name="Error">Why the file cannot be read with these choices.</param>
internal sealed record SheetAnswer(SheetColumn[] Columns, ColumnChoices Choices, string[] Missing, string? Error);

/// <param name="Review">Null until the columns are known.</param>
/// <param name="Digest">Identifies what confirming would book; null if it can book nothing.</param>
/// <param name="IsBooked">Whether this request has booked it.</param>
internal sealed record DownloadAnswer(SheetAnswer Sheet, DownloadReview? Review, string? Digest, bool IsBooked);

/// <inheritdoc cref="DownloadAnswer"/>
internal sealed record ImportAnswer(SheetAnswer Sheet, MemberReview? Review, string? Digest, bool IsBooked);

/// <param name="Total">0 while no download is being booked.</param>
internal sealed record BookingProgress(int Done, int Total);

/// <param name="Account">Null for the general invitation.</param>
internal sealed record LinkRequest(string? Account);

/// <param name="Shown">The fingerprint of the link that is to be replaced.</param>
internal sealed record ReinviteRequest(string Account, string Shown);

/// <param name="WasUsed">Whether a client has acted as the account with an earlier link.</param>
internal sealed record LinkAnswer(string Link, bool IsForBrowser, string Qr, string Fingerprint, bool WasUsed);

/// <param name="Shown">The limit that is to be replaced.</param>
internal sealed record LimitRequest(string Account, string Amount, string Shown);

internal sealed record LeaverRequest(string Account);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(SignInRequest))]
[JsonSerializable(typeof(TreasurerState))]
[JsonSerializable(typeof(FinalizeRequest))]
[JsonSerializable(typeof(FinalizedDto))]
[JsonSerializable(typeof(DepositOrder))]
[JsonSerializable(typeof(CloseRequest))]
[JsonSerializable(typeof(OrderAnswer))]
[JsonSerializable(typeof(DownloadRequest))]
[JsonSerializable(typeof(DownloadAnswer))]
[JsonSerializable(typeof(ImportRequest))]
[JsonSerializable(typeof(ImportAnswer))]
[JsonSerializable(typeof(BookingProgress))]
[JsonSerializable(typeof(LinkRequest))]
[JsonSerializable(typeof(ReinviteRequest))]
[JsonSerializable(typeof(LinkAnswer))]
[JsonSerializable(typeof(LimitRequest))]
[JsonSerializable(typeof(LeaverRequest))]
[JsonSerializable(typeof(RevocationDto))]
[JsonSerializable(typeof(StoredInvitation))]
[JsonSerializable(typeof(StoredKey))]
[JsonSerializable(typeof(StoredDownloads))]
internal sealed partial class PageJson : JsonSerializerContext;
