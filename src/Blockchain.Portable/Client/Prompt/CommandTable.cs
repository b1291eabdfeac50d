using System.Globalization;
using Blockchain.Client.Application;
using Blockchain.Host.Terminal;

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

    internal OptionSet Options { get; init; } = new([]);

    /// <summary>The options of the form that takes a CSV file; null if there is no such form.</summary>
    internal OptionSet? FileOptions { get; init; }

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
    internal string? Source { get; init; }

    /// <summary>Whether it may be the rest of a memo that a semicolon has cut off.</summary>
    internal bool IsStrayText { get; init; }

    /// <summary>Whether it is an order or its dry run. A malformed command may have been meant as one.</summary>
    internal bool MayBeOrder =>
        Command is null or Command.Transfer or Command.Place or Command.Pay or Command.CollectOwed or Command.SendHeld;

    /// <summary>A command.</summary>
    public static implicit operator ReadResult(Command command) => new(command, null);

    /// <summary>A fault.</summary>
    public static implicit operator ReadResult(ParseFault fault) => new(null, fault);
}

/// <summary>Every command of the client, and the grammar of the simple ones.</summary>
public static class CommandTable
{
    private const int DefaultLogLines = 20;
    private const int MaxLogLines = 1_000;

    /// <summary>The commands under their headings in help.</summary>
    internal static readonly (string Heading, CommandSpec[] Commands)[] Groups =
    [
        ("Money",
        [
            new("balance", ["bal", "b"], "[CLIENT|all] [--at DATE]", "show balances", 5,
                words => StatementCommand.ReadBalance(words, ReadBalance))
            {
                Options = StatementCommand.BalanceOptions,
                Details = "--at shows them as of the end of a day, month or year, in UTC or in --tz ZONE.",
            },
            TransferCommand.Spec,
            ListCommand.Spec,
            TransferCommand.WithdrawSpec,
            TransferCommand.RefundSpec,
            CancelCommand.Spec,
            new("history", [], "[CLIENT] [last N]", "list an account's transfers", 5,
                words => StatementCommand.ReadHistory(words, ReadHistory))
            {
                Options = StatementCommand.HistoryOptions,
                Details = "Dates are in UTC, or in --tz ZONE.",
            },
            StatementCommand.Spec,
        ]),
        ("Chain",
        [
            new("print chain", ["print_chain", "print", "p", "chain", "print blockchain"], "[full] [N|last N]",
                "show the chain, or its last N blocks", 3, ReadChain)
            {
                Details = "'full' shows every field of every block. " + HelpText.ResortRecipe,
            },
            new("block", [], "INDEX|HASH", "show one block in full", 1, ReadBlock),
            new("verify", [], "", "check your chain against the bank's", 0, _ => new Command.Verify()),
        ]),
        ("Mutual exclusion",
        [
            TraceCommand.Spec,
            DelayCommand.Spec,
            new("queue", ["message", "msg", "m"], "", "show the request queue and replies", 0,
                _ => new Command.Queue()),
            new("why", [], "", "explain why your transfer is waiting", 0, _ => new Command.Why()),
        ]),
        ("Mandates", MandateCommands.Specs),
        ("Other",
        [
            new("clock", [], "", "show the Lamport clock and the view", 0, _ => new Command.Clock()),
            new("peers", [], "", "list the other members of the view", 0, _ => new Command.Peers()),
            new("all", ["printall", "print_all", "print all"], "", "show balances, chain and queue", 0,
                _ => new Command.All()),
            new("log", [], "[N]", "show the last N lines of the log", 1, ReadLog),
            new("help", ["?"], "[COMMAND]", "list the commands, or explain one", 2, ReadHelp),
            new("clear", [], "", "clear the screen", 0, _ => new Command.Clear()),
            new("exit", ["quit", "q"], "", "stop this client", 0, _ => new Command.Exit()),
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

    private static ReadResult ReadBalance(IReadOnlyList<string> words)
    {
        if (words.Count == 0)
        {
            return new Command.Balance(null);
        }

        if (words[0].Equals("all", StringComparison.OrdinalIgnoreCase))
        {
            return new Command.Balances();
        }

        return TryAccount(words[0], out AccountWord account) ? new Command.Balance(account) : NoAccount(words[0]);
    }

    private static ReadResult ReadChain(IReadOnlyList<string> words)
    {
        bool full = words.Count > 0 && words[0].Equals("full", StringComparison.OrdinalIgnoreCase);
        words = full ? [.. words.Skip(1)] : words;
        bool last = words.Count > 0 && IsLast(words[0]);
        if (words.Count == 0)
        {
            return new Command.Chain(null, full);
        }

        if (words.Count != (last ? 2 : 1) || !TryCount(words[^1], out long count))
        {
            return new ParseFault("print chain: N must be at least 1. Usage: print chain [full] [N|last N]");
        }

        return new Command.Chain(count, full);
    }

    private static ReadResult ReadBlock(IReadOnlyList<string> words) => words.Count == 1
        ? new Command.OneBlock(words[0])
        : new ParseFault("block: an index or the first digits of a hash are needed. Usage: block INDEX|HASH");

    private static ReadResult ReadHistory(IReadOnlyList<string> words)
    {
        bool ofOne = words.Count > 0 && !IsLast(words[0]);
        AccountWord account = 0;
        if (ofOne && !TryAccount(words[0], out account))
        {
            return NoAccount(words[0]);
        }

        AccountWord? whose = ofOne ? account : null;
        return (words.Count - (ofOne ? 1 : 0)) switch
        {
            0 => new Command.History(whose, null),
            2 when IsLast(words[^2]) && TryCount(words[^1], out long last) => new Command.History(whose, last),
            _ => new ParseFault(
                "history: expected 'last N', where N is at least 1. Usage: history [CLIENT] [last N]"),
        };
    }

    private static ReadResult ReadLog(IReadOnlyList<string> words)
    {
        if (words.Count == 0)
        {
            return new Command.Log(DefaultLogLines);
        }

        return TryCount(words[0], out long lines) && lines <= MaxLogLines
            ? new Command.Log((int)lines)
            : new ParseFault($"log: a number from 1 to {MaxLogLines} is expected. Usage: log [N]");
    }

    private static ReadResult ReadHelp(IReadOnlyList<string> words)
    {
        if (words.Count == 0)
        {
            return new Command.Help(null);
        }

        string topic = string.Join(' ', words);
        return Find(topic) is { } spec ? new Command.Help(spec) : CommandParser.NoSuchCommand(topic);
    }

    private static bool IsLast(string word) => word.Equals("last", StringComparison.OrdinalIgnoreCase);

    private static bool TryAccount(string word, out AccountWord account)
    {
        account = AccountWord.Of(word);
        return TransferOrder.CheckAccount(word) is null;
    }

    private static bool TryCount(string word, out long count) =>
        long.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out count) && count >= 1;

    private static ParseFault NoAccount(string word) => new(TransferOrder.CheckAccount(word)!.Message);
}
