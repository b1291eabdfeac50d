using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Treasurer.Sheets;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Bookkeeping.Statements;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;
using Microsoft.AspNetCore.Http;

namespace Blockchain.Bank.Treasurer;

/// <summary>Reads the verified statement of a closed account from the bank at an address.</summary>
/// <returns>Null if no closed account has that name.</returns>
public delegate Task<Statement?> LeaverReader(Uri bank, string name, CancellationToken cancellation);

/// <summary>The routes of "Members".</summary>
internal sealed class MemberRoutes(AdminLink link, LeaverReader readLeaver, TreasurerLog log)
{
    private const string NoLink = "this account is claimed or closed, so it has no link. A member who has lost their "
        + "key restores a backup, or recovers the account with their guardians.";

    public Task<ImportAnswer> ImportAsync(ImportRequest request, CancellationToken cancellationToken) => link.RunAsync(
        async bank =>
        {
            ColumnChoices chosen = request.Columns ?? ColumnChoices.None;
            UploadedSheet sheet = UploadedSheet.Read(request.File, text => new(text, ListLayout.Members, chosen));
            SheetBody body = new(request.File, sheet.Options);
            (SheetAnswer columns, MemberReview? review) =
                await sheet.ReviewAsync(() => bank.Page.ReviewMembersAsync(body, bank.Stopping));
            ImportRowDto[] ready = Array.FindAll(review?.Rows ?? [], row => row.Status == RowStates.Ready);
            string? digest = ready is [] ? null : DigestOf(review!.Findings, ready);
            if (digest is null || digest != request.Reviewed)
            {
                return new ImportAnswer(columns, review, digest, IsBooked: false);
            }

            log.Did($"is importing {string.Join(", ", ready.Select(row => $"{row.Name} with {row.Balance}"))}");
            ImportDto result = await bank.Page.ImportAsync(body, bank.Stopping);
            return new ImportAnswer(columns, review! with { Rows = result.Rows }, Digest: null, IsBooked: true);
        },
        cancellationToken);

    public Task<LinkAnswer> ReadLinkAsync(LinkRequest request, CancellationToken cancellationToken) =>
        link.RunAsync(bank => ReadLinkAsync(bank, request.Account), cancellationToken);

    /// <summary>Replaces only the link that the page shows, so that a repetition does not void the new one.</summary>
    public Task<LinkAnswer> ReinviteAsync(ReinviteRequest request, CancellationToken cancellationToken) =>
        link.RunAsync(
            async bank =>
            {
                LinkAnswer current = await ReadLinkAsync(bank, request.Account);
                if (current.Fingerprint != request.Shown)
                {
                    return current;
                }

                ReinvitationDto result = await bank.Admin.ReinviteAsync(request.Account, bank.Stopping);
                log.Did($"replaced the link of {result.Name}");
                return await ReadLinkAsync(bank, request.Account);
            },
            cancellationToken,
            "this account's link cannot be replaced now. It may have been claimed, or its guardians may be recovering "
                + "it. Reload the page.");

    /// <summary>Replaces only the limit that the page shows, so that a repetition does not undo a newer one.</summary>
    public Task<BookingDto> SetLimitAsync(LimitRequest request, CancellationToken cancellationToken) => link.RunAsync(
        async bank =>
        {
            AccountDto[] accounts = await bank.Page.GetAccountsAsync(bank.Stopping);
            if (Array.Find(accounts, each => each.Name == request.Account) is not { } account)
            {
                throw AdminLink.Refuse("there is no such account.");
            }

            if ((account.CreditLimit ?? "0.00") is var limit && limit != request.Shown)
            {
                throw AdminLink.Refuse($"the limit is {limit} by now. To change it again, reload the page.");
            }

            BookingDto result = await bank.Admin.SetLimitAsync(new(account.Name, request.Amount), bank.Stopping);
            log.Did($"set the credit limit of {result.Name} to {result.CreditLimit}");
            return result;
        },
        cancellationToken);

    public Task<OrderAnswer> CloseAsync(CloseRequest request, CancellationToken cancellationToken) => link.RunAsync(
        async bank =>
        {
            CloseBody body = new(request.Account) { Strict = false };
            BookingDto plan = await bank.Admin.CloseAsync(body with { DryRun = true }, bank.Stopping);
            MoneyAccount[] accounts = (await bank.Page.GetMoneyOfAsync(plan.Id, bank.Stopping)).Accounts;
            string[] doubts =
            [
                .. accounts.Where(each => each.Name == plan.Name && each.Payers > 0).Select(each =>
                    $"{each.Name} collects dues from {each.Payers} of the members. That would end, and only they could "
                        + "allow another account to collect"),
                .. CloseCommand.ConsequencesOf(plan, namesBlocks: false),
            ];
            if (!plan.Closed && (request.Reviewed is null || doubts.Except(request.Reviewed).Any()))
            {
                return new OrderAnswer(plan, doubts, IsDone: false);
            }

            log.Did($"is closing the account of {plan.Name}");
            return new OrderAnswer(await bank.Admin.CloseAsync(body, bank.Stopping), [], IsDone: true);
        },
        cancellationToken);

    public Task<RevocationDto> RevokeAsync(LeaverRequest request, CancellationToken cancellationToken) => link.RunAsync(
        async bank =>
        {
            RevocationDto result = await bank.Admin.RevokeAsync(request.Account, bank.Stopping);
            log.Did($"revoked the access of {result.Name}");
            return result;
        },
        cancellationToken, "close the account first.");

    /// <summary>The whole statement of a member who has left, and can no longer fetch it.</summary>
    public Task<IResult> ReadStatementAsync(LeaverRequest request, CancellationToken cancellationToken) =>
        link.RunAsync<IResult>(
            async bank =>
            {
                Statement statement = await readLeaver(bank.Address, request.Account, bank.Stopping)
                    ?? throw AdminLink.Refuse("this account is not closed. Its member downloads its statement.");
                log.Did($"read the statement of {statement.Name}");
                StatementFormat csv = StatementFormat.Parse("csv");

                // The byte order mark tells a spreadsheet the encoding.
                return TypedResults.Text('\ufeff' + csv.Render(statement), csv.ContentType);
            },
            cancellationToken);

    /// <summary>Identifies the accounts that would be opened, and the warnings about them.</summary>
    /// <returns>Null if nothing can be imported.</returns>
    private static string? DigestOf(ListFindings findings, ImportRowDto[] ready)
    {
        MemberReview terms = new(findings with { Notes = [] }, Array.ConvertAll(ready, row => row with { Id = 0 }));
        return findings is { Conflicts: [], Errors: [] }
            ? Convert.ToHexStringLower(
                SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(terms, PageJson.Default.MemberReview)))
            : null;
    }

    private async Task<LinkAnswer> ReadLinkAsync(BankCall bank, string? account)
    {
        InvitationDto found = await bank.Page.GetLinkAsync(account, bank.Stopping);
        if (found.Link is not { } text)
        {
            throw AdminLink.Refuse(
                account is null ? "this bank cannot be reached from other devices. Ask your operator." : NoLink);
        }

        log.Did($"read the link of {found.Name ?? "the group"}");
        string fingerprint = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
        return new LinkAnswer(text, found.IsForBrowser, QrCode.Svg(new Uri(text)), fingerprint, found.WasUsed);
    }
}
