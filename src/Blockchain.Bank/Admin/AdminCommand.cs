using Blockchain.Host;
using Blockchain.Host.Http;
using Blockchain.Host.Terminal;

namespace Blockchain.Bank.Admin;

/// <summary>The result of an admin command.</summary>
/// <param name="Json">One of the types of <see cref="AdminJson"/>, for <c>--json</c>.</param>
/// <param name="Lines">The same for people.</param>
internal sealed record AdminReply(object Json, params string[] Lines)
{
    /// <summary>The exit code of the subcommand.</summary>
    public int ExitCode { get; init; }
}

/// <summary>An admin command whose arguments have been parsed.</summary>
internal delegate Task<AdminReply> AdminAction(IBankControl bank, CancellationToken cancel);

/// <summary>One command of <c>blockchain admin</c> and of the bank's prompt.</summary>
/// <param name="Arguments">Its arguments as help shows them.</param>
/// <param name="Example">Valid arguments, for help.</param>
/// <param name="TryParse">Parses the words after the name; null if they do not match.</param>
internal sealed record AdminCommand(
    string Name, string Arguments, string Example, string Summary,
    Func<CommandWords, AdminConsole, AdminAction?> TryParse)
{
    /// <summary>A command that asks the operator nothing.</summary>
    public AdminCommand(
        string name, string arguments, string example, string summary, Func<CommandWords, AdminAction?> tryParse)
        : this(name, arguments, example, summary, (words, _) => tryParse(words))
    {
    }

    /// <summary>The name and the arguments.</summary>
    public string Usage => $"{Name} {Arguments}".TrimEnd();

    /// <summary>How long to wait for the bank, if its work grows with the input; otherwise null.</summary>
    public TimeSpan? Timeout { get; init; }

    /// <summary>Parses arguments from a shell. It has removed their quotes, but one with a space had them.</summary>
    public AdminAction Parse(string[] words, AdminConsole? console = null) => Parse(
        new CommandWords(words, null) { Raw = [.. words.Select(word => word.Contains(' ') ? $"\"{word}\"" : word)] },
        console);

    /// <summary>Parses the words after the name.</summary>
    /// <exception cref="CliException">They do not match.</exception>
    public AdminAction Parse(CommandWords words, AdminConsole? console = null) =>
        TryParse(words, console ?? AdminConsole.None)
            ?? throw new CliException(ExitCode.Usage, $"wrong arguments. Usage: {Usage}");
}
