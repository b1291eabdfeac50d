using System.CommandLine;

namespace Blockchain.Hosting.Commands.Settings;

/// <summary>The names under which an option is accepted on the command line and in the configuration.</summary>
public static class OptionNames
{
    /// <summary>Conventional aliases for a setting, the same in every subcommand that has it.</summary>
    public static string[] AliasesOf(string name) => name switch
    {
        "--patience" => ["--timeout"],
        "--silence" => ["--heartbeat-timeout"],
        "--spacing" => ["--block-time"],
        "--slow" => ["--block-delay"],
        _ => [],
    };

    /// <summary>An option's name, followed by its long aliases.</summary>
    public static IEnumerable<string> Of(Option option) =>
        option.Aliases.Where(alias => alias.StartsWith("--", StringComparison.Ordinal)).Prepend(option.Name);

    /// <summary>An option's aliases and name, as a help page lists them.</summary>
    public static string ForHelp(Option option) => string.Join(
        ", ", option.Aliases.Where(alias => alias[0] == '-').Order(StringComparer.Ordinal).Append(option.Name));
}
