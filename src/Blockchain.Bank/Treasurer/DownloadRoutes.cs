using System.Security.Cryptography;
using System.Text.Json;
using Blockchain.Bank.Admin;
using Blockchain.Bank.Contracts;
using Blockchain.Bank.Treasurer.Downloads;
using Blockchain.Bank.Treasurer.Sheets;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Core.Ledger;

namespace Blockchain.Bank.Treasurer;

/// <summary>The routes of downloads and their payers. A confirmation checks everything again, and books only if the
/// deposits are those that the treasurer has reviewed.</summary>
internal sealed class DownloadRoutes(AdminLink link, DownloadMemory memory, TreasurerLog log)
{
    private static readonly BookingProgress Idle = new(0, 0);

    private volatile BookingProgress _progress = Idle;

    public BookingProgress ReadProgress() => _progress;

    /// <returns>The account of each remembered payer, after the changes.</returns>
    public Task<Dictionary<string, string>> ChangePayersAsync(MemoryChanges changes, CancellationToken cancellation) =>
        link.RunAsync(
            _ =>
            {
                Remember(changes);
                return Task.FromResult(memory.Read().Choices.Payers);
            },
            cancellation);

    public Task<DownloadAnswer> DownloadAsync(DownloadRequest request, CancellationToken cancellation) =>
        link.RunAsync(bank => DownloadAsync(bank, request), cancellation);

    private static string? DigestOf(DownloadPlan plan) => plan.Ready is [] ? null : Convert.ToHexStringLower(
        SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(plan.Ready, PageJson.Default.DepositRowDtoArray)));

    // Some banks fill the file with zeros after its last line. In UTF-16, a zero is part of that line's end.
    private static byte[] WithoutPadding(byte[] file) =>
        file is [not (0 or 0xfe or 0xff), .., 0] && file.AsSpan().TrimEnd((byte)0) is [.., (byte)'\n'] text
            ? text.ToArray()
            : file;

    private static void RequireAgreement(string? realMoney, DownloadTotals totals)
    {
        if (realMoney is not null && (MemberCells.ReadTotal(realMoney, out Money real) is not null
            || MoneyBooks.ValueOf(real) != totals.RealMoney))
        {
            throw AdminLink.Refuse("the books would not agree with the real money. Nothing was deposited. Check the "
                + "file again to see the difference.");
        }
    }

    private async Task<DownloadAnswer> DownloadAsync(BankCall bank, DownloadRequest request)
    {
        UploadedSheet sheet = UploadedSheet.Read(WithoutPadding(request.File), text => request.Columns is { } chosen
            ? new UploadedSheet(text, ListLayout.Deposits, chosen)
            : memory.Recognize(text));
        bool isOutdated =
            request.Changes is { Decisions: [_, ..], Revision: var seen } && seen != memory.Read().Revision;
        Remember(isOutdated ? null : request.Changes);
        MoneyBook book = await bank.Page.GetMoneyAsync(bank.Stopping);
        (SheetAnswer columns, DownloadFile? file) =
            await sheet.ReviewAsync(() => Task.FromResult(new DownloadFile(sheet, book.Today)));
        if (file is not { Questions: [] })
        {
            return new(columns with { Questions = [.. file?.Questions ?? []] }, null, null, IsBooked: false);
        }

        memory.Remember(sheet.Headings, file.Choices);
        columns = columns with { Choices = file.Choices };

        // The same bytes get the same keys. The rows of any other download are matched by their dates.
        string prefix = PageKeys.PrefixOf(SHA256.HashData(request.Original is [_, ..] own ? own : request.File));
        StoredDownloads stored = memory.Read();
        DownloadPlan plan = DownloadPlan.Of(file, prefix, book, stored);
        if (DigestOf(plan) is var digest && (digest is null || digest != request.Reviewed))
        {
            return new DownloadAnswer(columns, plan.Review, digest, IsBooked: false) { IsOutdated = isOutdated };
        }

        RequireAgreement(request.RealMoney, plan.Review.Totals);
        List<DepositRowDto> sent = await SendAsync(bank, plan, book.DepositCount);
        DownloadPlan after = DownloadPlan.Of(file, prefix, await bank.Page.GetMoneyAsync(bank.Stopping), stored);
        HashSet<int> lines = [.. sent.Select(row => row.Line)];
        DownloadRow[] rows = Array.ConvertAll(after.Review.Rows, row =>
            row.Status == DownloadStates.DepositedBefore && lines.Contains(row.Line)
                ? row with { Status = DownloadStates.Deposited }
                : row);
        return new(columns, after.Review with { Rows = rows }, DigestOf(after), sent.Count == plan.Ready.Length);
    }

    private void Remember(MemoryChanges? changes)
    {
        if (changes is { Payers.Count: > 0 } or { Decisions: [_, ..] } or { FirstDay: not null })
        {
            memory.Remember(changes);
            IEnumerable<string?> accounts = (changes.Decisions ?? []).SelectMany(each => each.Shares ?? [])
                .Select(each => each.Account).Concat(changes.Payers?.Values.AsEnumerable() ?? []);
            string names = string.Join(", ", accounts.Except([null, ""]).DefaultIfEmpty("nobody"));
            log.Did($"decided on payers or rows, for {TreasurerLog.Shorten(names)}");
        }
    }

    private async Task<List<DepositRowDto>> SendAsync(BankCall bank, DownloadPlan plan, int depositCount)
    {
        DepositRowDto[] ready = plan.Ready;
        log.Did(FormattableString.Invariant(
            $"is depositing {plan.Review.Totals.Ready} from a download, from the key {ready[0].Key} on"));

        DepositSender sender = new(bank.Admin, bank.Attempt)
        {
            OnProgress = left => _progress = new BookingProgress(ready.Length - left, ready.Length),
        };
        try
        {
            return await sender.SendAsync(ready, depositCount, bank.Stopping);
        }
        finally
        {
            _progress = Idle;
        }
    }
}
