using System.Collections.Concurrent;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Bookkeeping.Statements;
using Blockchain.Client.Api;
using Blockchain.Client.Application;
using Blockchain.Client.Links;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.AccountPage;

/// <summary>The routes of the Accounts screen. Only a copy that the bank has just confirmed gives a total.</summary>
internal sealed class BooksEndpoints
{
    /// <summary>The reports that are being read, by the ids that their pages chose.</summary>
    private readonly ConcurrentDictionary<string, ReadProgress> _reports = new();

    public static Task<ApiResponse> BalancesAsync(ApiRequest request, ClientApplication app) =>
        app.AnswerAsync(Requirement.Read, request, static async op =>
        {
            string? gap = await FindGapAsync(op);
            (Party Party, Money Balance)[] balances = await new BookQueries(op.Session).BalancesAsync();
            return ApiResponse.Ok(new BalanceList(
                gap, [.. balances.Select(each => new PartyAmount(each.Party, $"{each.Balance}"))],
                gap is null ? $"{new Money(balances.Sum(each => each.Balance.Minor))}" : null));
        });

    public static async Task<ApiResponse> ReconcileAsync(ApiRequest request, ClientApplication app)
    {
        if (MemberCells.ReadTotal($"{request.Parameter("amount")}", out Money amount) is { } error)
        {
            return ApiResponse.BadRequest(error);
        }

        Zone zone = Zone.Parse(request.Parameter("tz"));
        return await app.AnswerAsync(Requirement.Read, request, async op => ApiResponse.Ok(
            await FindGapAsync(op) is { } gap
                ? new ReconcileAnswer(gap, null)
                : new ReconcileAnswer(null, await new BookQueries(op.Session).ReconcileAsync(amount, zone))));
    }

    public Task<ApiResponse> ReportAsync(ApiRequest request, ClientApplication app)
    {
        Period period = Period.Parse(request.Parameter("from"), request.Parameter("to"), request.Parameter("tz"));
        StatementFormat format = StatementFormat.Parse($"{request.Parameter("format")}");
        return app.AnswerAsync(Requirement.Read, request, async op => ApiResponse.Ok(await FindGapAsync(op) is { } gap
            ? new ReportAnswer(gap, null)
            : new ReportAnswer(null, await ReadReportAsync(op, period, format, request))));
    }

    public ApiResponse Progress(ApiRequest request) =>
        ApiResponse.Ok(_reports.GetValueOrDefault($"{request.Parameter("id")}"));

    // A bank in ALARM still confirms the copies on its own side of the fork.
    private static async Task<string?> FindGapAsync(Operation op) => op.Copy.State.Level switch
    {
        CopyLevel.Current =>
            await op.Session.ProbeBankAsync(BankProbe.Fresh) is { IsAlarm: true } ? "alarm" : null,
        _ when op.Session.HasSeenFork => "forked",
        CopyLevel.Partial => "partial",
        _ => "stale",
    };

    private async Task<ReportFile> ReadReportAsync(
        Operation op, Period period, StatementFormat format, ApiRequest request)
    {
        string id = $"{request.Parameter("id")}";
        try
        {
            ReportBuilder builder =
                await op.Statements.ReadReportAsync(period, progress => _reports[id] = progress, request.Aborted);
            string[] late = await new BookQueries(op.Session).DescribeLateEntriesAsync(period);
            Report report = builder.Build();
            return new ReportFile(
                format.Render(report), report.OpeningBalance, report.ClosingBalance,
                [.. late.Prepend(builder.PageCaveat).OfType<string>()]);
        }
        finally
        {
            _reports.TryRemove(id, out _);
        }
    }
}

/// <param name="Gap">Why there is no total: the copy is "stale", "partial" or "forked", or the bank is in "alarm".
/// Otherwise null.</param>
internal sealed record BalanceList(string? Gap, IReadOnlyList<PartyAmount> Accounts, string? Total);

/// <param name="Gap">As in <see cref="BalanceList"/>.</param>
internal sealed record ReconcileAnswer(string? Gap, Reconciliation? Result);

/// <param name="Gap">As in <see cref="BalanceList"/>.</param>
internal sealed record ReportAnswer(string? Gap, ReportFile? Result);

/// <param name="Content">What <c>report</c> prints.</param>
internal sealed record ReportFile(string Content, string Opening, string Closing, IReadOnlyList<string> Warnings);
