using System.Text;

namespace Blockchain.Infrastructure.Files;

/// <summary>Reads text as editors and shells save it: UTF-8, or Unicode with a byte order mark, with any line ending,
/// from a file or a pipe. Every read is bounded, since a pipe has no length to check first.</summary>
public static class UserText
{
    // A noncharacter, so no text contains it. U+FFFD can be part of what a bank has written.
    private const char Invalid = '\uffff';

    /// <summary>Marks invalid bytes. A reader decodes ahead, so an exception could not name their line.</summary>
    public static DecoderFallback Marker { get; } = new DecoderReplacementFallback($"{Invalid}");

    /// <summary>A reader keeps this after a UTF-8 byte order mark only because it has a preamble.</summary>
    public static Encoding Utf8 { get; } = Encoding.GetEncoding("utf-8", EncoderFallback.ExceptionFallback, Marker);

    /// <summary>The position of the first character that has a <see cref="FaultOf"/>; -1 for none.</summary>
    public static int IndexOfFault(string text) => text.AsSpan().IndexOfAny(Invalid, '\0');

    /// <summary>Opens a file, to be read with <see cref="Lines"/> or checked with <see cref="FaultOf"/>.</summary>
    public static StreamReader Open(string path) => Directory.Exists(path)
        ? throw new IOException($"{path} is a directory, not a file.")
        : Open(new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));

    /// <summary>The same for a stream, which the reader then owns.</summary>
    public static StreamReader Open(Stream bytes) =>
        new(bytes, Utf8, detectEncodingFromByteOrderMarks: true, bufferSize: 1 << 16);

    /// <summary>The error for a character that stands for invalid bytes, or for the NUL of a binary file or of UTF-16
    /// without a byte order mark; null for any other.</summary>
    public static string? FaultOf(int character, long line) =>
        character is Invalid or '\0' ? $"line {line} is not UTF-8 text. Save the file as UTF-8" : null;

    /// <summary>Reads a whole file, with LF line endings.</summary>
    /// <exception cref="FormatException">It has more than <paramref name="maxLength"/> characters, or is not
    /// UTF-8.</exception>
    public static string ReadAll(string path, int maxLength)
    {
        using StreamReader reader = Open(path);
        char[] buffer = new char[maxLength + 1];
        int length = reader.ReadBlock(buffer);
        return length > maxLength
            ? throw new FormatException($"the file is longer than {maxLength} characters")
            : string.Join('\n', Lines(new StringReader(new string(buffer, 0, length)), maxLength));
    }

    /// <summary>Yields each line as soon as its LF, CRLF or CR arrives. A byte order mark at the start of a line, as
    /// left by concatenating files, is not part of it.</summary>
    /// <exception cref="FormatException">A line has more than <paramref name="maxLength"/> characters, or is not
    /// UTF-8.</exception>
    public static IEnumerable<string> Lines(TextReader reader, int maxLength)
    {
        StringBuilder line = new();
        long number = 1;
        for (int previous = -1, next; (next = reader.Read()) >= 0; previous = next)
        {
            switch (next)
            {
                case '\n' when previous == '\r':
                case '\ufeff' when line.Length == 0:
                    break;
                case '\r' or '\n':
                    yield return line.ToString();
                    line.Clear();
                    number++;
                    break;
                case var _ when FaultOf(next, number) is { } fault:
                    throw new FormatException(fault);
                default:
                    line.Append(line.Length < maxLength
                        ? (char)next
                        : throw new FormatException($"line {number} is longer than {maxLength} characters"));
                    break;
            }
        }

        if (line.Length > 0)
        {
            yield return line.ToString();
        }
    }
}
