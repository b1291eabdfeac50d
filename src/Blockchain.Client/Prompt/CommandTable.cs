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

    /// <summary>Set for a command with options or free text, which must also see quotes and comments.</summary>
    internal Func<CommandWords, ReadResult>? ReadWritten { get; private init; }

    internal static CommandSpec WithOptions(
        string name, string[] aliases, string arguments, string summary, Func<CommandWords, ReadResult> read) =>
        new(name, aliases, arguments, summary, int.MaxValue, words => read(new CommandWords(words, null)))
        {
            ReadWritten = read,
        };
}

/// <summary>A command, or why the words are none.</summary>
public readonly record struct ReadResult(Command? Command, ParseFault? Fault)
{
    /// <summary>The command as it was written, without its comment.</summary>
    internal string? Source { get; init; }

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

    /// <summary>The commands, in the order in which help shows them.</summary>
    public static readonly IReadOnlyList<CommandSpec> All =
    [
        TransferCommand.Spec,
        ListCommand.Spec,
        TransferCommand.WithdrawSpec,
        TransferCommand.RefundSpec,
        CancelCommand.Spec,
        new("balance", ["bal", "b"], "[CLIENT|all] [--at DATE]", "balances now, or at the end of a day", 3,
            words => StatementCommand.ReadBalance(words, ReadBalance)),
        StatementCommand.Spec,
        new("print chain", ["print_chain", "print", "p", "chain"], "[full] [N|last N]",
            "the chain, or its last N blocks; 'full' shows every field", 3, ReadChain),
        new("block", [], "INDEX|HASH", "one block in full", 1, ReadBlock),
        new("queue", ["message", "msg", "m"], "", "the request queue, with the replies received", 0,
            _ => new Command.Queue()),
        new("why", [], "", "why your transfer is waiting", 0, _ => new Command.Why()),
        new("all", ["printall", "print_all", "print all"], "", "accounts, chain and queue", 0, _ => new Command.All()),
        new("clock", [], "", "the Lamport clock and the view", 0, _ => new Command.Clock()),
        new("peers", [], "", "the other members of the view", 0, _ => new Command.Peers()),
        new("history", [], "[CLIENT] [last N]", "a client's transfers, or the last N", 3, ReadHistory),
        new("verify", [], "", "check your chain, and compare it with the bank's", 0, _ => new Command.Verify()),
        new("log", [], "[N]", "the last N lines of the log", 1, ReadLog),
        new("help", ["?"], "[COMMAND]", "the commands, or one of them", 2, ReadHelp),
        new("clear", [], "", "clear the screen", 0, _ => new Command.Clear()),
        new("exit", ["quit", "q"], "", "leave", 0, _ => new Command.Exit()),
    ];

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
            return new ParseFault(
                "print chain: a number of blocks from 1 up is expected. Usage: print chain [full] [N|last N]");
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
                "history: 'last' and a number from 1 up are expected. Usage: history [CLIENT] [last N]"),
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
