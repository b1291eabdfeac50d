using System.Globalization;
using System.Text;

namespace Blockchain.Infrastructure.Text;

/// <summary>Why a line is no command.</summary>
/// <param name="Message">One sentence for people: the cause and the remedy.</param>
public sealed record ParseFault(string Message);

/// <summary>The words of one command, as typed.</summary>
/// <param name="Fault">Why the line cannot be cut into words; null for nothing.</param>
public sealed record CommandWords(IReadOnlyList<string> Words, ParseFault? Fault)
{
    /// <summary>The same words with their quotes.</summary>
    public IReadOnlyList<string> Raw { get; init; } = Words;

    /// <summary>The comment that follows the command on its line; empty for none.</summary>
    public string Comment { get; init; } = string.Empty;
}

/// <summary>
/// Splits a line into commands and words. Spaces separate words, <c>;</c> separates commands, and <c>#</c> at the start
/// of a word begins a comment. Both kinds of quotes keep everything between them; inside double quotes a backslash
/// escapes a quote or a backslash. Apostrophes (Bob's) and inch marks (27") are ordinary characters.
/// </summary>
public static class CommandTokenizer
{
    /// <summary>The commands of the line, empty ones left out.</summary>
    public static IReadOnlyList<CommandWords> Split(string line) => Split(line, static (_, _) => false);

    /// <summary>The same, for a grammar in which some words may start with <c>#</c>.</summary>
    /// <param name="isText">Given the preceding words of the command and such a word, whether it is text.</param>
    public static IReadOnlyList<CommandWords> Split(string line, Func<IReadOnlyList<string>, string, bool> isText)
    {
        List<CommandWords> commands = [];
        List<string> words = [];
        List<string> raw = [];
        int at = 0;
        while (at < line.Length && (line[at] != '#' || isText(words, WordAt(line, at))))
        {
            int start = at;
            if (line[at] == ';')
            {
                Finish();
                at++;
            }
            else if (IsBlank(line[at]))
            {
                at++;
            }
            else if (TryReadWord(line, ref at, out string word))
            {
                words.Add(word);
                raw.Add(line[start..at]);
            }
            else
            {
                commands.Add(new CommandWords([], new ParseFault("a closing quote is missing."))
                {
                    Raw = [.. raw, line[start..]],
                });
                return commands;
            }
        }

        Finish();
        if (commands.Count > 0)
        {
            commands[^1] = commands[^1] with { Comment = line[at..] };
        }

        return commands;

        void Finish()
        {
            if (words.Count > 0)
            {
                commands.Add(new CommandWords(words, null) { Raw = raw });
                (words, raw) = ([], []);
            }
        }
    }

    // Spreadsheets and web pages group digits with spaces of these kinds: 1 000 is not 1 with the memo 000.
    private static bool IsBlank(char c) =>
        char.IsWhiteSpace(c) && c is not ('\u00a0' or '\u2007' or '\u2009' or '\u202f');

    private static string WordAt(string line, int start)
    {
        int end = start;
        while (end < line.Length && !IsBlank(line[end]) && line[end] != ';')
        {
            end++;
        }

        return line[start..end];
    }

    private static bool IsQuote(string line, int at, char open)
    {
        char before = at > 0 ? line[at - 1] : ' ';
        bool inWord = char.IsLetterOrDigit(before) || before == '.'
            || char.GetUnicodeCategory(before) == UnicodeCategory.NonSpacingMark;
        return (line[at], open) switch
        {
            ('\'', '\0') => !inWord,
            ('\'', '\'') => !(inWord && at + 1 < line.Length && char.IsLetter(line[at + 1])),
            ('"', '\0') => !char.IsAsciiDigit(before),
            ('"', '"') => true,
            _ => false,
        };
    }

    private static bool TryReadWord(string line, ref int at, out string word)
    {
        StringBuilder text = new();
        char quote = '\0';
        for (; at < line.Length; at++)
        {
            char c = line[at];
            if (quote == '\0' && (IsBlank(c) || c == ';'))
            {
                break;
            }

            if (IsQuote(line, at, quote))
            {
                quote = quote == '\0' ? c : '\0';
            }
            else if (quote == '"' && c == '\\' && at + 1 < line.Length && line[at + 1] is '"' or '\\')
            {
                text.Append(line[++at]);
            }
            else
            {
                text.Append(c);
            }
        }

        word = text.ToString();
        return quote == '\0';
    }
}
