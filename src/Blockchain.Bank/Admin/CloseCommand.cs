using Blockchain.Host.Http;
using Blockchain.Host.Terminal;

namespace Blockchain.Bank.Admin;

/// <summary><c>admin close</c>. Closing is permanent, so what it would leave unpaid or unguarded is a doubt.</summary>
internal static class CloseCommand
{
    public static AdminAction Create(CloseBody body, QuestionAction onDoubt, AdminConsole console) =>
        async (bank, cancellationToken) =>
        {
            if (onDoubt != QuestionAction.Proceed && await PlanAsync(bank, body, onDoubt, cancellationToken) is { } plan
                && ConsequencesOf(plan) is [_, ..] doubts)
            {
                await console.SettleAsync(
                    onDoubt, doubts, () => [$"the account of {plan.Name} would be closed for good"], "close");
            }

            BookingDto result = await console.Attempt.SendAsync(() => bank.CloseAsync(body, cancellationToken));
            return new(
                result,
                [
                    $"the account of {result.Name} is closed   {BookingCommands.Place(result)}",
                    .. ConsequencesOf(result).Select(warning => $"warning: {warning}"),
                ]);
        };

    /// <param name="closing">Its result, or that of its dry run.</param>
    public static string[] ConsequencesOf(BookingDto closing) =>
    [
        .. (closing.Unguarded ?? []).Select(
            ward => $"{ward} {(closing.DryRun ? "would have" : "now has")} too few guardians to recover"),
        .. (closing.Unpaid ?? []).Select(row =>
            $"{row.Collector} could not collect {row.Amount} from {row.Payer}, block {row.Block}"
                + (row.SentIn is null ? "" : "; it may have been paid by hand")),
    ];

    /// <returns>Null if the bank is too old for a dry run, and the operator has not asked to be strict.</returns>
    private static async Task<BookingDto?> PlanAsync(
        IBankAdmin bank, CloseBody body, QuestionAction onDoubt, CancellationToken cancellationToken)
    {
        try
        {
            return await bank.CloseAsync(body with { DryRun = true }, cancellationToken);
        }
        catch (ApiException error) when (error.Status == 400)
        {
            if (onDoubt == QuestionAction.Stop)
            {
                throw ListRequest.TooOld(error);
            }

            return null;
        }
    }
}
