using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bank.Admin;

/// <summary>Lays out the help of the admin commands, for a shell and for the bank's prompt.</summary>
public static class AdminHelp
{
    private const int Columns = 80;
    private const int DescriptionColumn = 26;
    private const int ContinuationColumn = 6;
    private const char NoBreakSpace = '\u00a0';

    private static readonly string[] Everyday = ["status", "evict", "suspend", "resume", "deposit"];

    /// <summary>Describes the everyday commands and names the others, so that <c>help</c> fits 24 lines.</summary>
    public static IEnumerable<string> Overview() =>
    [
        .. Everyday.Select(name => AdminCommands.Find(name)!)
            .SelectMany(command => Define(command.Usages.First().Split(" [")[0], command.Summary)),
        .. TextWrap.Lines(
            $"More: {string.Join(", ", AdminCommands.All.Select(command => command.Name).Except(Everyday))}", Columns,
            ContinuationColumn),
        "'help COMMAND' shows every form and option.",
    ];

    /// <summary>A command's own page.</summary>
    /// <param name="prefix">What is typed before its name.</param>
    /// <param name="common">Options that every command takes there.</param>
    public static IEnumerable<string> Page(AdminCommand command, string prefix, IEnumerable<AdminParameter> common)
    {
        AdminParameter[] all = [.. command.Parameters, .. common];

        // The example of a command without parameters can only show a common option.
        string example = all is [] ? string.Empty : command.Example;
        return
        [
            .. TextWrap.Lines(command.Summary, Columns),
            .. Section("Usage:", command.Usages.SelectMany(usage => Wrap(prefix + usage))),
            .. Section("Arguments:", all.Where(each => !each.IsOption).SelectMany(Define)),
            .. Section("Options:", all.Where(each => each.IsOption).SelectMany(Define)),
            .. Section("Example:", ["  " + Invocation.Here($"{prefix}{command.Name} {example}".TrimEnd())]),
        ];
    }

    /// <summary>A titled part of a help page; nothing if it has no lines.</summary>
    public static string[] Section(string title, IEnumerable<string> lines) =>
        lines.ToArray() is [_, ..] some ? [string.Empty, title, .. some] : [];

    private static IEnumerable<string> Define(AdminParameter parameter) =>
        Define(parameter.Term, parameter.Description);

    private static IEnumerable<string> Define(string term, string description) =>
        TextWrap.Definition($"  {term}", description, DescriptionColumn, Columns);

    // An option stays on one line with its value.
    private static IEnumerable<string> Wrap(string usage) => TextWrap
        .Lines($"  {usage.Replace(' ', NoBreakSpace).Replace($"{NoBreakSpace}[", " [")}", Columns, ContinuationColumn)
        .Select(line => line.Replace(NoBreakSpace, ' '));
}
