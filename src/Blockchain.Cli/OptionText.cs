using System.CommandLine;
using Blockchain.Cli.Verbs;

namespace Blockchain.Cli;

/// <summary>Keeps the parser from reading text as an option. It splits <c>-half</c> into <c>-h</c> and <c>alf</c>,
/// splits <c>-h:x</c> even where a value is due, and does not know the options of admin commands.</summary>
internal static class OptionText
{
    /// <returns>The words to parse, with such values attached to their options; or a usage error.</returns>
    public static (string[] Words, string? Fault) Protect(Command root, string[] arguments)
    {
        Command command = root;
        List<string> words = [];
        Queue<string> rest = new(arguments);
        while (rest.TryPeek(out string? word) && word != "--")
        {
            words.Add(rest.Dequeue());
            Option? option = FindNamed(command, word);
            bool takesValue = option is null
                ? arguments[0] == "admin" && AdminVerb.TakesValue(command, word)
                : TakesValue(option);
            if (takesValue && rest.TryPeek(out string? value) && value != "--")
            {
                if (!IsMisread(command, value, isValueExpected: option is not null))
                {
                    words.Add(rest.Dequeue());
                }
                else if (value is not ['-', '-', ..])
                {
                    words[^1] = $"{word}={rest.Dequeue()}";
                }
                else
                {
                    return (arguments, $"{word} needs a value.");
                }
            }
            else if (option is null && IsFlagWithText(command, word))
            {
                // An admin command reads its own options even after "--".
                string remedy = AdminVerb.TakesValue(command, "--memo")
                    ? "write --memo=\"TEXT\""
                    : "put it last, after '--'";
                return (arguments, $"no such option: {word}. If it is text, {remedy}.");
            }
            else
            {
                command = command.Subcommands.FirstOrDefault(each => each.Name == word) ?? command;
            }
        }

        return ([.. words, .. rest], null);
    }

    private static bool TakesValue(Option option) =>
        option.Arity.MaximumNumberOfValues > 0 && option is not Option<bool>;

    // Where the parser expects a value, it accepts the exact name of an option as one.
    private static bool IsMisread(Command command, string value, bool isValueExpected) =>
        FindNamed(command, value) is null ? FindAtStart(command, value) is not null : !isValueExpected;

    private static bool IsFlagWithText(Command command, string word) => FindAtStart(command, word) switch
    {
        null => false,
        Option<bool> => word.Split([':', '='], 2)[^1] is { Length: > 0 } text && !bool.TryParse(text, out _),
        var option => !TakesValue(option),
    };

    private static Option? FindAtStart(Command command, string word) =>
        FindNamed(command, word.Split(':', '=')[0]) ?? (word is ['-', _, ..] ? FindNamed(command, word[..2]) : null);

    private static Option? FindNamed(Command command, string name) =>
        OptionsOf(command).FirstOrDefault(option => option.Name == name || option.Aliases.Contains(name));

    private static IEnumerable<Option> OptionsOf(Command command) => command.Options.Concat(
        command.Parents.OfType<Command>().SelectMany(OptionsOf).Where(option => option.Recursive));
}
