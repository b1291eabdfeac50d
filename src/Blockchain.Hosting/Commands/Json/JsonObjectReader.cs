using System.Text;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Hosting.Commands.Json;

/// <summary>Splits text into top-level JSON objects: one per line, indented, or the elements of one array.</summary>
/// <remarks>It finds only their boundaries; callers parse each object. The streaming deserializer of System.Text.Json
/// neither limits the size of a value nor reports the line on which it starts.</remarks>
public sealed class JsonObjectReader(TextReader text) : IDisposable
{
    private const int End = -1;
    private readonly StringBuilder _object = new();
    private int _next = ' ';
    private long _line = 1;
    private bool _started;
    private bool _inArray;

    /// <summary>The line on which the latest object, or the failed attempt to read one, starts.</summary>
    public long Line { get; private set; } = 1;

    /// <summary>Reads the next object as UTF-8; null at the end of the text.</summary>
    /// <exception cref="FormatFaultException">The text is malformed, or the object is too long.</exception>
    public byte[]? Read(int maxLength) => Read(maxLength, usualLength: int.MaxValue, mayContinue: null);

    /// <inheritdoc/>
    public void Dispose() => text.Dispose();

    /// <summary>The same for an object that is rarely long. Runs of white space are shortened to one character.
    /// </summary>
    /// <param name="mayContinue">Gets the start of the object at its usual length, and whenever that has doubled.
    /// </param>
    internal byte[]? Read(int maxLength, int usualLength, Func<byte[], bool>? mayContinue)
    {
        bool isSeparated = SkipSeparator();
        Line = _line;
        if (_next == End && !_inArray)
        {
            return null;
        }

        if (!isSeparated || _next != '{')
        {
            throw new FormatFaultException("expected a JSON object");
        }

        CopyObject(maxLength, usualLength, mayContinue);
        return IsSpace(_next) || _next is End or '{' || (_inArray && _next is ',' or ']')
            ? CopiedBytes()
            : throw new FormatFaultException("unexpected text after the JSON object");
    }

    /// <summary>After a failed read: the object so far, and some of what follows. Null if the text has just ended.
    /// </summary>
    internal string? ReadAroundFault()
    {
        char[] following = new char[4_096];
        return _next == End ? null : $"{_object}{(char)_next}{new string(following, 0, text.ReadBlock(following))}";
    }

    private static bool IsSpace(int character) => character is ' ' or '\t' or '\r' or '\n';

    private static FormatFaultException TooLong(int limit) => new($"the JSON object is longer than {limit} characters");

    private byte[] CopiedBytes() => Encoding.UTF8.GetBytes(_object.ToString());

    private bool SkipSeparator()
    {
        SkipSpace();
        if (!_started)
        {
            (_started, _inArray) = (true, Skip('['));
            return true;
        }

        if (!_inArray || Skip(','))
        {
            return true;
        }

        _inArray = !Skip(']');
        return false;
    }

    private void CopyObject(int maxLength, int usualLength, Func<byte[], bool>? mayContinue)
    {
        _object.Clear();
        (int depth, bool inString, bool isEscaped) = (0, false, false);
        (long length, long checkAt) = (0, usualLength);
        do
        {
            if (_next == End || (inString && _next is '\r' or '\n'))
            {
                throw new FormatFaultException(_next == End ? "the file is truncated here" : "a string is not closed");
            }

            if (length++ == maxLength)
            {
                throw TooLong(maxLength);
            }

            if (_object.Length == checkAt && mayContinue is not null)
            {
                checkAt = mayContinue(CopiedBytes()) ? 2 * checkAt : throw TooLong(usualLength);
            }

            depth += inString ? 0 : _next switch { '{' => 1, '}' => -1, _ => 0 };
            inString ^= _next == '"' && !isEscaped;
            isEscaped = _next == '\\' && !isEscaped;
            if (mayContinue is null || inString || !IsSpace(_next) || !IsSpace(_object[^1]))
            {
                _object.Append((char)_next);
            }

            Advance();
        }
        while (depth > 0);
    }

    private bool Skip(char expected)
    {
        if (_next != expected)
        {
            return false;
        }

        Advance();
        SkipSpace();
        return true;
    }

    private void SkipSpace()
    {
        while (IsSpace(_next))
        {
            Advance();
        }
    }

    private void Advance()
    {
        (int previous, _next) = (_next, text.Read());
        if (previous == '\n' || (previous == '\r' && _next != '\n'))
        {
            _line++;
        }

        if (UserText.FaultOf(_next, _line) is { } fault)
        {
            throw new FormatFaultException(fault);
        }
    }
}
