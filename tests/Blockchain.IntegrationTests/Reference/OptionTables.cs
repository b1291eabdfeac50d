using System.CommandLine;
using System.Text.RegularExpressions;
using Blockchain.Cli.Verbs;
using static Blockchain.IntegrationTests.Reference.ReferencePage;

namespace Blockchain.IntegrationTests.Reference;

/// <summary>The tables of docs/reference/options.md. An option that many subcommands define identically is described
/// once, and so is a group of options that two subcommands have in common.</summary>
internal sealed class OptionTables
{
    private const int MinSharers = 3;
    private const int MinGroup = 3;

    private readonly Section[] _sections;
    private readonly Parameter[] _shared;

    public OptionTables(IEnumerable<Command> commands)
    {
        _sections = [.. commands.SelectMany(command => SectionsOf(command, []))];

        // A name has one shared meaning, its most common one. Subcommands that mean something else describe it.
        _shared =
        [
            .. _sections.SelectMany(section => section.Parameters).CountBy(parameter => parameter)
                .Where(uses => uses.Value >= MinSharers).OrderByDescending(uses => uses.Value)
                .Select(uses => uses.Key).DistinctBy(parameter => parameter.Name)
                .OrderBy(parameter => parameter.Name, StringComparer.Ordinal),
        ];
    }

    public string Shared => TableOf(_shared);

    public string Subcommands
    {
        get
        {
            List<string> paragraphs = [];
            List<Section> written = [];
            foreach (Section section in _sections)
            {
                Parameter[] own = [.. section.Parameters.Except(_shared)];
                Section? model = written.Where(each => own.Intersect(each.Parameters).Count() >= MinGroup)
                    .MaxBy(each => own.Intersect(each.Parameters).Count());
                Section rest = section with { Parameters = [.. own.Except(model?.Parameters ?? [])] };
                written.Add(rest);
                paragraphs.AddRange(
                    $"#{new string('#', section.Path.Length)} {section.Title}\n",
                    $"{section.Summary}\n",
                    rest.Parameters is [] ? "" : TableOf(rest.Parameters),
                    Mention($"As for [{model?.Title}](#{model?.Title.Replace(' ', '-')})", own.Except(rest.Parameters)),
                    Mention("[Shared](#shared-arguments-and-options)", section.Parameters.Intersect(_shared)));
            }

            return string.Join('\n', paragraphs.Where(paragraph => paragraph.Length > 0));
        }
    }

    private static string Mention(string place, IEnumerable<Parameter> parameters) =>
        Code(parameters.Select(parameter => parameter.Name)) is { Length: > 0 } names ? $"{place}: {names}.\n" : "";

    private static string TableOf(IEnumerable<Parameter> parameters) => Table(
        ["Argument or option", "Default", "Meaning"],
        parameters.Select(parameter => new[] { parameter.Usage, parameter.Default, parameter.Meaning }));

    private static IEnumerable<Section> SectionsOf(Command command, string[] parents)
    {
        Section section = new(
            [.. parents, command.Name],
            command.Description!.Split(Environment.NewLine)[0],
            [
                .. command.Arguments.Where(argument => !argument.Hidden)
                    .Select(each => new Parameter(each.Name, $"`{each.Name}`", "", $"{each.Description}")),
                .. AdminVerb.ParametersOf(command).Select(each =>
                    new Parameter(each.Term.Split(' ')[0], $"`{each.Term}`", "", Mark(each.Description))),
                .. command.Options.Where(option => !option.Hidden && option.Name != "--log-level").Select(Describe),
            ]);
        return command.Subcommands.SelectMany(child => SectionsOf(child, section.Path)).Prepend(section);
    }

    private static Parameter Describe(Option option)
    {
        string[] parts = option.Description!.Split(" [default: ");
        return new Parameter(
            option.Name,
            Code(option.Aliases.Prepend(option.Name).Select(name => $"{name} {option.HelpName}".Trim())),
            Code(parts.Skip(1).Select(value => value[..^1])),
            Mark(parts[0]));
    }

    private static string Mark(string description) => Regex.Replace(description, @"--[a-z][a-z-]*", "`$0`");

    private sealed record Parameter(string Name, string Usage, string Default, string Meaning);

    private sealed record Section(string[] Path, string Summary, Parameter[] Parameters)
    {
        public string Title => string.Join(' ', Path);
    }
}
