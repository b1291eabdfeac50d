using Blockchain.Infrastructure.Text;

namespace Blockchain.Hosting.Terminal;

/// <summary>
/// Edits a line at a terminal, with history, search and completion, and lets notices appear above it while it is half
/// typed. Keys are those of readline and redis-cli.
/// </summary>
/// <remarks>
/// <para>Of several pasted lines the first is put into the line, and each Enter brings the next. A shell would run them
/// all at one Enter, but here a line may be a payment, or the answer to a question that is yet to be asked: a person
/// sees and confirms each.</para>
/// <para>One thread calls <see cref="ReadLine"/>; any thread may call <see cref="Notice"/>. Bank and client both have a
/// prompt and may not reference each other, so the editor lives in the project that both reference.</para>
/// </remarks>
public sealed class LineEditor
{
    private const string ClearLine = "\r\u001b[K";
    private const string ShortPrompt = "> ";
    private const int MaxListed = 100;
    private const int LeastRoom = 8;
    private readonly ITerminal _terminal;
    private readonly LineHistory _history;
    private readonly Func<string, IReadOnlyList<string>> _complete;
    private readonly KeyQueue _keys;
    private readonly Lock _screen = new();
    private readonly LineBuffer _buffer = new();
    private readonly LineSearch _search;
    private readonly Queue<string> _pasted = [];
    private readonly bool _suspends;
    private Func<string> _prompt = () => string.Empty;
    private bool _reading;
    private bool _tabbed;
    private bool _quitsOnControlC;
    private char _highSurrogate;

    /// <summary>Makes the editor; it reads no key yet.</summary>
    /// <param name="history">Lines typed before.</param>
    /// <param name="complete">Completions of the last word of what stands before the cursor: whole words.</param>
    /// <param name="suspends">Whether Ctrl-Z ends the reading; else it does nothing.</param>
    public LineEditor(
        ITerminal terminal, LineHistory history, Func<string, IReadOnlyList<string>> complete, bool suspends = false)
    {
        _suspends = suspends;
        _terminal = terminal;
        _history = history;
        _complete = complete;
        _search = new LineSearch(history, _buffer);
        _keys = new KeyQueue(terminal, IsReading, Interrupt, suspends);
        terminal.Resized += Refresh;
    }

    /// <summary>Ctrl-C was pressed while no line was being read: whatever runs should stop.</summary>
    public event Action? Interrupted;

    /// <summary>Whether the line answers a running command. Ctrl-C then interrupts that, and pasted lines wait.
    /// </summary>
    public Func<bool> IsAsking { get; set; } = static () => false;

    /// <summary>Whether Ctrl-Z ended the reading.</summary>
    public bool IsSuspended { get; private set; }

    /// <summary>Whether the terminal is wide enough for this prompt; else a short one stands for it.</summary>
    public bool Fits(string prompt) => CharacterWidth.Of(prompt) + LeastRoom <= _terminal.Columns;

    /// <summary>Reads one line.</summary>
    /// <param name="prompt">Makes the prompt; asked again at every redraw, so that it is never stale.</param>
    /// <returns>The line; null when the user leaves with Ctrl-D or a second Ctrl-C on an empty line, or when input has
    /// ended.</returns>
    /// <exception cref="IOException">The terminal cannot be read.</exception>
    public string? ReadLine(Func<string> prompt)
    {
        lock (_screen)
        {
            _prompt = prompt;
            _buffer.Set(!IsAsking() && _pasted.TryDequeue(out string? pasted) ? pasted : string.Empty);
            _reading = true;
            Draw();
        }

        while (true)
        {
            TerminalInput? input = _keys.Take();
            lock (_screen)
            {
                Outcome? outcome = Handle(input);
                if (outcome is not null)
                {
                    _reading = false;
                    return outcome.Value.Line;
                }

                // What comes fast is drawn once, not letter by letter.
                if (_keys.IsEmpty)
                {
                    Refresh();
                }
            }
        }
    }

    /// <summary>Prints lines above the line that is being typed, wrapped between words. Control characters in them are
    /// shown as question marks.</summary>
    public void Notice(string text) => Print(text, _terminal.Columns);

    /// <summary>The same without wrapping, for tables and for data that may be copied.</summary>
    public void Verbatim(string text) => Print(text, int.MaxValue);

    private void Print(string text, int columns)
    {
        string lines = string.Join(
            "\r\n",
            PlainText.Of(text.ReplaceLineEndings("\n")).Split('\n').SelectMany(line => TextWrap.Lines(line, columns)));
        lock (_screen)
        {
            _terminal.Write($"{(_reading ? ClearLine : string.Empty)}{lines}\r\n");
            if (_reading)
            {
                Draw();
            }
        }
    }

