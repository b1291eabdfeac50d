using Blockchain.Bank.Contracts;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bank.Admin;

/// <summary>The result of an admin command.</summary>
/// <param name="Json">One of the types of <see cref="AdminJson"/>, for <c>--json</c>.</param>
/// <param name="Lines">The same for people.</param>
public sealed record AdminReply(object Json, params string[] Lines)
{
    /// <summary>The exit code of the subcommand.</summary>
    public int ExitCode { get; init; }

    /// <summary>For the subcommand to call once it has written the result.</summary>
    public Action? OnReported { get; init; }
}

/// <summary>An admin command whose arguments have been parsed.</summary>
public delegate Task<AdminReply> AdminAction(IBankAdmin bank, CancellationToken cancel);

/// <summary>How the outcome of an admin command is found.</summary>
public enum AdminEffect
{
    /// <summary>Its action is a single request that writes.</summary>
    OneWrite,

    /// <summary>Its action also reads or asks, and so sends each write through <see cref="AdminConsole.Attempt"/>.
    /// </summary>
    SeveralSteps,

    ReadOnly,
}

/// <summary>One command of <c>blockchain admin</c> and of the bank's prompt. Its parser, help, completion and reference
/// all take the arguments and options from here.</summary>
/// <param name="Form">Its arguments and options.</param>
/// <param name="Example">Valid arguments, for help.</param>
/// <param name="TryParse">Parses the words after the name; null if they do not match.</param>
public sealed record AdminCommand(
    string Name, AdminParameter[] Form, string Example, string Summary, Func<AdminLine, AdminAction?> TryParse)
{
    /// <summary>The arguments and options of a second way to call it; null if there is only one.</summary>
    public AdminParameter[]? OtherForm { get; init; }

    /// <summary>The arguments of all forms, then their options; those with one name are adjacent.</summary>
    public IEnumerable<AdminParameter> Parameters => Forms.SelectMany(form => form).Distinct()
        .OrderBy(each => each.IsOption).GroupBy(each => each.Name).SelectMany(group => group);

    /// <summary>One line for each form, starting with the name.</summary>
    public IEnumerable<string> Usages =>
        Forms.Select(form => string.Join(' ', form.Select(each => each.Usage).Prepend(Name)));

    /// <summary>How long to wait for the bank, if its work grows with the input; otherwise null.</summary>
    public TimeSpan? Timeout { get; init; }

    public AdminEffect Effect { get; init; }

    private AdminParameter[][] Forms => OtherForm is null ? [Form] : [Form, OtherForm];

    /// <summary>The options and choices that begin with a word.</summary>
    public IEnumerable<string> Complete(string word) => Parameters.SelectMany(each => each.Keywords).Distinct()
        .Where(keyword => keyword.StartsWith(word, StringComparison.OrdinalIgnoreCase));

    /// <summary>Parses arguments from a shell. It has removed their quotes, but one with a space had them.</summary>
    public AdminAction Parse(string[] words, AdminConsole? console = null) => Parse(
        new CommandWords(words, null) { Raw = [.. words.Select(word => word.Contains(' ') ? $"\"{word}\"" : word)] },
        console);

    /// <summary>Parses the words after the name.</summary>
    /// <exception cref="CliException">They do not match.</exception>
    public AdminAction Parse(CommandWords words, AdminConsole? console = null)
    {
        console ??= AdminConsole.None;
        if (TryParse(new AdminLine(this, words, console)) is not { } action)
        {
            throw new CliException(ExitCode.Usage, $"wrong arguments. Usage: {string.Join(" | ", Usages)}");
        }

        // 'deposit' and 'resolve' are not, and replace this advice.
        console.Attempt.Advice = "The command is safe to repeat.";
        return Effect == AdminEffect.OneWrite
            ? (bank, cancellationToken) => console.Attempt.SendAsync(() => action(bank, cancellationToken))
            : action;
    }
}
