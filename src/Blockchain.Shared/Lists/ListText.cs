using System.Buffers;
using System.Text;
using System.Text.RegularExpressions;

namespace Blockchain.Host.Csv;

/// <summary>The decoded text of a transfer list, with LF for every line ending.</summary>
/// <param name="IsAssumed">Whether it is not Unicode, and was read as <see cref="Assumed"/>.</param>
internal sealed partial record ListText(string Text, bool IsAssumed)
{
    /// <summary>What Excel's plain "CSV" means in Western Europe and the Americas.</summary>
    public const string Assumed = "Windows-1252";

    /// <summary>Decodes UTF-8, UTF-16 or UTF-32, or else Windows-1252 if that is plausible.</summary>
    /// <exception cref="InvalidDataException">The bytes are none of these, or are in another format.</exception>
    public static ListText Decode(ReadOnlySpan<byte> bytes)
    {
        ListText list = DecodeText(bytes);
        if (BankFormats.NameOf(list.Text) is { } format)
        {
            throw new InvalidDataException($"it is in the {format} format. Download it from online banking as CSV.");
        }

        return list;
    }

    private static ListText DecodeText(ReadOnlySpan<byte> bytes)
    {
        Encoding encoding = bytes switch
        {
            [(byte)'P', (byte)'K', 3, 4, ..] or [0xD0, 0xCF, 0x11, 0xE0, ..] =>
                throw new InvalidDataException("it is a workbook, not a CSV file. Save it as 'CSV UTF-8'."),
            [(byte)'%', (byte)'P', (byte)'D', (byte)'F', (byte)'-', ..] =>
                throw new InvalidDataException("it is in the PDF format. Download it from online banking as CSV."),
            [0xFF, 0xFE, 0, 0, ..] => new UTF32Encoding(false, false, throwOnInvalidCharacters: true),
            [0, 0, 0xFE, 0xFF, ..] => new UTF32Encoding(true, false, throwOnInvalidCharacters: true),
            [0xFF, 0xFE, ..] or [not 0, 0, ..] => new UnicodeEncoding(false, false, throwOnInvalidBytes: true),
            [0xFE, 0xFF, ..] or [0, not 0, ..] => new UnicodeEncoding(true, false, throwOnInvalidBytes: true),
            _ => new UTF8Encoding(false, throwOnInvalidBytes: true),
        };
        try
        {
            return new ListText(Normalize(encoding.GetString(bytes)), IsAssumed: false);
        }
        catch (DecoderFallbackException error)
        {
            if (encoding is UTF8Encoding && !HasUtf8Sequence(bytes)
                && Normalize(DecodeAssumed(bytes)) is var text
                && !NotWestern().IsMatch(text))
            {
                return new ListText(text, IsAssumed: true);
            }

            int line = bytes[..Math.Clamp(error.Index, 0, bytes.Length)].Count((byte)'\n') + 1;
            throw new InvalidDataException($"it is not UTF-8 or UTF-16 (line {line}). Save it as 'CSV UTF-8'.");
        }
    }

    /// <summary>Latin-1, except for 32 bytes. The code pages of .NET would add 0.5 MB to a tab's download.</summary>
    internal static string DecodeAssumed(ReadOnlySpan<byte> bytes)
    {
        const string From0x80 = "€\u0081‚ƒ„…†‡ˆ‰Š‹Œ\u008dŽ\u008f\u0090‘’“”•–—˜™š›œ\u009džŸ";
        return string.Concat(Encoding.Latin1.GetString(bytes)
            .Select(each => each is >= '\u0080' and <= '\u009f' ? From0x80[each - 0x80] : each));
    }

    private static string Normalize(string text) =>
        text.TrimStart('\ufeff').TrimEnd('\u001a').Replace("\r\n", "\n").Replace('\r', '\n');

    // Such a file is damaged UTF-8 or a mix of encodings, and any single encoding would garble part of it.
    private static bool HasUtf8Sequence(ReadOnlySpan<byte> bytes)
    {
        for (int i = 0; i < bytes.Length; i++)
        {
            if (bytes[i] > 0x7F && Rune.DecodeFromUtf8(bytes[i..], out _, out _) == OperationStatus.Done)
            {
                return true;
            }
        }

        return false;
    }

    // Bytes that Windows-1252 leaves undefined, or a whole word of accented letters, as another alphabet would give.
    [GeneratedRegex(@"[\0\u0080-\u009f]|[\u00c0-\u00ff]{4}")]
    private static partial Regex NotWestern();
}
