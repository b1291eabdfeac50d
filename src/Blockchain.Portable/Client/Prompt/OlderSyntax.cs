using Blockchain.Client.Application;
using Blockchain.Host.Terminal;

namespace Blockchain.Client.Prompt;

/// <summary>Notices lines that release 0.3.1 accepted with another meaning, so that its scripts do not silently pay
/// more than they did.</summary>
internal static class OlderSyntax
{
    private static readonly StringComparer IgnoreCase = StringComparer.OrdinalIgnoreCase;

    /// <summary>Adds the older readings and a warning to the commands of a line.</summary>
    public static void Annotate(string line, ReadResult[] commands)
    {
        if (!line.AsSpan().ContainsAny("#'\""))
        {
            return;
        }

        for (int i = 0; i < commands.Length; i++)
        {
            // A running client is sent only a command's source, so its reading must depend on nothing else.
            if (commands[i].Command is Command.Transfer transfer && ReadKeyed(commands[i].Source!) is { } older
                && (older.Memo, older.Key) != (transfer.Memo, transfer.PaymentKey))
            {
                commands[i] = commands[i] with { Command = transfer with { OlderReading = older } };
            }
        }

        IReadOnlyList<CommandWords> before = CommandTokenizer.SplitAsOlderRelease(line);
        if (before is [.., { Fault: null } last] && before.Count < commands.Length)
        {
            // It is shown before the line's first command, which may be the only one that the user expects.
            string cause = last.Comment.Length > 0
                ? $"{Rejection.Excerpt(last.Comment.Split(' ', ';')[0])} does not begin a comment"
                : "an apostrophe or inch mark does not begin a quotation";
            commands[0] = commands[0] with
            {
                Warning = $"{cause}, so the commands after it run; version 0.3.1 skipped them. Put text in quotes, "
                    + "and a space after the # of a comment.",
            };
        }
    }

    // The grammar was: transfer TO AMOUNT [MEMO] [--key KEY] [--wait], with a memo of one word.
    private static TransferOrder? ReadKeyed(string source)
    {
        if (CommandTokenizer.SplitAsOlderRelease(source) is not [{ Words: [var name, ..] words }, ..]
            || name.ToLowerInvariant() is not ("t" or "transfer"))
        {
            return null;
        }

        List<string> values = [.. words.Skip(1).Where(word => !IgnoreCase.Equals(word, "--wait"))];
        int option = values.FindIndex(word => IgnoreCase.Equals(word, "--key"));
        if (option < 0 || option + 1 == values.Count)
        {
            return null;
        }

        string key = values[option + 1];
        values.RemoveRange(option, 2);
        string memo = values.ElementAtOrDefault(2) ?? string.Empty;
        return values.Count is 2 or 3 && !values.Exists(word => word.StartsWith("--", StringComparison.Ordinal))
            && TransferOrder.TryCreate(values[0], values[1], memo, key, out var order, out _)
                ? order
                : null;
    }
}
