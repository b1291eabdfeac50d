using Blockchain.Client.Application;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary>Sends a held transfer, and waits for its outcome.</summary>
public sealed record SendHeld(TransferId Id) : Command
{
    public override Requirement Requirement => Requirement.ResolvedOrder;

    internal override Task<Reply> RunAsync(CommandContext context) =>
        new TransferCommand(context.Op, context.Notice, context.Call).RunAsync(this, context.Cancellation);
}

/// <summary><c>transfer</c>, <c>withdraw</c> and <c>refund</c>: their grammar, handler and output.</summary>
internal sealed class TransferCommand(Operation op, Action<string>? notice, ScriptCall? call)
{
    public static readonly CommandSpec Spec = CommandSpec.WithOptions(
        "transfer", ["t", "send"], "TO AMOUNT [MEMO] [--key KEY] [--wait]",
        "pay a client, as in: t bob 5 lunch", OrderSyntax.MemoOptions, Read,
        "TO is a name or account number; 'AMOUNT to CLIENT' also works. --key pays at most once per idempotency key, "
            + "--wait waits for the result, and --dry-run only checks. --memo TEXT takes any text as the memo. "
            + $"{OrderSyntax.QuestionHelp} 'send TXID' sends a held transfer.");

    public static readonly CommandSpec WithdrawSpec = OrderSyntax.Spec(
        "withdraw", "AMOUNT [MEMO]", "take AMOUNT out of the ledger", null,
        static given => given.Values is [var amount, ..] ? MoneyOrder.Withdrawal(amount.Text) : null,
        memoAt: 1, "an amount is needed");

    public static readonly CommandSpec RefundSpec = OrderSyntax.Spec(
        "refund", "BLOCK|TXID [AMOUNT [MEMO]]", "return money that you received",
        "Without AMOUNT, it returns all that is left of the transfer. Refunding a deposit corrects it.",
        static given => given.Values is [var original, ..]
            ? new RefundOrder(original.Text, given.Values.ElementAtOrDefault(1).Text)
            : null,
        memoAt: 2, "name the transfer to refund");

    public static ReadResult Read(CommandWords words)
    {
        Arguments arguments = Spec.Options.Read(Spec.Name, words);
        if (arguments.Fault is { } fault)
        {
            return fault;
        }

        if (words.Words is [var txid] && TransferId.TryParse(txid, out TransferId held))
        {
            return new SendHeld(held);
        }

        int? secondAccount = WordOrder.SecondAccount(arguments.Values);
        if (arguments.CheckAmountEnds(1) is { } split)
        {
            return secondAccount is null ? split : new ParseFault($"{split.Message} {WordOrder.Usage}");
        }

        if (arguments.Values is not [var to, var amount, ..])
        {
            return new ParseFault($"transfer: a payee and an amount are needed. Usage: {Spec.Usage}");
        }

        if (WordOrder.Check(arguments.Values) is { } misordered)
        {
            return new ParseFault(misordered);
        }

        bool isAmountFirst = WordOrder.IsAmountFirst(arguments.Values);
        (to, amount) = isAmountFirst ? (arguments.Values[2], to) : (to, amount);
        if (arguments.ReadMemo(isAmountFirst ? 3 : 2, out string memo) is { } badMemo)
        {
            return badMemo;
        }

        MoneyOrder order = new(to.Text, amount.Text) { Memo = memo, Key = arguments["--key"] };
        bool dryRun = arguments.Has("--dry-run");
        return order.Invalid is { } invalid ? new ParseFault(invalid.Message) : new PlaceOrder(order, dryRun)
        {
            Wait = dryRun || arguments.Has("--wait"),
            Doubt = arguments.FindDoubt(isAmountFirst ? null : 1),
            Given = AnswerOptions.Of(arguments),
            Words = new(isAmountFirst, secondAccount, WordOrder.OtherPayee(arguments.Values)),
        };
    }

    /// <summary>Places an order, and waits for the outcome.</summary>
    public async Task<Reply> RunAsync(PlaceOrder command, CancellationToken cancellation)
    {
        bool dryRun = command.DryRun;
        OrderQuestions questions = new(op, notice, command, dryRun);
        Order order = command.Order with { IsStrict = !questions.AllowsSimilar, IsCommand = true, Call = call };
        if ((await RefuseIfAmbiguousAsync(command) ?? await questions.CheckReadingAsync(order, cancellation))
            is { } stopped)
        {
            return stopped;
        }

        // Before the wait: a client that has stopped can no longer be asked for names.
        Wording wording = await op.Session.NamesAsync();
        BankWait wait = op.Wait(notice);
        TransferResult result = await op.RunAsync(order, dryRun, wait, cancellation);
        Warn(result);
        return await questions.CheckResultAsync(order, result, cancellation)
            ?? (dryRun ? Render(result, wording) : RenderOutcome(result, wait, wording));
    }

