using Blockchain.Client.Application;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary>What the grammar knows about one command.</summary>
/// <param name="Aliases">Other names; two-word forms such as "print chain" have one blank.</param>
/// <param name="MaxArguments">The most words that may follow.</param>
public sealed record CommandSpec(
    string Name,
    IReadOnlyList<string> Aliases,
    string Arguments,
    string Summary,
    int MaxArguments,
    Func<IReadOnlyList<string>, ReadResult> Read)
{
    /// <summary>The usage line: name and arguments.</summary>
    public string Usage => Arguments.Length == 0 ? Name : $"{Name} {Arguments}";

    /// <summary>What <c>help COMMAND</c> adds to the summary.</summary>
    internal string? Details { get; init; }

    /// <summary>Set for a command with options or free text, which must also see quotes and comments.</summary>
    internal Func<CommandWords, ReadResult>? ReadWritten { get; private init; }

    public OptionSet Options { get; init; } = new([]);

    /// <summary>The options of the form that takes a CSV file; null if there is no such form.</summary>
    public OptionSet? FileOptions { get; init; }

    /// <summary>Declares a command without arguments.</summary>
    internal static CommandSpec Plain(
        string name, string[] aliases, string summary, Requirement requirement,
        Func<CommandContext, Task<Reply>> handler) =>
        new(name, aliases, "", summary, 0, _ => new PlainCommand(name, requirement, handler));

    internal static CommandSpec WithOptions(
        string name, string[] aliases, string arguments, string summary, OptionSet options,
        Func<CommandWords, ReadResult> read, string? details = null) =>
        new(name, aliases, arguments, summary, int.MaxValue, words => read(new CommandWords(words, null)))
        {
            ReadWritten = read,
            Options = options,
            Details = details,
        };
}

/// <summary>A command, or why the words are none.</summary>
public readonly record struct ReadResult(Command? Command, ParseFault? Fault)
{
    /// <summary>The command as it was written, without its comment.</summary>
    public string? Source { get; init; }

    /// <summary>Whether it may be the rest of a memo that a semicolon has cut off.</summary>
    public bool IsStrayText { get; init; }

    /// <summary>Whether it is an order or its dry run. A malformed command may have been meant as one.</summary>
    public bool MayBeOrder => Command is null or PlaceOrder or PayList or CollectOwed or EndOwed or SendHeld;

    /// <summary>A command.</summary>
    public static implicit operator ReadResult(Command command) => new(command, null);

    /// <summary>A fault.</summary>
    public static implicit operator ReadResult(ParseFault fault) => new(null, fault);
}

/// <summary>Every command of the client.</summary>
public static class CommandTable
{
    /// <summary>The commands under their headings in help.</summary>
    internal static readonly (string Heading, CommandSpec[] Commands)[] Groups =
    [
        ("Money",
        [
            BalanceCommand.Spec, TransferCommand.Spec, ListCommand.Spec, TransferCommand.WithdrawSpec,
            TransferCommand.RefundSpec, CancelCommand.Spec, HistoryCommand.Spec, StatementCommand.Spec,
        ]),
        ("Chain", [ChainCommand.Spec, BlockCommand.Spec, VerifyCommand.Spec]),
        ("Mutual exclusion",
        [
            TraceCommand.Spec,
            DelayCommand.Spec,
            CommandSpec.Plain(
                "queue", ["message", "msg", "m"], "show the request queue and replies", Requirement.LockState,
                static context => context.State.QueueAsync()),
            CommandSpec.Plain(
                "why", [], "explain why your transfer is waiting", Requirement.LockState,
                static context => context.State.WhyAsync()),
        ]),
        ("Mandates", MandateCommands.Specs),
        ("Other",
        [
            CommandSpec.Plain(
                "clock", [], "show the Lamport clock and the view", Requirement.LockState,
                static context => context.State.ClockAsync()),
            CommandSpec.Plain(
                "peers", [], "list the other members of the view", Requirement.LockState,
                static context => context.State.PeersAsync(context.Cancellation)),
            CommandSpec.Plain(
                "all", ["printall", "print_all", "print all"], "show balances, chain and queue", Requirement.Overview,
                ShowAllAsync),
            LogCommand.Spec, HelpCommand.Spec, ClearCommand.Spec, ExitCommand.Spec,
        ]),
    ];

    /// <summary>The commands, in the order in which help shows them.</summary>
    public static readonly IReadOnlyList<CommandSpec> All = [.. Groups.SelectMany(group => group.Commands)];

    private static readonly Dictionary<string, CommandSpec> ByName = Index();

    /// <summary>Every name and alias.</summary>
    public static IEnumerable<string> Names => ByName.Keys;

    /// <summary>The command of this name or alias; case does not count. Null for none.</summary>
    public static CommandSpec? Find(string name) => ByName.GetValueOrDefault(name);

    private static Dictionary<string, CommandSpec> Index()
    {
        Dictionary<string, CommandSpec> index = new(StringComparer.OrdinalIgnoreCase);
        foreach (CommandSpec spec in All)
        {
            index.Add(spec.Name, spec);
            foreach (string alias in spec.Aliases)
            {
                index.Add(alias, spec);
            }
        }

        return index;
    }

    private static async Task<Reply> ShowAllAsync(CommandContext context)
    {
        Reply balances = await context.State.BalancesAsync(context.Cancellation);
        Reply chain = await context.Chain.ChainAsync(null);
        Reply queue = await context.State.QueueAsync();
        return new Reply(
            ExitCode.Done, [.. balances.Lines, string.Empty, .. chain.Lines, string.Empty, .. queue.Lines],
            new AllAnswer("all", (BalancesAnswer)balances.Json, (ChainAnswer)chain.Json, (QueueAnswer)queue.Json));
    }
}
