using Blockchain.Bookkeeping.Lists;
using Blockchain.Client.Application;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary>Shows unpaid collections, or dismisses the notices about them.</summary>
internal sealed record ShowOwed(bool Dismiss = false) : Command
{
    public override Requirement Requirement => Requirement.Read;

    internal override Task<Reply> RunAsync(CommandContext context) =>
        new OwedCommand(context.Op, context.Notice, context.Listed).RunAsync(this);
}

/// <summary>Forgives an unpaid collection, or marks it as paid.</summary>
public sealed record EndOwed(ClaimOrder.End Order) : Command
{
    public override Requirement Requirement => Order.Requirement;

    internal override Task<Reply> RunAsync(CommandContext context) =>
        new OwedCommand(context.Op, context.Notice, context.Listed).RunAsync(this, context.Cancellation);
}

/// <summary>Retries the unpaid collection with a key, or with null all of them.</summary>
public sealed record CollectOwed(string? Key, bool DryRun, bool Strict = false) : Command
{
    public override Requirement Requirement => Requirement.Retry.OrDryRun(DryRun);

    internal override Task<Reply> RunAsync(CommandContext context) =>
        new OwedCommand(context.Op, context.Notice, context.Listed).RunAsync(this, context.Cancellation);
}

/// <summary><c>owed</c> and <c>collect --owed</c>: their grammar and handlers.</summary>
/// <param name="listed">Told the keys before they are collected; null for nobody.</param>
internal sealed class OwedCommand(Operation op, Action<string>? notice, Action<HashSet<string>>? listed)
{
    public const string Option = "--owed";

    public static readonly CommandSpec Spec = CommandSpec.WithOptions(
        "owed", [], "[forgive|paid KEY|pay NAME KEY|dismiss]", "show what could not be collected",
        new OptionSet([], [.. AnswerOptions.Names, "--dry-run"]), Read,
        "'collect --owed' retries your failed collections, but holds those whose payer has sent you money since. "
            + "'collect --owed KEY' collects one anyway. 'owed paid KEY' ends one that was paid in another way, and "
            + "'owed forgive KEY' gives it up; the ledger records both, for good. 'owed pay NAME KEY' pays what NAME "
            + "could not collect from you, and 'owed dismiss' ends the current notices about that.");

    public static bool IsRetry(CommandWords words) =>
        words.Words.TakeWhile(word => word.StartsWith("--", StringComparison.Ordinal))
            .Contains(Option, StringComparer.OrdinalIgnoreCase);

    public static ReadResult ReadRetry(CommandWords words)
    {
        Arguments given = new($"collect {Option}", words, [], [Option, "--dry-run", "--strict"]);
        return (given.Fault, given.Values) switch
        {
            ({ } fault, _) => fault,
            (_, [] or [_]) => new CollectOwed(
                given.Values.ElementAtOrDefault(0).Text, given.Has("--dry-run"), given.Has("--strict")),
            _ => new ParseFault(
                "collect: name one key, or none for all. Usage: collect --owed [KEY] [--dry-run] [--strict]"),
        };
    }

    /// <summary>The part of a retry that runs where the user is: asks about rows that may be partly paid.</summary>
    /// <param name="run">Runs a command, given the text to append to what was typed.</param>
    /// <param name="dialog">Null if nobody is there to ask.</param>
    public static Task<Reply> ConfirmAndRunAsync(
        CollectOwed retry, Func<CollectOwed, string, Task<Reply>> run, ListDialog? dialog) =>
        dialog is null
            ? run(retry, string.Empty)
            : Confirmation.AskAsync(
                attendance => run(retry with { Attendance = attendance }, string.Empty), dialog, "collect anyway?");

    public async Task<Reply> RunAsync(ShowOwed command)
    {
        if (command.Dismiss)
        {
            await op.Owed.DismissAsync();
            return await DoneAsync("the notices are dismissed; 'owed' still lists them");
        }

        return await DoneAsync(null);
    }

