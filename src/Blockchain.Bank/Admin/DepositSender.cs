using Blockchain.Commands;
using Blockchain.Host;
using Blockchain.Host.Http;

namespace Blockchain.Bank.Admin;

/// <summary>Sends the rows of a checked deposit list to the bank, in order.</summary>
internal sealed class DepositSender(IBankControl bank, WriteAttempt attempt, bool isConfirmed)
{
    /// <summary>Called before each batch, with the number of rows that are left.</summary>
    public Action<int>? OnProgress { get; init; }

    public async Task<DepositListDto> SendAsync(DepositListDto plan, CancellationToken cancel)
    {
        DepositRowDto[] rows = [.. plan.Rows];
        Queue<int> ready = new(Enumerable.Range(0, rows.Length).Where(at => rows[at].Status == RowStates.Ready));

        attempt.IsList = true;
        string? clockWarning = null;
        while (ready.Count > 0)
        {
            OnProgress?.Invoke(ready.Count);
            DepositRowDto[] batch = [.. ready.Take(DepositBatcher.Size).Select(at => rows[at])];
            foreach ((DepositRowDto row, BookingDto booked) in batch.Zip(await SendAsync(batch, cancel)))
            {
                clockWarning ??= booked.ClockWarning;
                string status = booked.Changed ? RowStates.Success : RowStates.DepositedBefore;
                rows[ready.Dequeue()] = row with { Status = status, Block = booked.Block };
            }
        }

        if (rows is [_, ..] && Array.TrueForAll(rows, row => row.Status == RowStates.DepositedBefore))
        {
            attempt.Add(WriteOutcome.Applied);
        }

        attempt.Advice = BookingCall.RepeatKeyed;
        return plan with
        {
            DryRun = false,
            Rows = rows,
            Warnings = clockWarning is null ? plan.Warnings : [.. plan.Warnings, clockWarning],
        };
    }

    /// <returns>The results of the first rows, at least one.</returns>
    private async Task<BookingDto[]> SendAsync(DepositRowDto[] rows, CancellationToken cancel)
    {
        string advice = $"Any ready rows above line {rows[0].Line} are deposited. {BookingCall.RepeatKeyed}";
        try
        {
            return (await BookingCall.SendAsync(
                attempt, () => bank.DepositBatchAsync(new([.. rows.Select(BodyOf)]), cancel), advice, cancel)).Results;
        }
        catch (Exception error) when (error is ApiException or HttpRequestException)
        {
            throw attempt.Fail(
                error is ApiException ? ExitCode.Failed : ExitCode.Unreachable,
                $"the list stopped at line {rows[0].Line}: {error.Message}", error);
        }
    }

    // The check of the list has dealt with similar keys.
    private DepositBody BodyOf(DepositRowDto row) =>
        new(row.Name, row.Amount, row.Memo, row.Key, isConfirmed) { AllowSimilar = true, Date = row.Date };
}
