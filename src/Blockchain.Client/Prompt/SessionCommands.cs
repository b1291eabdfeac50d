using Blockchain.Client.Application;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary><c>log</c>.</summary>
internal sealed record LogCommand(int Lines) : Command
{
    private const int DefaultLines = 20;
    private const int MaxLines = 1_000;

    public static readonly CommandSpec Spec = new("log", [], "[N]", "show the last N lines of the log", 1, Read);

    public override Requirement Requirement => Requirement.Nothing;

    internal override Task<Reply> RunAsync(CommandContext context) =>
        Task.FromResult(Replies.Log(context.Op.Session.LogPath, Lines));

    private static ReadResult Read(IReadOnlyList<string> words) =>
        words is not [var number] ? new LogCommand(DefaultLines)
        : TryCount(number, out long lines) && lines <= MaxLines ? new LogCommand((int)lines)
        : new ParseFault($"log: a number from 1 to {MaxLines} is expected. Usage: {Spec.Usage}");
}

/// <summary><c>help</c>.</summary>
/// <param name="Topic">Null for all commands.</param>
internal sealed record HelpCommand(CommandSpec? Topic) : Command
{
    public static readonly CommandSpec Spec =
        new("help", ["?"], "[COMMAND]", "list the commands, or explain one", 2, Read);

    public override Requirement Requirement => Requirement.Nothing;

    internal override Task<Reply> RunAsync(CommandContext context) => Task.FromResult(Replies.Help(Topic));

    private static ReadResult Read(IReadOnlyList<string> words)
    {
        string topic = string.Join(' ', words);
        return words is [] ? new HelpCommand(Topic: null)
            : CommandTable.Find(topic) is { } spec ? new HelpCommand(spec)
            : CommandParser.NoSuchCommand(topic);
    }
}

/// <summary>A command that the prompt or the script carries out, so that the client only acknowledges it.</summary>
public abstract record TerminalCommand(string Name) : Command
{
    public override Requirement Requirement => Requirement.Nothing;

    internal override Task<Reply> RunAsync(CommandContext context) =>
        Task.FromResult(new Reply(ExitCode.Done, [], new LinesAnswer(Name, [])));
}

/// <summary><c>clear</c>.</summary>
public sealed record ClearCommand() : TerminalCommand("clear")
{
    public static readonly CommandSpec Spec = new("clear", [], "", "clear the screen", 0, _ => new ClearCommand());
}

/// <summary><c>exit</c>.</summary>
public sealed record ExitCommand() : TerminalCommand("exit")
{
    public static readonly CommandSpec Spec =
        new("exit", ["quit", "q"], "", "stop this client", 0, _ => new ExitCommand());
}
