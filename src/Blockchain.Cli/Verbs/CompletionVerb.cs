using System.CommandLine;
using Blockchain.Hosting.Commands;
using Blockchain.Infrastructure;

namespace Blockchain.Cli.Verbs;

/// <summary><c>blockchain completion SHELL</c>: has a shell complete verbs and options. The shell asks the program
/// itself, by the directive <c>[suggest]</c> that its parser knows.</summary>
public static class CompletionVerb
{
    // The parser suggests every word that contains the typed one. Bash and PowerShell do not filter what they get.
    private static readonly Dictionary<string, string> Scripts = new()
    {
        ["bash"] = """
            _blockchain() {
                local line="${COMP_LINE#* }"
                local place=$((COMP_POINT - ${#COMP_LINE} + ${#line})) IFS=$'\n' word
                COMPREPLY=()
                for word in $(blockchain "[suggest:$place]" "$line" 2>/dev/null); do
                    if [[ $word == "$2"* ]]; then COMPREPLY+=("$word"); fi
                done
            }
            complete -o default -F _blockchain blockchain
            """,
        ["zsh"] = """
            _blockchain() {
                local line="${BUFFER#* }"
                local place=$((CURSOR - ${#BUFFER} + ${#line}))
                compadd -- ${(f)"$(blockchain "[suggest:$place]" "$line" 2>/dev/null)"} || _files
            }
            compdef _blockchain blockchain
            """,
        ["fish"] = """
            function _blockchain
                set -l line (string replace -r '^\S+ ' '' -- (commandline -cp))
                blockchain "[suggest:"(string length -- "$line")"]" "$line" 2>/dev/null
            end
            complete -c blockchain -a '(_blockchain)'
            """,
        ["pwsh"] = """
            Register-ArgumentCompleter -Native -CommandName blockchain -ScriptBlock {
                param($word, $ast, $cursor)
                $line = "$ast" -replace '^\S+ ?', ''
                blockchain "[suggest:$($cursor - "$ast".Length + $line.Length)]" "$line" 2>$null |
                    Where-Object { $_.StartsWith($word, [StringComparison]::OrdinalIgnoreCase) }
            }
            """,
    };

    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        Argument<string> shell = new("SHELL") { Description = $"One of {string.Join(", ", Scripts.Keys)}." };
        return Verb.Create(
            "completion",
            "Prints a shell completion script for the installed program.",
            "eval \"$(blockchain completion bash)\"\nblockchain completion fish | source",
            [shell],
            context =>
            {
                string wanted = context.Parsed.GetRequiredValue(shell);
                Console.Out.WriteLine(Scripts.GetValueOrDefault(wanted) ?? throw new CliException(
                    ExitCode.Usage,
                    $"there is no script for '{wanted}'. Supported shells: {string.Join(", ", Scripts.Keys)}."));
                return Task.FromResult(ExitCode.Done);
            });
    }
}
