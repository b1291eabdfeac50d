using System.Text;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Hosting.Terminal;

/// <summary>Tells what is pasted from what is typed, so that a tab or the end of a line in a paste is no key.</summary>
/// <remarks>
/// <para>Terminals put marks around a paste when they are asked to (bracketed paste). Where one does not, a paste looks
/// like very fast typing. Then Tab and Enter tell: a person who presses one of them looks at what it does before typing
/// on, and so does a script that waits for its answers. With text right behind it, it was pasted, and so is all that
/// follows without a pause.</para>
/// <para>One line with Enter at its very end stays what it looks like, typed: scripts send their commands so. A Tab
/// right before that Enter is the last, empty cell of a row.</para>
/// </remarks>
/// <param name="readKey">Waits for a key; null when input has ended.</param>
/// <param name="hasKey">Whether another key comes within this time.</param>
/// <param name="findsBursts">Whether to look for pastes without marks, too.</param>
public sealed class InputReader(Func<ConsoleKeyInfo?> readKey, Func<TimeSpan, bool> hasKey, bool findsBursts)
{
    /// <summary>The longest paste, in UTF-16 units.</summary>
    public const int LongestPaste = LineBuffer.MaxLength;

    private const string Start = "\u001b[200~";
    private const string End = "\u001b[201~";
    private const int MostRepeats = 64;

    // Hands are slower, even two of them, and nobody notices that Enter waits for so long.
    private static readonly TimeSpan AtOnce = TimeSpan.FromMilliseconds(30);
    private static readonly TimeSpan EndOfBurst = TimeSpan.FromMilliseconds(100);

    // A network may hold up the rest of a paste.
    private static readonly TimeSpan EndMissing = TimeSpan.FromSeconds(2);
    private readonly List<ConsoleKeyInfo?> _ahead = [];

    /// <summary>Waits for a key or a paste; null when input has ended.</summary>
    public TerminalInput? Read()
    {
        while (Next() is { } key)
        {
            switch (TakeMark(key, AtOnce))
            {
                case Start:
                    return ReadPaste(new StringBuilder(), isMarked: true);
                case End:
                    // Of a paste that was given up.
                    continue;
            }

            return findsBursts && IsPasted(key)
                ? ReadPaste(new StringBuilder().Append(key.KeyChar), isMarked: false)
                : new TerminalInput.Key(key);
        }

        return null;
    }

    private TerminalInput ReadPaste(StringBuilder text, bool isMarked)
    {
        while (Peek(0, isMarked ? EndMissing : EndOfBurst) is { } key)
        {
            _ahead.RemoveAt(0);
            switch (TakeMark(key, isMarked ? EndMissing : EndOfBurst))
            {
                case End:
                    return Pasted(text);
                case Start:
                    // The end of the paste before is missing.
                    text.Clear();
                    isMarked = true;
                    continue;
            }

            if (text.Length <= LongestPaste)
            {
                text.Append(key.KeyChar);
            }
        }

        return isMarked
            ? new TerminalInput.FailedPaste(
                "the end of the pasted text is missing, so nothing was pasted. Paste it again.")
            : Pasted(text);
    }

    private static TerminalInput Pasted(StringBuilder text) => text.Length > LongestPaste
        ? new TerminalInput.FailedPaste(
            $"the pasted text is longer than {LongestPaste} characters, so nothing was pasted. Paste less at a time.")
        : new TerminalInput.Paste([.. text.ToString().Split('\r', '\n').Select(line => PlainText.Of(line, ' '))]);

    /// <summary>Whether this is a Tab or an Enter with text right behind it. Several may stand between: empty cells and
    /// lines, or a key that is held down.</summary>
    private bool IsPasted(ConsoleKeyInfo key)
    {
        if (!IsSeparator(key))
        {
            return false;
        }

        int place = 0;
        bool endsLine = false;
        while (place < MostRepeats && Peek(place, AtOnce) is { } next && IsSeparator(next))
        {
            endsLine |= next.KeyChar != '\t';
            place++;
        }

        return Peek(place, AtOnce) is { } behind
            ? IsSeparator(behind) || !char.IsControl(behind.KeyChar)
            : endsLine && key.KeyChar == '\t';
    }

    private static bool IsSeparator(ConsoleKeyInfo key) => key.KeyChar is '\t' or '\r' or '\n';

    /// <summary>Takes a mark that begins with this key.</summary>
    /// <returns>The mark; null when the key begins none, and then nothing more is taken.</returns>
    private string? TakeMark(ConsoleKeyInfo key, TimeSpan wait)
    {
        string seen = CharactersOf(key);
        int count = 0;
        while (BeginsMark(seen) && seen.Length < Start.Length && Peek(count, wait) is { } next)
        {
            seen += CharactersOf(next);
            count++;
        }

        if (seen is not (Start or End))
        {
            return null;
        }

        _ahead.RemoveRange(0, count);
        return seen;
    }

    private static bool BeginsMark(string text) =>
        Start.StartsWith(text, StringComparison.Ordinal) || End.StartsWith(text, StringComparison.Ordinal);

    // The console takes the escape and the bracket of a mark for Alt and a key when they come alone.
    private static string CharactersOf(ConsoleKeyInfo key) =>
        key.Modifiers == ConsoleModifiers.Alt ? $"\u001b{key.KeyChar}" : key.KeyChar.ToString();

    private ConsoleKeyInfo? Next()
    {
        if (_ahead.Count == 0)
        {
            return readKey();
        }

        ConsoleKeyInfo? next = _ahead[0];
        _ahead.RemoveAt(0);
        return next;
    }

    private ConsoleKeyInfo? Peek(int place, TimeSpan wait)
    {
        if (place == _ahead.Count && hasKey(wait))
        {
            _ahead.Add(readKey());
        }

        return place < _ahead.Count ? _ahead[place] : null;
    }
}
