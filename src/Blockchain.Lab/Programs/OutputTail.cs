using System.Text;
using Blockchain.Core.Bytes;

namespace Blockchain.Lab.Programs;

/// <summary>Drains a stream and keeps its last lines, in bounded memory even if a line never ends.</summary>
internal sealed class OutputTail
{
    private const int MaxLines = 24; // Node.js prints a dozen lines after the error message.
    private const int MaxLineLength = 200;
    private readonly Queue<string> _lines = [];
    private readonly StringBuilder _line = new();
    private readonly Task _reading;

    public OutputTail(TextReader reader) => _reading = Task.Run(() => ReadAsync(reader));

    /// <summary>Waits for the stream to end, then returns its last lines.</summary>
    public string[] Finish(TimeSpan timeout)
    {
        _reading.Wait(timeout);
        lock (_lines)
        {
            return [.. _lines.Append(_line.ToString()).Where(line => line.Length > 0).Select(Characters.Plain)];
        }
    }

    private async Task ReadAsync(TextReader reader)
    {
        char[] buffer = new char[4_096];
        using (reader)
        {
            while (await reader.ReadAsync(buffer) is > 0 and var count)
            {
                lock (_lines)
                {
                    Append(buffer.AsSpan(0, count));
                }
            }
        }
    }

    private void Append(ReadOnlySpan<char> text)
    {
        foreach (char character in text)
        {
            if (character == '\n')
            {
                _lines.Enqueue(_line.ToString());
                _line.Clear();
                if (_lines.Count > MaxLines)
                {
                    _lines.Dequeue();
                }
            }
            else if (character != '\r' && _line.Length < MaxLineLength)
            {
                _line.Append(character);
            }
        }
    }
}
