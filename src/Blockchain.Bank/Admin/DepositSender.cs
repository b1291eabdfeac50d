using Blockchain.Bank.Contracts;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Bank.Admin;

/// <summary>Sends the rows of a checked deposit list to the bank, in order.</summary>
internal sealed class DepositSender(IBankAdmin bank, WriteAttempt attempt)
{
    /// <summary>The type of the refusal of a batch whose list was checked before another deposit.</summary>
    public const string Overtaken = "deposited-meanwhile";

    /// <summary>Called before each batch, with the number of rows that are left.</summary>
    public Action<int>? OnProgress { get; init; }

    public string? ClockWarning { get; private set; }

    /// <param name="count">How many deposits the rows were compared with; null if no other can concern them.</param>
    /// <returns>The first rows with their results: all of them, unless someone else has deposited meanwhile.</returns>
    public async Task<List<DepositRowDto>> SendAsync(DepositRowDto[] ready, int? count, CancellationToken cancel)
    {
        attempt.IsList = true;
        List<DepositRowDto> sent = [];
        int offered = DepositBatcher.Size;
        while (sent.Count < ready.Length)
        {
            OnProgress?.Invoke(ready.Length - sent.Count);
            DepositRowDto[] batch = [.. ready.Skip(sent.Count).Take(offered)];
            if (await TrySendAsync(batch, count, cancel) is not { } results)
            {
                break;
            }

            // The bank parses every row that it is offered, even if it books only the first few.
            offered = Math.Clamp(2 * results.Length, DepositBatcher.Size, DepositBatcher.IdleSize);
            foreach ((DepositRowDto row, BookingDto booked) in batch.Zip(results))
            {
                ClockWarning ??= booked.ClockWarning;
                count += booked.Changed ? 1 : 0;
                string status = booked.Changed ? RowStates.Success : RowStates.DepositedBefore;
                sent.Add(row with { Status = status, Block = booked.Block });
            }
        }

        attempt.Advice = BookingCall.RepeatKeyed;
        return sent;
    }

    /// <returns>The results of the first rows, at least one; null if the count is out of date.</returns>
    private async Task<BookingDto[]?> TrySendAsync(DepositRowDto[] rows, int? count, CancellationToken cancel)
    {
        string advice = $"Any ready rows above line {rows[0].Line} are deposited. {BookingCall.RepeatKeyed}";
        DepositBatchBody batch = new([.. rows.Select(BodyOf)]) { DepositCount = count };
        try
        {
            return (await BookingCall.SendAsync(attempt, () => bank.DepositBatchAsync(batch, cancel), advice, cancel))
                .Results;
        }
        catch (ApiException error) when (error.Type == ProblemTypes.Prefix + Overtaken)
        {
            return null;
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
        new(row.Name, row.Amount, row.Memo, row.Key) { AllowSimilar = true, Date = row.Date };
}
