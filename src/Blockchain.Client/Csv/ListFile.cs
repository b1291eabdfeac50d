using System.Text;

namespace Blockchain.Client.Csv;

/// <summary>Loads the text of a transfer list from a file or a pipe.</summary>
internal static class ListFile
{
    public const int MaxBytes = 16 << 20;

    /// <param name="path">A file, a pipe, or "-" for standard input.</param>
    /// <exception cref="InvalidDataException">It is a folder, too large, or cannot be read.</exception>
    public static byte[] Read(string path)
    {
        if (path.StartsWith("~/", StringComparison.Ordinal))
        {
            path = Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), path[2..]);
        }

        if (Directory.Exists(path))
        {
            throw new InvalidDataException("it is a folder. Specify a file.");
        }

        if (path is "-" or "/dev/stdin" && !Console.IsInputRedirected)
        {
            throw new InvalidDataException("standard input is a terminal. Name a file, or pipe the list in.");
        }

        try
        {
            using Stream source = path == "-"
                ? Console.OpenStandardInput()
                : new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
            return ReadBounded(source);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new InvalidDataException(error.Message, error);
        }
    }

    /// <summary>Decodes UTF-8, UTF-16 or UTF-32, and turns every line ending into LF.</summary>
    /// <exception cref="InvalidDataException">The bytes are not valid in any of these.</exception>
    public static string Decode(ReadOnlySpan<byte> bytes)
    {
        Encoding encoding = bytes switch
        {
            [(byte)'P', (byte)'K', 3, 4, ..] or [0xD0, 0xCF, 0x11, 0xE0, ..] =>
                throw new InvalidDataException("it is a workbook, not a CSV file. Save it as 'CSV UTF-8'."),
            [0xFF, 0xFE, 0, 0, ..] => new UTF32Encoding(false, false, throwOnInvalidCharacters: true),
            [0, 0, 0xFE, 0xFF, ..] => new UTF32Encoding(true, false, throwOnInvalidCharacters: true),
            [0xFF, 0xFE, ..] or [not 0, 0, ..] => new UnicodeEncoding(false, false, throwOnInvalidBytes: true),
            [0xFE, 0xFF, ..] or [0, not 0, ..] => new UnicodeEncoding(true, false, throwOnInvalidBytes: true),
            _ => new UTF8Encoding(false, throwOnInvalidBytes: true),
        };
        try
        {
            return encoding.GetString(bytes).TrimStart('\ufeff').TrimEnd('\u001a')
                .Replace("\r\n", "\n").Replace('\r', '\n');
        }
        catch (DecoderFallbackException error)
        {
            int line = bytes[..Math.Clamp(error.Index, 0, bytes.Length)].Count((byte)'\n') + 1;
            throw new InvalidDataException($"it is not UTF-8 or UTF-16 (line {line}). Save it as 'CSV UTF-8'.");
        }
    }

    private static byte[] ReadBounded(Stream source)
    {
        using MemoryStream content = new();
        byte[] buffer = new byte[1 << 16];
        while (source.Read(buffer) is > 0 and var count)
        {
            if (content.Length + count > MaxBytes)
            {
                throw new InvalidDataException(
                    $"it is larger than {MaxBytes >> 20} MiB. Split it into lists of at most 100,000 rows.");
            }

            content.Write(buffer, 0, count);
        }

        return content.ToArray();
    }
}