    public async Task<Reply> RunAsync(EndOwed command, CancellationToken cancellation)
    {
        Reply reply = await new TransferCommand(op, notice, null)
            .RunAsync(new PlaceOrder(command.Order, DryRun: false), cancellation);
        string done = $"{command.Order.Row} is {(command.Order.IsPaid ? "marked as paid" : "forgiven")}";
        return reply.Exit != ExitCode.Done ? reply : await DoneAsync(done) with { Outcomes = reply.Outcomes };
    }

    public async Task<Reply> RunAsync(CollectOwed command, CancellationToken cancellation)
    {
        // Naming a row answers the question about it.
        QuestionAction action =
            new QuestionPolicy(command.Strict, command.Key is null ? command.Attendance : Attendance.Confirmed).Action;
        if (await op.PlanRetryAsync(command.Key, command.DryRun, isStrict: action != QuestionAction.Proceed)
            is not { } order)
        {
            return Replies.Of(OwedOperations.NotOwed(command.Key!));
        }

        BankWait wait = op.Wait(notice);
        order = order with
        {
            NeedsConfirmation = plan => ListReport.DescribeAnswer(plan, action) is [_, ..],
            Paying = plan => listed?.Invoke([.. plan.Submitted.Select(item => item.Order.Key)]),
        };
        BatchResult result = await op.Batches.RunAsync(order, wait, cancellation);
        if (result.FaultOf("the list") is { } fault)
        {
            string advice = "nothing was collected. Use 'owed forgive KEY' or 'collect --owed KEY' on these rows.";
            return Replies.Error(ExitCode.Failed, "refused", [.. fault.Causes, advice]);
        }

        if (result.Rejection is { } rejection)
        {
            return Replies.Of(rejection);
        }

        if (result.IsPending)
        {
            return Reply.Error(
                ExitCode.Unreachable, "unreachable",
                $"{wait.Describe()}. The collections are stored, and complete when this client reaches the bank. "
                    + "Unless the client restarts, any not yet sent are first checked for payments by hand.");
        }

        string[] notes = [.. result.Plan.Notes.Lines];
        Array.ForEach(notes, note => notice?.Invoke($"note: {note}"));
        Reply reply = ListReport.Render(
            result.Plan, notes, await op.Session.NamesAsync(), new(Option, command.DryRun) { IsCollection = true });
        if (result.IsUnconfirmed)
        {
            string[] lines = [.. reply.Lines, .. ListReport.DescribeAnswer(result.Plan, action)];
            Array.ForEach(lines, line => notice?.Invoke(line));
            return Confirmation.Needed("the retry was not confirmed; nothing was collected.");
        }

        return order.Rows.Count == 0 ? reply with { Lines = [OwedText.Nothing] } : reply;
    }

    private static ReadResult Read(CommandWords words)
    {
        Arguments given = Spec.Options.Read(Spec.Name, words);
        return (given.Fault, given.Values.ElementAtOrDefault(0).Text?.ToLowerInvariant(), given.Values) switch
        {
            ({ } fault, _, _) => fault,
            (_, "pay", [_, var name, var key]) => Checked(
                new ClaimOrder.Pay(name.Text, key.Text),
                order => new PlaceOrder(order, given.Has("--dry-run")) { Given = AnswerOptions.Of(given) }),
            _ when Spec.Options.Flags.FirstOrDefault(given.Has) is { } option =>
                new ParseFault($"owed: only 'owed pay NAME KEY' takes {option}."),
            (_, _, []) => new ShowOwed(),
            (_, "dismiss", [_]) => new ShowOwed(Dismiss: true),
            (_, ("forgive" or "paid") and var word, [_, var key]) =>
                Checked(new ClaimOrder.End(key.Text, IsPaid: word == "paid"), order => new EndOwed(order)),
            _ => new ParseFault($"owed: wrong arguments. Usage: {Spec.Usage}"),
        };
    }

    private static ReadResult Checked<T>(T order, Func<T, Command> command)
        where T : Order => order.Invalid is { } invalid ? new ParseFault(invalid.Message) : command(order);

    private async Task<Reply> DoneAsync(string? line)
    {
        Infrastructure.Http.OwedAnswer answer = await op.Owed.ReadAsync();
        return new Reply(ExitCode.Done, line is null ? OwedText.Report(answer) : [line], answer);
    }
}
