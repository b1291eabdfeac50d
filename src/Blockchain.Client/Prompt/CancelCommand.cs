using Blockchain.Client.Application;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary><c>cancel</c>.</summary>
/// <param name="Which">The ID or idempotency key of the transfer; null if only one is pending.</param>
public sealed record CancelCommand(string? Which) : Command
{
    private const int MaxListed = 20;

    public static readonly CommandSpec Spec = CommandSpec.WithOptions(
        "cancel", [], "[TXID|KEY]", "cancel a pending transfer", new(["--key"]), Read,
        "This works only until the transfer is sent to the bank. A held transfer can always be cancelled.");

    public override Requirement Requirement => Requirement.Nothing;

    internal override async Task<Reply> RunAsync(CommandContext context)
    {
        Operation op = context.Op;
        if (Which is { } key && !TransferId.TryParse(key, out _) && await op.Transfers.FindIdAsync(key) is null)
        {
            // It may have settled in a block that this copy lacks.
            await op.Copy.RefreshAsync();
        }

        Wording wording = await op.Session.NamesAsync();
        (Transfer[] own, HeldTransfer[] held) = await op.Queries.UnsettledAsync();
        List<Transfer> pending = [.. own, .. held.Select(each => each.Transfer)];
        TransferId? id = Which is { } which
            ? await op.Transfers.FindIdAsync(which) ?? (TransferId.TryParse(which, out TransferId txid) ? txid : null)
            : pending.Count == 1 ? pending[0].Id : null;
        if (id is not null)
        {
            TransferResult result = await op.Transfers.CancelAsync(id.Value);
            Reply reply = result is TransferResult.Cancelled cancelled
                ? TransferCommand.RenderCancelled(cancelled.Transfer, cancelled.Names ?? wording)
                : TransferCommand.Render(result, wording);
            return reply with { Lines = [.. reply.Lines, .. result.Warnings] };
        }

        string cause = Which is not null ? $"no transfer has the id or key {Rejection.Excerpt(Which)}."
            : pending.Count == 0 ? "no transfer is pending."
            : $"{pending.Count} transfers are pending. Name one by its id or key:";
        return Replies.Error(
            ExitCode.Failed, "not-found",
            [
                cause, .. own.Take(MaxListed).Select(one => $"{one.Id}  {wording.Of(one)}{Replies.Details(one)}"),
                .. HeldText.Lines(held),
            ]);
    }

    private static ReadResult Read(CommandWords words)
    {
        Arguments arguments = Spec.Options.Read(Spec.Name, words);
        return (arguments.Fault, arguments.Values, arguments["--key"]) switch
        {
            ({ } fault, _, _) => fault,
            (_, [], not "" and var key) => new CancelCommand(key),
            (_, [{ Text.Length: > 0 } which], null) => new CancelCommand(which.Text),
            _ => new ParseFault($"cancel: name one transfer. Usage: {Spec.Usage}"),
        };
    }
}
