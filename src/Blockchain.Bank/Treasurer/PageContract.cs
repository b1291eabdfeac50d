using System.Text.Json.Serialization;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Treasurer.Downloads;
using Blockchain.Bank.Treasurer.Sheets;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Bank.Treasurer;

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
/// <param name="Kind">"cash" or "transfer"; null only in an order that a browser has stored without one.</param>
internal sealed record DepositOrder(
    Guid Id, string Account, string Amount, string Date, string Memo, string[]? Reviewed, string? Kind = null);

/// <param name="Reviewed">As in <see cref="DepositOrder"/>.</param>
internal sealed record CloseRequest(string Account, string[]? Reviewed);

/// <param name="Booking">The result, or else the plan.</param>
/// <param name="IsDone">Whether the ledger has it now.</param>
internal sealed record OrderAnswer(BookingDto Booking, string[] Doubts, bool IsDone);

/// <param name="Reviewed">As in <see cref="DownloadRequest"/>.</param>
internal sealed record ImportRequest(byte[] File, ColumnChoices? Columns, string? Reviewed);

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
[JsonSerializable(typeof(MemoryChanges))]
[JsonSerializable(typeof(Dictionary<string, string>))]
[JsonSerializable(typeof(DepositRowDto[]))]
[JsonSerializable(typeof(MemberReview))]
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
