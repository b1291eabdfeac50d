using Blockchain.Bookkeeping.Statements;
using Blockchain.Client.Application;
using Blockchain.Client.Service;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary>A command that reads the client's chain. See <see cref="Requirement.Inspection"/>.</summary>
internal abstract record InspectionCommand : Command
{
    public override Requirement Requirement => Requirement.Read;
}

/// <summary><c>print chain</c>.</summary>
/// <param name="Last">How many blocks from the end; null for the default.</param>
internal sealed record ChainCommand(long? Last, bool IsFull = false) : InspectionCommand
{
    public static readonly CommandSpec Spec = new(
        "print chain", ["print_chain", "print", "p", "chain", "print blockchain"], "[full] [N|last N]",
        "show the chain, or its last N blocks", 3, Read)
    {
        Details = "'full' shows every field of every block. " + HelpText.ResortRecipe,
    };

    internal override Task<Reply> RunAsync(CommandContext context) => context.Chain.ChainAsync(Last, IsFull);

    private static ReadResult Read(IReadOnlyList<string> words)
    {
        bool isFull = words is [var first, ..] && first.Equals("full", StringComparison.OrdinalIgnoreCase);
        return words.Skip(isFull ? 1 : 0).ToArray() switch
        {
            [] => new ChainCommand(null, isFull),
            [var number] when TryCount(number, out long count) => new ChainCommand(count, isFull),
            [var last, var number] when IsLast(last) && TryCount(number, out long n) => new ChainCommand(n, isFull),
            _ => new ParseFault($"print chain: N must be at least 1. Usage: {Spec.Usage}"),
        };
    }
}

/// <summary><c>block</c>.</summary>
/// <param name="Which">Its index, or the first digits of its hash.</param>
internal sealed record BlockCommand(string Which) : InspectionCommand
{
    public static readonly CommandSpec Spec = new("block", [], "INDEX|HASH", "show one block in full", 1, Read);

    internal override Task<Reply> RunAsync(CommandContext context) => context.Chain.BlockAsync(Which);

    private static ReadResult Read(IReadOnlyList<string> words) => words is [var which]
        ? new BlockCommand(which)
        : new ParseFault($"block: an index or the first digits of a hash are needed. Usage: {Spec.Usage}");
}

/// <summary><c>history</c>.</summary>
/// <param name="Account">Null for the client's own.</param>
/// <param name="Last">How many transfers from the end; null for the default.</param>
internal sealed record HistoryCommand(AccountWord? Account, long? Last, Zone Zone = default) : InspectionCommand
{
    public static readonly CommandSpec Spec =
        new("history", [], "[CLIENT] [last N]", "list an account's transfers", 5, Read)
        {
            Options = new(["--tz"]),
            Details = "Dates are in UTC, or in --tz ZONE.",
        };

    internal override Task<Reply> RunAsync(CommandContext context) =>
        context.ForAccountAsync(Account, id => context.Chain.HistoryAsync(id, Last, Zone));

    private static ReadResult Read(IReadOnlyList<string> written)
    {
        Arguments given = Spec.Options.Read(Spec.Name, new CommandWords(written, null));
        string[] words = [.. given.Values.Select(word => word.Text)];
        string? whose = words is [var first, ..] && !IsLast(first) ? first : null;
        return given.Fault ?? ReadFor(whose, account => words[(whose is null ? 0 : 1)..] switch
        {
            [] => new HistoryCommand(account, null, Zone.Parse(given["--tz"])),
            [var last, var number] when IsLast(last) && TryCount(number, out long count) =>
                new HistoryCommand(account, count, Zone.Parse(given["--tz"])),
            _ => new ParseFault($"history: expected 'last N', where N is at least 1. Usage: {Spec.Usage}"),
        });
    }
}

/// <summary><c>verify</c>.</summary>
internal sealed record VerifyCommand : InspectionCommand
{
    public static readonly CommandSpec Spec =
        new("verify", [], "", "check your chain against the bank's", 0, static _ => new VerifyCommand());

    internal override async Task<Reply> RunAsync(CommandContext context)
    {
        VerifyResult result = await context.Op.Session.VerifyAsync(context.Cancellation);
        CopyStatus copy = await CopyStatus.ReadAsync(context.Op.Session);
        VerifyAnswer answer = new(
            "verify", result.Fault is null, result.Count, result.Head.ToString(), result.Total.ToString(),
            result.Comparison, result.Fault?.Index, result.Fault?.Explanation)
        {
            Code = copy.Code,
            ConfirmedBy = copy.Confirmed?.By,
            ConfirmedBlock = copy.Confirmed?.Block,
            ConfirmedAt = copy.Confirmed?.At,
            DisputedBy = copy.Disputed?.By,
        };
        string[] lines = result.Fault is { } fault
            ? [$"block {fault.Index} is wrong: {fault.Explanation}"]
            : [$"{result.Count} blocks verified, head {result.Head.Short}, balances sum to {result.Total}; "
                + OwnAudit.Describe(result.Comparison)];
        lines = result is { Fault: null, Reconciliation: { } sums } ? [.. lines, sums] : lines;
        bool showsCopy = context.Columns is not null && result is { Fault: null, Count: > 0 };
        lines = showsCopy ? [.. lines, .. CopyText.Lines(copy)] : lines;
        return new Reply(result.Fault is null ? ExitCode.Done : ExitCode.Integrity, lines, answer);
    }
}
