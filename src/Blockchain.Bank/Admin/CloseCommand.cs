using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bank.Admin;

/// <summary><c>admin close</c>. Closing is permanent, so what it would leave unpaid or unguarded is a question.
/// </summary>
internal static class CloseCommand
{
    public static AdminAction Create(CloseBody body, QuestionAction onQuestion, AdminConsole console) =>
        async (bank, cancellationToken) =>
        {
            CloseBody closing = body;
            if (onQuestion == QuestionAction.Ask
                && await bank.CloseAsync(body with { DryRun = true }, cancellationToken) is var plan
                && ConsequencesOf(plan) is [_, ..] questions)
            {
                await console.RequireConsentAsync(
                    [$"the account of {plan.Name} would be closed for good"], questions, "close");
                closing = body with { Strict = false };
            }

            BookingDto result = await console.Attempt.SendAsync(() => bank.CloseAsync(closing, cancellationToken));
            return new(
                result,
                [
                    $"the account of {result.Name} is closed   {BookingCommands.Place(result)}",
                    .. result.Revocation is { } revocation ? Describe(revocation) : [],
                    .. ConsequencesOf(result).Select(warning => $"warning: {warning}"),
                ]);
        };

    public static IEnumerable<string> Describe(RevocationDto result) =>
    [
        $"the access of {result.Name} {(result.Changed ? "is" : "was already")} revoked",
        .. result.InvitationReplaced
            ? [$"the general invitation is replaced too. '{Invocation.Command()} invite' prints the new one."]
            : Array.Empty<string>(),
        .. result.Warnings.Select(warning => $"warning: {warning}"),
    ];

    /// <param name="closing">Its result, or that of its dry run.</param>
    public static string[] ConsequencesOf(BookingDto closing, bool namesBlocks = true) =>
    [
        .. (closing.Unguarded ?? []).Select(
            ward => $"{ward} {(closing.DryRun ? "would have" : "now has")} too few guardians to recover"),
        .. (closing.Unpaid ?? []).Select(row =>
            $"{row.Collector} could not collect {row.Amount} from {row.Payer}"
                + (namesBlocks ? $", block {row.Block}" : "")
                + (row.SentIn is null ? "" : "; it may have been paid by hand")),
    ];
}
