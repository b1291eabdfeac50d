using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary>The pages of <c>help</c>. Each fits a terminal of 80 by 24, with the prompt's indentation.</summary>
internal static class HelpText
{
    public const string ResortRecipe = "To see the chain re-sorted, run alice, bob and carol. Type 'delay bob 10s' at "
        + "alice, 't alice 1' at bob, and within 10 seconds 't alice 2' at carol. About 20 seconds after bob's "
        + "command, alice inserts his block before carol's and rehashes hers. End with 'delay off'.";

    private const int Columns = 78;
    private const int SummaryColumn = 37;

    public static IEnumerable<string> Overview() =>
    [
        .. CommandTable.Groups[..^2].SelectMany(group => group.Commands.SelectMany(Entry).Prepend(group.Heading)),
        .. CommandTable.Groups[^2..]
            .Select(group => $"{group.Heading}: {string.Join(", ", group.Commands.Select(Names))}"),
        "'help COMMAND' shows details and options. CLIENT is a name or account number.",
        "Case does not matter. ';' separates commands, and '# ' begins a comment.",
    ];

    public static IEnumerable<string> Of(CommandSpec command)
    {
        string? aliases = command.Aliases.Count > 0 ? $"also: {string.Join(", ", command.Aliases)}" : null;
        return new[] { command.Summary, command.Details, aliases }.OfType<string>().Select(text => $"  {text}")
            .Prepend(command.Usage).SelectMany(line => TextWrap.Lines(line, Columns));
    }

    private static IEnumerable<string> Entry(CommandSpec command) => TextWrap.Definition(
        $"  {Names(command)} {command.Arguments.Split(" [--")[0]}", command.Summary, SummaryColumn, Columns);

    private static string Names(CommandSpec command) => command.Name.Split(' ')[0]
        + string.Concat(command.Aliases.Where(alias => alias.Length == 1).Select(alias => $" ({alias})"));
}
