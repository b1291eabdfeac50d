using System.CommandLine;
using Blockchain.Core.Bytes;
using Blockchain.Host.Terminal;
using Microsoft.Extensions.Configuration;

namespace Blockchain.Commands.Settings;

/// <summary>Finds settings that look meant for this program but have no effect. Other entries are left alone, since
/// the environment and appsettings.json may also serve other programs. Values may be secret and are never shown.
/// </summary>
internal sealed class UnknownSettings(Command root, string subcommand)
{
    private const string Root = Configuration.Root;
    private readonly string[] _sections = [.. root.Subcommands.Select(command => command.Name)];
    private readonly string _section = $"{Root}:{subcommand}";
    private readonly Dictionary<string, Option> _options = root.Subcommands
        .Where(command => command.Name == subcommand)
        .SelectMany(command => command.Subcommands.Prepend(command))
        .SelectMany(command => command.Options)
        .SelectMany(OptionNames.Of, (option, name) => KeyValuePair.Create(PascalCase(name), option))
        .DistinctBy(entry => entry.Key)
        .ToDictionary(StringComparer.OrdinalIgnoreCase);

    /// <summary>One warning for each ignored setting.</summary>
    public IEnumerable<string> Warnings(IConfiguration configuration) =>
        configuration.GetChildren().Select(CheckTopLevel)
            .Concat(configuration.GetSection(Root).GetChildren().Select(CheckSection))
            .Concat(configuration.GetSection(_section).GetChildren().Select(CheckKey))
            .OfType<string>().Select(Characters.Plain);

    private static string PascalCase(string name) => string.Concat(
        name.Split('-', StringSplitOptions.RemoveEmptyEntries)
            .Select(word => char.ToUpperInvariant(word[0]) + word[1..]));

    private static bool Same(string left, string right) => left.Equals(right, StringComparison.OrdinalIgnoreCase);

    private static string Unknown(IConfigurationSection entry, string? meant) =>
        $"unknown setting {entry.Path} is ignored.{(meant is null ? null : $" Did you mean {meant}?")}";

    private string? CheckTopLevel(IConfigurationSection entry)
    {
        string prefix = $"{Root}_{subcommand}_";
        if (entry.Key.StartsWith(prefix, StringComparison.OrdinalIgnoreCase)
            && entry.Key[prefix.Length..].Replace("_", null) is var key && _options.ContainsKey(key))
        {
            return Unknown(entry, $"{Root}__{subcommand}__{key}".ToUpperInvariant());
        }

        return entry.Value is not null || Same(entry.Key, Root) ? null
            : Same(entry.Key, subcommand) ? Unknown(entry, _section)
            : Suggestion.Nearest(entry.Key, [Root]) is null ? null
            : Unknown(entry, Root);
    }

    private string? CheckSection(IConfigurationSection entry) =>
        string.IsNullOrEmpty(entry.Value) && root.Subcommands.Any(command => Same(command.Name, entry.Key)) ? null
        : entry.Value is null && Suggestion.Nearest(entry.Key, _sections) is { } section
            ? Unknown(entry, $"{Root}:{section}")
            : Unknown(entry, NearestKey(entry));

    private string? CheckKey(IConfigurationSection entry) =>
        !_options.TryGetValue(entry.Key, out Option? option) ? Unknown(entry, NearestKey(entry))
        : option is not Option<string[]> && entry.GetChildren().Any()
            ? $"setting {entry.Path} is ignored: it takes a single value, not a list or an object."
            : null;

    private string? NearestKey(IConfigurationSection entry) =>
        Suggestion.Nearest(entry.Key.TrimStart('-'), _options.Keys) is { } key ? $"{_section}:{key}" : null;
}