    /// <summary>Draws the prompt again, because what it shows has changed.</summary>
    public void Refresh()
    {
        lock (_screen)
        {
            if (_reading)
            {
                Draw();
            }
        }
    }

    /// <summary>Leaves the line that is being typed as it stands: what is still to be said begins below it.</summary>
    public void End()
    {
        lock (_screen)
        {
            if (!_reading)
            {
                return;
            }

            _reading = false;
            try
            {
                _terminal.Write("\r\n");
            }
            catch (IOException)
            {
                // The terminal is gone.
            }
        }
    }

    /// <summary>Empties the screen.</summary>
    public void Clear()
    {
        lock (_screen)
        {
            _terminal.Write("\u001b[H\u001b[2J");
        }
    }

    private bool IsReading()
    {
        lock (_screen)
        {
            return _reading;
        }
    }

    // Who stops a command must not find the lines that were to follow it.
    public void Interrupt()
    {
        lock (_screen)
        {
            _pasted.Clear();
        }

        Interrupted?.Invoke();
    }

    private Outcome? Handle(TerminalInput? input)
    {
        switch (input)
        {
            case TerminalInput.Key key:
                return Handle(key.Info);
            case TerminalInput.Paste paste:
                Paste(paste.Lines);
                return null;
            case TerminalInput.FailedPaste failed:
                Notice($"  {failed.Reason}");
                return null;
            default:
                return new Outcome(null);
        }
    }

    private void Paste(IReadOnlyList<string> lines)
    {
        _tabbed = _quitsOnControlC = false;
        _search.End();
        _buffer.Insert(lines[0]);
        foreach (string line in lines.Skip(1).Where(line => !string.IsNullOrWhiteSpace(line)))
        {
            _pasted.Enqueue(line);
        }

        if (string.IsNullOrWhiteSpace(_buffer.Text) && _pasted.TryDequeue(out string? first))
        {
            _buffer.Set(first);
        }

        if (_pasted.Count > 0)
        {
            Notice($"  Pasted {_pasted.Count + 1} lines. Each Enter runs one; Ctrl-C discards them all.");
        }
    }

    private Outcome? Handle(ConsoleKeyInfo key)
    {
        (bool tabbed, bool quits) = (_tabbed, _quitsOnControlC);
        _tabbed = _quitsOnControlC = false;
        if (_search.IsActive && _search.Handle(key))
        {
            return null;
        }

        bool control = key.Modifiers.HasFlag(ConsoleModifiers.Control);
        switch (key.Key)
        {
            case ConsoleKey.Enter:
            case ConsoleKey.J or ConsoleKey.M when control:
                return Accept();
            case ConsoleKey.C when control:
                return DiscardOrLeave(quits);
            case ConsoleKey.Z when control && _suspends:
                _terminal.Write($"{ClearLine}{_prompt()}{_buffer.Text}^Z\r\n");
                IsSuspended = true;
                return new Outcome(null);
            case ConsoleKey.D when control:
                return DeleteOrLeave();
            case ConsoleKey.Tab:
                Complete(tabbed);
                return null;
            case ConsoleKey.R when control:
                _search.Start();
                return null;
            default:
                Edit(key, control);
                return null;
        }
    }

    private Outcome Accept()
    {
        string line = _buffer.Text;
        _terminal.Write($"{ClearLine}{_prompt()}{line}\r\n");
        _history.Add(line);
        return new Outcome(line);
    }

    private Outcome? DiscardOrLeave(bool quits)
    {
        _terminal.Write($"{ClearLine}{_prompt()}{_buffer.Text}^C\r\n");
        if (IsAsking())
        {
            Interrupt();
            return new Outcome(string.Empty);
        }

        if (quits)
        {
            return new Outcome(null);
        }

        _quitsOnControlC = _buffer.Text.Length == 0 && _pasted.Count == 0;
        _buffer.Set(string.Empty);
        _pasted.Clear();
        _history.ToEnd();
        if (_quitsOnControlC)
        {
            Notice("  To quit, press Ctrl-C again or Ctrl-D.");
        }

        return null;
    }

    private Outcome? DeleteOrLeave()
    {
        if (_buffer.Text.Length > 0)
        {
            _buffer.Delete();
            return null;
        }

        _terminal.Write("\r\n");
        return new Outcome(null);
    }

    private void Edit(ConsoleKeyInfo key, bool control)
    {
        bool alt = key.Modifiers.HasFlag(ConsoleModifiers.Alt);
        bool typed = !char.IsControl(key.KeyChar) && !control && !alt;
        if (typed || Action(key.Key, control, alt) is not { } action)
        {
            Type(key.KeyChar, typed);
            return;
        }

        action();
    }

