using System.Text.Json.Serialization;
using Blockchain.Infrastructure.Http;
using Refit;

namespace Blockchain.Bank.Contracts;

/// <summary>What <c>blockchain treasurer</c> needs from the bank besides the operator's commands: their findings as
/// data and in the page's words. The routes under <c>/admin/treasurer</c> are private to the program.</summary>
internal interface ITreasurerApi : IDisposable
{
    const string Money = "/admin/treasurer/money";
    const string Members = "/admin/treasurer/members";
    const string Import = "/admin/treasurer/import";
    const string Link = "/admin/treasurer/link";

    [Get(BankRoutes.Accounts)]
    Task<AccountDto[]> GetAccountsAsync(CancellationToken cancellationToken);

    [Get(ISiteApi.Route)]
    Task<SiteDto> GetSiteAsync(CancellationToken cancellationToken);

    [Get(Money)]
    Task<MoneyBook> GetMoneyAsync(CancellationToken cancellationToken);

    /// <summary>The same with only one account's deposits and withdrawals.</summary>
    [Get(Money)]
    Task<MoneyBook> GetMoneyOfAsync(int account, CancellationToken cancellationToken);

    /// <summary>Checks a list of members, and imports nothing.</summary>
    [Post(Members)]
    Task<MemberReview> ReviewMembersAsync([Body] SheetBody body, CancellationToken cancellationToken);

    /// <summary>Imports despite the list's warnings.</summary>
    [Post(Import)]
    Task<ImportDto> ImportAsync([Body] SheetBody body, CancellationToken cancellationToken);

    /// <param name="account">Null for the general invitation.</param>
    [Get(Link)]
    Task<InvitationDto> GetLinkAsync(string? account, CancellationToken cancellationToken);
}

public sealed record SheetBody(byte[] File, ListOptions Options);

/// <summary>What the ledger says about real money, at one moment.</summary>
/// <param name="DepositCount">For <see cref="DepositBatchBody.DepositCount"/>.</param>
/// <param name="Balances">Their sum.</param>
/// <param name="Today">By the bank's clock, in UTC.</param>
internal sealed record MoneyBook(
    int DepositCount, decimal Balances, DateOnly Today, MoneyAccount[] Accounts, MoneyEntry[] Deposits,
    MoneyEntry[] Withdrawals);

/// <param name="Imported">The day, in UTC, on which the opening balances that cover it were imported; null for none.
/// </param>
/// <param name="Payers">How many accounts allow it to collect from them.</param>
internal sealed record MoneyAccount(string Name, bool IsClosed, DateOnly? Imported, int Payers = 0);

/// <summary>A deposit or a withdrawal.</summary>
/// <param name="Net">The amount, less what has been given back.</param>
/// <param name="Date">A deposit's value date.</param>
internal sealed record MoneyEntry(
    string Id, string Account, decimal Amount, decimal Net, DateOnly? Date, DateOnly Booked, string Memo, string Key);

/// <param name="Line">0 if it is about the whole list.</param>
public sealed record LineText(int Line, string Text);

/// <param name="Conflicts">The columns about which the treasurer must decide. With any, nothing else is reported.
/// </param>
/// <param name="Warnings">They need the treasurer's confirmation.</param>
public sealed record ListFindings(string[] Conflicts, LineText[] Errors, LineText[] Warnings, LineText[] Notes);

public sealed record MemberReview(ListFindings Findings, ImportRowDto[] Rows);

/// <param name="Link">Null if the account is claimed or closed, or the bank has no general invitation.</param>
/// <param name="IsForBrowser">Otherwise it is for the installed program.</param>
/// <param name="Name">The account's own name, however it was asked for; null for the general invitation.</param>
/// <param name="WasUsed">Whether a client has acted as the unclaimed account.</param>
internal sealed record InvitationDto(string? Link, bool IsForBrowser, string? Name = null, bool WasUsed = false);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(AccountDto[]))]
[JsonSerializable(typeof(SiteDto))]
[JsonSerializable(typeof(MoneyBook))]
[JsonSerializable(typeof(SheetBody))]
[JsonSerializable(typeof(MemberReview))]
[JsonSerializable(typeof(ImportDto))]
[JsonSerializable(typeof(InvitationDto))]
internal sealed partial class TreasurerJson : JsonSerializerContext;
