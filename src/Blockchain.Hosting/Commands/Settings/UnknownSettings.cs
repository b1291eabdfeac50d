using System.CommandLine;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Text;
using Microsoft.Extensions.Configuration;

namespace Blockchain.Hosting.Commands.Settings;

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

    public IEnumerable<Finding> Find(IConfiguration configuration) =>
        configuration.GetChildren().Select(CheckTopLevel)
            .Concat(configuration.GetSection(Root).GetChildren().Select(CheckSection))
            .Concat(configuration.GetSection(_section).GetChildren().Select(CheckKey))
            .OfType<Finding>().Select(each => each with { Text = Characters.Plain(each.Text) });

    private static string PascalCase(string name) => string.Concat(
        name.Split('-', StringSplitOptions.RemoveEmptyEntries)
            .Select(word => char.ToUpperInvariant(word[0]) + word[1..]));

    private static bool Same(string left, string right) => left.Equals(right, StringComparison.OrdinalIgnoreCase);

    private static Finding Unknown(IConfigurationSection entry, string? meant, bool isOwn) =>
        new($"unknown setting {entry.Path}.{(meant is null ? null : $" Did you mean {meant}?")}", isOwn);

    private Finding? CheckTopLevel(IConfigurationSection entry)
    {
        string prefix = $"{Root}_{subcommand}_";
        if (entry.Key.StartsWith(prefix, StringComparison.OrdinalIgnoreCase)
            && entry.Key[prefix.Length..].Replace("_", null) is var key && _options.ContainsKey(key))
        {
            return Unknown(entry, $"{Root}__{subcommand}__{key}".ToUpperInvariant(), isOwn: true);
        }

        return entry.Value is not null || Same(entry.Key, Root) ? null
            : Same(entry.Key, subcommand) ? Unknown(entry, _section, HasOption(entry))
            : Suggestion.Nearest(entry.Key, [Root]) is null ? null
            : Unknown(entry, Root, HasOption(entry.GetSection(subcommand)));
    }

    private Finding? CheckSection(IConfigurationSection entry)
    {
        if (Array.Find(_sections, name => Same(name, entry.Key)) is { } known)
        {
            return string.IsNullOrEmpty(entry.Value) ? null : Unknown(entry, NearestKey(entry), known == subcommand);
        }

        return entry.Value is null && Suggestion.Nearest(entry.Key, _sections) is { } section
            ? Unknown(entry, $"{Root}:{section}", section == subcommand)
            : Unknown(entry, NearestKey(entry), NearestKey(entry) is not null);
    }

    private Finding? CheckKey(IConfigurationSection entry) =>
        !_options.TryGetValue(entry.Key, out Option? option) ? Unknown(entry, NearestKey(entry), isOwn: true)
        : option is not Option<string[]> && entry.GetChildren().Any()
            ? new($"setting {entry.Path} takes a single value, not a list or an object.", IsOwn: true)
            : null;

    private bool HasOption(IConfigurationSection section) =>
        section.GetChildren().Any(child => _options.ContainsKey(child.Key));

    private string? NearestKey(IConfigurationSection entry) =>
        Suggestion.Nearest(entry.Key.TrimStart('-'), _options.Keys) is { } key ? $"{_section}:{key}" : null;

    /// <param name="IsOwn">Whether it is meant for the running subcommand.</param>
    public sealed record Finding(string Text, bool IsOwn);
}