    private void Type(char c, bool typed)
    {
        if (c == '\u007f')
        {
            _buffer.Backspace();
        }
        else if (char.IsHighSurrogate(c))
        {
            _highSurrogate = c;
        }
        else if (typed)
        {
            string text = char.IsLowSurrogate(c) ? $"{_highSurrogate}{c}" : c.ToString();
            _buffer.Insert(text);
        }
    }

    private Action? Action(ConsoleKey key, bool control, bool alt) => (key, control, alt) switch
    {
        (ConsoleKey.LeftArrow, true, _) or (ConsoleKey.LeftArrow or ConsoleKey.B, _, true) => _buffer.WordLeft,
        (ConsoleKey.RightArrow, true, _) or (ConsoleKey.RightArrow or ConsoleKey.F, _, true) => _buffer.WordRight,
        (ConsoleKey.LeftArrow, _, _) or (ConsoleKey.B, true, _) => _buffer.Left,
        (ConsoleKey.RightArrow, _, _) or (ConsoleKey.F, true, _) => _buffer.Right,
        (ConsoleKey.Home, _, _) or (ConsoleKey.A, true, _) => _buffer.Home,
        (ConsoleKey.End, _, _) or (ConsoleKey.E, true, _) => _buffer.End,
        (ConsoleKey.W, true, _) or (ConsoleKey.Backspace, _, true) => _buffer.KillWord,
        (ConsoleKey.Backspace, _, _) or (ConsoleKey.H, true, _) => _buffer.Backspace,
        (ConsoleKey.Delete, _, _) => _buffer.Delete,
        (ConsoleKey.D, _, true) => _buffer.KillWordRight,
        (ConsoleKey.K, true, _) => _buffer.KillToEnd,
        (ConsoleKey.U, true, _) => _buffer.KillToStart,
        (ConsoleKey.Y, true, _) => _buffer.Yank,
        (ConsoleKey.T, true, _) => _buffer.Transpose,
        (ConsoleKey.L, true, _) => Clear,
        (ConsoleKey.UpArrow, _, _) or (ConsoleKey.P, true, _) => () => Show(_history.Previous(_buffer.Text)),
        (ConsoleKey.DownArrow, _, _) or (ConsoleKey.N, true, _) => () => Show(_history.Next()),
        _ => null,
    };

    private void Show(string? line)
    {
        if (line is not null)
        {
            _buffer.Set(line);
        }
    }

    private void Complete(bool again)
    {
        string before = _buffer.Text[.._buffer.Cursor];
        string after = _buffer.Text[_buffer.Cursor..];
        int wordAt = before.LastIndexOfAny([' ', ';']) + 1;
        IReadOnlyList<string> words = _complete(before);
        if (words.Count == 0)
        {
            // What is typed behind the word must not become a part of it: "1", Tab and "2" are not 12.
            if (after.Length == 0 && before.Length > 0 && !before.EndsWith(' '))
            {
                _buffer.Insert(" ");
            }

            return;
        }

        string common = words.Aggregate(CommonStart);
        string blank = words.Count > 1 || after.StartsWith(' ') ? string.Empty : " ";
        if (common.Length + blank.Length > before.Length - wordAt)
        {
            _buffer.Set(before[..wordAt] + common + blank + after, wordAt + common.Length + blank.Length);
        }
        else if (again)
        {
            string more = words.Count > MaxListed ? $"  and {words.Count - MaxListed} more" : string.Empty;
            _terminal.Write($"{ClearLine}{string.Join("  ", words.Take(MaxListed))}{more}\r\n");
        }
        else
        {
            _tabbed = true;
        }
    }

    private static string CommonStart(string left, string right)
    {
        int length = 0;
        while (length < left.Length && length < right.Length
            && char.ToLowerInvariant(left[length]) == char.ToLowerInvariant(right[length]))
        {
            length++;
        }

        return left[..length];
    }

    private void Draw()
    {
        string prompt = _search.IsActive ? _search.Prompt : _prompt();
        int columns = _terminal.Columns;
        prompt = Fits(prompt) ? prompt : ShortPrompt;
        LineView view = LineView.Of(CharacterWidth.Of(prompt), _buffer.Text, _buffer.Cursor, columns);
        string toCursor = view.CursorColumn > 0 ? $"\u001b[{view.CursorColumn}C" : string.Empty;
        _terminal.Write($"{ClearLine}{prompt}{view.Visible}\r{toCursor}");
    }

    private readonly record struct Outcome(string? Line);
}
