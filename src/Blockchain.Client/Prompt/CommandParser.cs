using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary>Reads commands: one grammar for the prompt, for `-c` and for a pipe. Case does not count.</summary>
public static class CommandParser
{
    /// <summary>The commands of a line, each understood or with its fault. Empty for a blank line or a
    /// comment.</summary>
    public static IReadOnlyList<ReadResult> Parse(string line)
    {
        IReadOnlyList<CommandWords> commands = CommandTokenizer.Split(line, IsText);
        ReadResult[] results = new ReadResult[commands.Count];

        // In "t bob 5 rent; May --key k" the semicolon cuts the key off. So a command is shown whatever follows it and
        // is not a command, just as it is shown its comment.
        List<string> cutOff = [];
        for (int i = commands.Count - 1; i >= 0; i--)
        {
            CommandWords words = commands[i];
            string source = string.Join(' ', words.Raw);
            ReadResult read = words.Fault is { } fault ? fault : Read(words, cutOff);
            ParseFault? shown = read.Fault is null ? null : new(Secrets.Hide(read.Fault.Message, words.Words));
            bool isStray = read.Command is null && CommandTable.Find(words.Raw[0])?.ReadWritten is null;
            bool mayBeCutOff = isStray || (read.Command is null && i > 0);
            results[i] = read with { Source = source, Fault = shown, IsStrayText = mayBeCutOff };
            if (isStray)
            {
                cutOff.Add($"; {source} {words.Comment}");
            }
            else
            {
                cutOff.Clear();
            }
        }

        return results;
    }

    /// <summary>"No such command", with the nearest one that there is.</summary>
    internal static ParseFault NoSuchCommand(string name)
    {
        string? nearest = Suggestion.Nearest(name, CommandTable.Names.Where(known => known.Length > 1));
        string remedy = nearest is null ? "'help' lists the commands." : $"Did you mean {nearest}?";
        return new ParseFault($"no such command: {FieldText.Excerpt(name)}. {remedy}");
    }

    // "#12" in a memo is a reference and the value of an option is a value; "# 12" and "#note" begin comments.
    private static bool IsText(IReadOnlyList<string> before, string word) =>
        before.Count > 0 && word.Length > 1 && CommandTable.Find(before[0])?.ReadWritten is not null
            && (before[^1].ToLowerInvariant() is "--key" or Arguments.Memo || word.Any(char.IsAsciiDigit));

    private static ReadResult Read(CommandWords written, List<string> cutOff)
    {
        IReadOnlyList<string> words = written.Words;
        CommandSpec? spec = null;
        int used = 2;
        if (words.Count >= 2)
        {
            spec = CommandTable.Find($"{words[0]} {words[1]}");
        }

        if (spec is null)
        {
            spec = CommandTable.Find(words[0]);
            used = 1;
        }

        if (spec is null)
        {
            return NoSuchCommand(words[0]);
        }

        List<string> arguments = [.. words.Skip(used)];
        if (spec.ReadWritten is { } read)
        {
            return read(new CommandWords(arguments, null)
            {
                Raw = [.. written.Raw.Skip(used)],
                Comment = written.Comment + string.Concat(cutOff),
            });
        }

        return arguments.Count > spec.MaxArguments
            ? new ParseFault($"{spec.Name}: too many arguments. Usage: {spec.Usage}")
            : spec.Read(arguments);
    }
}
