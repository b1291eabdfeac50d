using System.Text.Json.Serialization;
using Refit;

namespace Blockchain.Host.Http;

/// <summary>What <c>blockchain treasurer</c> needs from the bank besides the operator's commands: their findings as
/// data and in the page's words. The routes under <c>/admin/treasurer</c> are private to the program.</summary>
internal interface ITreasurerApi : IDisposable
{
    const string Download = "/admin/treasurer/download";
    const string Members = "/admin/treasurer/members";
    const string Import = "/admin/treasurer/import";
    const string Link = "/admin/treasurer/link";

    [Get(BankRoutes.Accounts)]
    Task<AccountDto[]> GetAccountsAsync(CancellationToken cancellationToken);

    [Get(ISiteApi.Route)]
    Task<SiteDto> GetSiteAsync(CancellationToken cancellationToken);

    /// <summary>Checks a download strictly, and books nothing.</summary>
    [Post(Download)]
    Task<DownloadReview> ReviewDownloadAsync([Body] DownloadBody body, CancellationToken cancellationToken);

    /// <summary>Checks a list of members, and imports nothing.</summary>
    [Post(Members)]
    Task<MemberReview> ReviewMembersAsync([Body] SheetBody body, CancellationToken cancellationToken);

    /// <summary>Imports despite the list's warnings, but never locks out older clients.</summary>
    [Post(Import)]
    Task<ImportDto> ImportAsync([Body] SheetBody body, CancellationToken cancellationToken);

    /// <param name="account">Null for the general invitation.</param>
    [Get(Link)]
    Task<InvitationDto> GetLinkAsync(string? account, CancellationToken cancellationToken);
}

internal sealed record SheetBody(byte[] File, ListOptions Options);

/// <param name="Accepted">The lines to book although they would be held.</param>
/// <param name="Outgoing">The heading of a separate column for outgoing amounts; null for none.</param>
/// <param name="ExpectTotal">As in <see cref="DepositListBody"/>.</param>
/// <param name="IsByHand">Whether it stands for a typed deposit, which need not account for other downloads.</param>
/// <param name="OriginalHash">If the page has converted the file: the SHA-256 of its bytes before that.</param>
internal sealed record DownloadBody(
    byte[] File, ListOptions Options, RowChoices Choices, int[] Accepted, string? Outgoing, string? ExpectTotal,
    bool IsByHand = false, bool ShortensMemos = false, byte[]? OriginalHash = null);

/// <param name="Line">0 if it is about the whole list.</param>
internal sealed record LineText(int Line, string Text);

/// <param name="Conflicts">The columns about which the treasurer must decide. With any, nothing else is reported.
/// </param>
/// <param name="Warnings">They need the treasurer's confirmation.</param>
internal sealed record ListFindings(string[] Conflicts, LineText[] Errors, LineText[] Warnings, LineText[] Notes);

/// <param name="Rows">The incoming rows, and the totals.</param>
/// <param name="LeftOut">The outgoing rows, and those that a filter leaves out.</param>
/// <param name="Balances">Their sum before the download is booked.</param>
internal sealed record DownloadReview(ListFindings Findings, DownloadRow[] Rows, LeftOutRow[] LeftOut, string Balances);

/// <param name="Id">For <see cref="RowChoices.Rows"/>; null for a damaged row, which must be corrected.</param>
/// <param name="Status">One of <see cref="RowStates"/> or <see cref="DownloadStates"/>.</param>
/// <param name="Deposit">Null unless the row is valid and has an account.</param>
/// <param name="Cells">The row's text, if it has no deposit.</param>
/// <param name="CanAccept">Whether the treasurer may book it despite a doubt.</param>
internal sealed record DownloadRow(
    int Line, string? Id, string Payer, string Status, DepositRowDto? Deposit, string? Cells, bool CanAccept);

/// <param name="Amount">Without its sign; null if it cannot be read.</param>
/// <param name="IsSettled">Whether it is known not to be a payout: it is a credit, or cancels out a held row.</param>
internal sealed record LeftOutRow(int Line, string? Amount, string Cells, bool IsSettled = false);

/// <summary>The states of a <see cref="DownloadRow"/> that has no deposit.</summary>
internal static class DownloadStates
{
    public const string NewPayer = "NEW_PAYER";
    public const string Declined = "DECLINED";
    public const string Total = "TOTAL";
    public const string Invalid = "INVALID";
}

internal sealed record MemberReview(ListFindings Findings, ImportRowDto[] Rows);

/// <param name="Link">Null if the account is claimed or closed, or the bank has no general invitation.</param>
/// <param name="IsForBrowser">Otherwise it is for the installed program.</param>
/// <param name="Name">The account's own name, however it was asked for; null for the general invitation.</param>
/// <param name="WasUsed">Whether a client has acted as the unclaimed account.</param>
internal sealed record InvitationDto(string? Link, bool IsForBrowser, string? Name = null, bool WasUsed = false);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(AccountDto[]))]
[JsonSerializable(typeof(SiteDto))]
[JsonSerializable(typeof(DownloadBody))]
[JsonSerializable(typeof(DownloadReview))]
[JsonSerializable(typeof(SheetBody))]
[JsonSerializable(typeof(MemberReview))]
[JsonSerializable(typeof(ImportDto))]
[JsonSerializable(typeof(InvitationDto))]
internal sealed partial class TreasurerJson : JsonSerializerContext;
