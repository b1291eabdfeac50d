using System.Collections.Concurrent;

namespace Blockchain.Hosting.Terminal;

/// <summary>
/// Keys and pastes as they come, read ahead on a thread of their own: what is typed while a command runs is kept for
/// the next line, and Ctrl-C is noticed although nobody waits for a key.
/// </summary>
/// <remarks>Reading without a pause also keeps the console from switching its echo on between two keys.</remarks>
/// <param name="isReading">Whether a line is being read, to which Ctrl-C belongs as any other key.</param>
/// <param name="interrupt">Called at any other Ctrl-C, when what was typed ahead has been dropped: who stops then must
/// not find it.</param>
/// <param name="suspends">Whether Ctrl-Z is the last key: whoever reads the terminal next must not share it.</param>
internal sealed class KeyQueue(ITerminal terminal, Func<bool> isReading, Action interrupt, bool suspends)
{
    private const int Ahead = 4_096;
    private const ConsoleModifiers AltGr = ConsoleModifiers.Control | ConsoleModifiers.Alt;
    private readonly BlockingCollection<TerminalInput> _keys = new(Ahead);
    private readonly InputReader _input =
        new(() => WithoutAltGr(terminal.ReadKey()), terminal.HasKey, findsBursts: true);
    private Exception? _fault;
    private bool _started;

    /// <summary>Whether no key waits: time to draw.</summary>
    public bool IsEmpty => _keys.Count == 0;

    /// <summary>The next key or paste; null when input has ended.</summary>
    /// <exception cref="IOException">The terminal cannot be read.</exception>
    public TerminalInput? Take()
    {
        if (!_started)
        {
            _started = true;
            new Thread(Pump) { IsBackground = true, Name = "keys" }.Start();
        }

        if (_keys.TryTake(out TerminalInput? input, Timeout.Infinite))
        {
            return input;
        }

        return _fault is null ? null : throw new IOException($"the terminal cannot be read: {_fault.Message}", _fault);
    }

    // Windows reports AltGr as Ctrl and Alt together. A character typed with it is text, not a shortcut.
    private static ConsoleKeyInfo? WithoutAltGr(ConsoleKeyInfo? read) =>
        read is { } key && key.Modifiers.HasFlag(AltGr) && !char.IsControl(key.KeyChar)
            ? new ConsoleKeyInfo(key.KeyChar, key.Key, shift: false, alt: false, control: false)
            : read;

    private static bool IsControl(TerminalInput input, ConsoleKey key) =>
        input is TerminalInput.Key { Info: { Modifiers: ConsoleModifiers.Control } info } && info.Key == key;

    private void Pump()
    {
        try
        {
            while (_input.Read() is { } input)
            {
                bool isLast = suspends && IsControl(input, ConsoleKey.Z);
                bool interrupts = (isLast || IsControl(input, ConsoleKey.C)) && !isReading();
                if (interrupts)
                {
                    while (_keys.TryTake(out _))
                    {
                    }

                    interrupt();
                }

                if (isLast || !interrupts)
                {
                    _keys.Add(input);
                }

                if (isLast)
                {
                    break;
                }
            }
        }
        catch (Exception fault) when (fault is IOException or InvalidOperationException)
        {
            _fault = fault;
        }

        _keys.CompleteAdding();
    }
}
