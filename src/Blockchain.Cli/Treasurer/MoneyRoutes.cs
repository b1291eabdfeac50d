using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Blockchain.Bank.Admin;
using Blockchain.Commands;
using Blockchain.Core.Ledger;
using Blockchain.Host.Csv;
using Blockchain.Host.Http;
using Blockchain.Host.Terminal;

namespace Blockchain.Cli.Treasurer;

/// <summary>The routes of "Money in". A confirmation checks everything again, and books only if the result is the one
/// that the treasurer has reviewed.</summary>
internal sealed class MoneyRoutes(AdminLink link, DownloadMemory memory, TreasurerLog log)
{
    private static readonly BookingProgress Idle = new(0, 0);

    private volatile BookingProgress _progress = Idle;

    public BookingProgress ReadProgress() => _progress;

    public Task<OrderAnswer> DepositAsync(DepositOrder order, CancellationToken cancellationToken) => link.RunAsync(
        async bank =>
        {
            // The page asks about a twin itself, in its own words.
            DepositBody body = new(order.Account, order.Amount, order.Memo, $"page-{order.Id:N}")
            {
                Date = order.Date,
                AllowSimilar = true,
            };
            BookingDto plan = await bank.Admin.DepositAsync(body with { DryRun = true }, bank.Stopping);
            string[] questions = plan.Block is null ? await FindTwinAsync(bank, plan.Name, body) : [];
            if (plan.Block is not null || order.Reviewed is null || questions.Except(order.Reviewed).Any())
            {
                return new OrderAnswer(plan, questions, IsDone: plan.Block is not null);
            }

            log.Did($"is depositing {AmountOf(body.Amount)} for {plan.Name}, with the key {body.Key}");
            return new OrderAnswer(await bank.Admin.DepositAsync(body, bank.Stopping), [], IsDone: true);
        },
        cancellationToken);

    public Task<DownloadAnswer> DownloadAsync(DownloadRequest request, CancellationToken cancellationToken) =>
        link.RunAsync(bank => DownloadAsync(bank, request), cancellationToken);

    /// <param name="text">The bank has found it valid.</param>
    private static Money AmountOf(string text)
    {
        FieldText.ParseAmount(text, out Money amount);
        return amount;
    }

    /// <summary>Compares a deposit with earlier ones, as the row of a list.</summary>
    /// <param name="deposit">The bank has found its fields valid.</param>
    private static async Task<string[]> FindTwinAsync(BankCall bank, string account, DepositBody deposit)
    {
        Money amount = AmountOf(deposit.Amount);
        byte[] list = Encoding.UTF8.GetBytes($"to,amount,date\npayer,{amount},{Bookkeeper.ReadDate(deposit.Date):O}\n");
        DownloadBody body = new(
            list, ListOptions.None, new RowChoices(new() { ["payer"] = account }, []), Accepted: [], Outgoing: null,
            ExpectTotal: null, IsByHand: true);
        DownloadReview review = await bank.Page.ReviewDownloadAsync(body, bank.Stopping);
        return [.. review.Findings.Notes.Where(note => note.Line > 0).Select(note => note.Text)];
    }

    private static DepositRowDto[] ReadyIn(DownloadReview review) =>
        [.. review.Rows.Where(row => row.Status == RowStates.Ready).Select(row => row.Deposit!)];

    private static string? DigestOf(DownloadReview review) =>
        review.Rows.Any(row => row.Status == DownloadStates.NewPayer)
            ? null
            : UploadedSheet.DigestOf(review.Findings, Array.ConvertAll(ReadyIn(review), row => (row.Line, $"{row}")));

    private async Task<DownloadAnswer> DownloadAsync(BankCall bank, DownloadRequest request)
    {
        UploadedSheet sheet = UploadedSheet.Read(request.File, text => request.Columns is { } chosen
            ? new UploadedSheet(text, ListLayout.Deposits, chosen)
            : memory.Recognize(text));
        if (request.Choices.Payers.Values.Union(request.Choices.Rows.Values).ToArray() is [_, ..] accounts)
        {
            memory.Remember(request.Choices);
            log.Did($"assigned payers or rows to {TreasurerLog.Shorten(string.Join(", ", accounts))}");
        }

        DownloadBody body = new(
            request.File, sheet.Options, memory.Choices, request.Accepted, sheet.Choices.Outgoing, request.ExpectTotal,
            ShortensMemos: sheet.Choices.ShortensMemos,
            OriginalHash: request.Original is [_, ..] original ? SHA256.HashData(original) : null);
        (SheetAnswer columns, DownloadReview? review) =
            await sheet.ReviewAsync(() => bank.Page.ReviewDownloadAsync(body, bank.Stopping));
        if (request.Columns is not null && review is { Findings.Conflicts: [] })
        {
            memory.Remember(sheet);
        }

        string? digest = review is null ? null : DigestOf(review);
        return digest is null || digest != request.Reviewed
            ? new DownloadAnswer(columns, review, digest, IsBooked: false)
            : new DownloadAnswer(columns, await BookAsync(bank, review!), Digest: null, IsBooked: true);
    }

    private async Task<DownloadReview> BookAsync(BankCall bank, DownloadReview review)
    {
        DepositRowDto[] ready = ReadyIn(review);
        decimal total = ready.Sum(row => decimal.Parse(row.Amount, CultureInfo.InvariantCulture));
        log.Did(FormattableString.Invariant(
            $"is depositing {total} in {RowFilter.Count(ready.Length)} of a download, from the key {ready[0].Key} on"));

        // The digest has confirmed the warnings. Confirming to the bank would also accept locking out older clients.
        DepositSender sender = new(bank.Admin, new WriteAttempt(), isConfirmed: false)
        {
            OnProgress = left => _progress = new BookingProgress(ready.Length - left, ready.Length),
        };
        try
        {
            DepositListDto booked = await sender.SendAsync(new(DryRun: true, ready, "", [], []), bank.Stopping);
            Dictionary<int, string> states = booked.Rows.ToDictionary(row => row.Line, row => row.Status);
            return review with
            {
                Rows = Array.ConvertAll(review.Rows, row => states.TryGetValue(row.Line, out string? status)
                    ? row with { Status = status, CanAccept = false }
                    : row),
            };
        }
        finally
        {
            _progress = Idle;
        }
    }
}