    public async Task<Reply> RunAsync(SendHeld command, CancellationToken cancellation)
    {
        Wording wording = await op.Session.NamesAsync();
        BankWait wait = op.Wait(notice);
        return RenderOutcome(await op.Transfers.SendHeldAsync(command.Id, wait, cancellation), wait, wording);
    }

    /// <summary>Submits a transfer without waiting for its outcome.</summary>
    public async Task<(SubmitResult? Accepted, Reply? Answered)> SubmitAsync(PlaceOrder command)
    {
        if (command.DryRun)
        {
            return (null, await RunAsync(command, CancellationToken.None));
        }

        OrderQuestions questions = new(op, notice, command, dryRun: false);
        MoneyOrder order = (MoneyOrder)command.Order with { IsStrict = !questions.AllowsSimilar, IsCommand = true };
        if ((await RefuseIfAmbiguousAsync(command)
            ?? await questions.CheckReadingAsync(order, CancellationToken.None)) is { } refusal)
        {
            return (null, refusal);
        }

        TransferResult result = await op.Transfers.PayAsync(order.Resolve(), null, CancellationToken.None);
        Warn(result);
        return result is TransferResult.Accepted accepted
            ? (accepted.Submission, null)
            : (null, await questions.CheckResultAsync(order, result, CancellationToken.None)
                ?? Render(result, await op.Session.NamesAsync()));
    }

    /// <summary>The reply to <c>cancel</c>, for which a cancellation is a success.</summary>
    public static Reply RenderCancelled(Transfer transfer, Wording wording) =>
        Unsettled(transfer, "CANCELLED", null, wording, command: "cancel");

    public static Reply Render(TransferResult result, Wording wording) => result switch
    {
        TransferResult.Settled { Event: var settled } =>
            WithNote(Replies.Settled(settled, wording), result.Note) with { Outcomes = [settled.Block.Transfer.Id] },
        TransferResult.Recorded { IsReplay: true, Block: Block.Payment { Outcome: Outcome.Success } block } paid =>
            Replies.PaidBefore(block, paid.Index, paid.Hash, wording) with { Outcomes = [block.Transfer.Id] },
        TransferResult.Recorded { Block: Block.Payment block } recorded =>
            Replies.Recorded(block, recorded.Index, recorded.Hash, wording),
        TransferResult.Preview { Outcome: Outcome.Success } preview =>
            Unsettled(preview.Transfer, "READY", null, wording, dryRun: true),
        TransferResult.Preview preview =>
            Unsettled(preview.Transfer, "ABORT", preview.Outcome.Reason(), wording, dryRun: true),
        TransferResult.Pending pending => Unsettled(pending.Transfer, "PENDING", null, wording),
        TransferResult.Cancelled => Replies.Of(Rejection.Of(SubmitFault.Cancelled)),
        TransferResult.Rejected rejected => Replies.Of(rejected.Reason),
        _ => throw new ArgumentOutOfRangeException(nameof(result)),
    };

    private static Reply RenderOutcome(TransferResult result, BankWait wait, Wording wording) =>
        result is TransferResult.Pending pending
            ? Reply.Error(
                ExitCode.Unreachable, "unreachable",
                $"{wait.Describe()}. The transfer {pending.Transfer.Id} is stored and still pending. It completes "
                    + "when this client reaches the bank again; "
                    + $"{result.Note ?? RepeatAdvice(pending.Transfer)}.")
            : Render(result, wording);

    // Adding a key to the repeat of a transfer that had none would pay twice.
    private static string RepeatAdvice(Transfer pending) =>
        pending.PaymentKey is "" ? "do not enter it again" : "repeat it only with the same --key";

    private static Reply WithNote(Reply reply, string? note) => note is null
        ? reply
        : reply with { Lines = [.. reply.Lines, note], Json = (TransferAnswer)reply.Json with { Note = note } };

    private static Reply Unsettled(
        Transfer transfer, string status, string? reason, Wording wording, bool dryRun = false, string? command = null)
    {
        string state = $"{status} {reason}".TrimEnd() + (dryRun ? " (dry run)" : string.Empty);
        return new Reply(
            reason is null ? ExitCode.Done : ExitCode.Failed,
            [$"{wording.Of(transfer)}: {state}{Replies.Details(transfer)}"],
            new UnsettledAnswer(
                command ?? Replies.CommandOf(transfer), transfer.Id == default ? null : transfer.Id.ToString(),
                transfer.From, transfer.To, transfer.Amount.ToString(), status, reason, transfer.Memo,
                transfer.PaymentKey.Length == 0 ? null : transfer.PaymentKey, dryRun));
    }

    private async Task<Reply?> RefuseIfAmbiguousAsync(PlaceOrder command) =>
        await WordOrder.FindAmbiguityAsync(command, op.Queries) is { } ambiguity
            ? Reply.Error(ExitCode.Usage, "command", ambiguity)
            : null;

    private void Warn(TransferResult result)
    {
        foreach (string warning in result.Warnings)
        {
            notice?.Invoke($"warning: {warning}");
        }
    }
}
