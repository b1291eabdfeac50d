using Blockchain.Bank.Contracts;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Bank.Admin;

/// <summary>Books a list for <c>admin deposit</c>, and checks it again whenever someone else deposits meanwhile.
/// </summary>
internal sealed class DepositRun(IBankAdmin bank, WriteAttempt attempt, bool isConfirmed)
{
    private const int MaxFutileChecks = 20;

    private readonly DepositSender _sender = new(bank, attempt);
    private readonly Dictionary<int, DepositRowDto> _sent = [];

    /// <param name="plan">The result of checking the list.</param>
    public async Task<DepositListDto> BookAsync(DepositListBody body, DepositListDto plan, CancellationToken cancel)
    {
        DepositPlan.Errors.ThrowIfUnconfirmed(plan.Warnings, isConfirmed);
        bool isCompared = body.ExpectTotal is not null || Array.Exists(plan.Rows, row => row.Date is not null);
        DepositListDto latest = plan;
        for (int futile = 0; ; latest = await CheckAgainAsync(body, futile, cancel))
        {
            DepositRowDto[] ready = Array.FindAll(latest.Rows, row => row.Status == RowStates.Ready);
            List<DepositRowDto> sent = await _sender.SendAsync(ready, isCompared ? latest.DepositCount : null, cancel);
            sent.ForEach(row => _sent[row.Line] = row);
            futile = sent.Count == 0 ? futile + 1 : 0;
            if (sent.Count == ready.Length)
            {
                break;
            }
        }

        DepositRowDto[] rows = Array.ConvertAll(latest.Rows, row => _sent.GetValueOrDefault(row.Line, row));
        if (rows is [_, ..] && Array.TrueForAll(rows, row => row.Status == RowStates.DepositedBefore))
        {
            attempt.Add(WriteOutcome.Applied);
        }

        return plan with
        {
            DryRun = false,
            Rows = rows,
            Warnings = _sender.ClockWarning is { } warning ? [.. plan.Warnings, warning] : plan.Warnings,
        };
    }

    private async Task<DepositListDto> CheckAgainAsync(DepositListBody body, int futile, CancellationToken cancel)
    {
        const string Stopped = "the list stopped, because other deposits were booked meanwhile";
        attempt.Advice = BookingCall.RepeatKeyed;
        if (futile == MaxFutileChecks)
        {
            throw attempt.Fail(ExitCode.Failed, Stopped);
        }

        try
        {
            // The operator has accepted rows against the earlier deposits only.
            DepositListDto plan = await bank.CheckDepositsAsync(body with { Accepted = null }, cancel);
            return plan.Warnings is [] || isConfirmed ? plan : throw attempt.Fail(ExitCode.Failed, Stopped);
        }
        catch (Exception error) when (error is ApiException or HttpRequestException)
        {
            // The check's own words would say that nothing was deposited.
            throw attempt.Fail(error is ApiException ? ExitCode.Failed : ExitCode.Unreachable, Stopped, error);
        }
    }
}
