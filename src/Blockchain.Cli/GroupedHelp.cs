using System.CommandLine;
using Blockchain.Bank.Admin;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Cli;

/// <summary>The <c>--help</c> of <c>bank</c> and <c>client</c>, which have too many options for one list.</summary>
internal static class GroupedHelp
{
    private const int Columns = 80;
    private const int DescriptionColumn = 25;

    // An option that is in no group is listed last.
    private static readonly Dictionary<string, (string Title, string Options)[]> Groups = new()
    {
        ["bank"] =
        [
            ("Everyday options", "--listen --data --deposit"),
            ("Network", "--allow-remote --advertise --allow-host --tls --lease"),
            ("Browser clients", "--web --web-title --web-url --web-proxy --web-origin --web-class"),
            ("Storage and recovery", "--backup --store --allow-async-replicas --restored --new-ledger"),
        ],
        ["client"] =
        [
            ("Everyday options", "--name --bank --invitation --data --follow"),
            ("Watching the algorithm", "--trace --delay --hold --replies"),
            ("Scripts and services", "-c --json --keep-going --stay --history"),
            ("Account page", "--web --web-port --no-browser"),
            ("Imported accounts", "--claim --manage --successor --yes"),
            ("Network", "--listen --allow-remote --advertise --allow-host --tls"),
        ],
    };

    /// <returns>Null for a command that uses the parser's layout.</returns>
    public static string? Of(Command command, Command root)
    {
        if (!root.Subcommands.Contains(command) || !Groups.TryGetValue(command.Name, out var groups))
        {
            return null;
        }

        Option[] options = [.. command.Options.Concat(root.Options).Where(option => !option.Hidden)];
        string[] description = command.Description!.Split(Environment.NewLine);
        string usage = command.Subcommands is [] ? "[options]" : "[command] [options]";
        string[] lines =
        [
            .. TextWrap.Lines(description[0], Columns),
            .. description[1..],
            .. Section("Usage", [$"  blockchain {command.Name} {usage}"]),
            .. groups.SelectMany(group => Section(group.Title, Named(group.Options).SelectMany(Define))),
            .. Section(
                "Other options", options.Except(groups.SelectMany(group => Named(group.Options))).SelectMany(Define)),
            .. Section("Commands", command.Subcommands.SelectMany(child => Define(child.Name, child))),
        ];
        return string.Join(Environment.NewLine, lines);

        IEnumerable<Option> Named(string names) =>
            names.Split(' ').Select(name => options.Single(option => option.Name == name));
    }

    private static string[] Section(string title, IEnumerable<string> lines) => AdminHelp.Section($"{title}:", lines);

    private static IEnumerable<string> Define(Option option) =>
        Define(OptionNames.ForHelp(option) + (option.HelpName is { } value ? $" <{value}>" : string.Empty), option);

    private static IEnumerable<string> Define(string term, Symbol symbol) =>
        TextWrap.Definition($"  {term}", symbol.Description!, DescriptionColumn, Columns);
}
