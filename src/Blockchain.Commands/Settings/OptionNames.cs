using System.CommandLine;

namespace Blockchain.Commands.Settings;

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
}
