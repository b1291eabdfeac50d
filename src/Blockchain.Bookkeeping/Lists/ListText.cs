using System.Text;
using System.Text.Unicode;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>Decodes the bytes of a list.</summary>
public static class ListText
{
    /// <summary>Reads UTF-8, or what a byte order mark names. Every line ending becomes LF.</summary>
    /// <exception cref="InvalidDataException">The bytes are not such text, or are in another format than CSV.
    /// </exception>
    public static string Decode(byte[] bytes) => Decode(bytes, UserText.Utf8, "Save it as 'CSV UTF-8'.");

    /// <summary>Converts a file to UTF-8, for a command that has <c>--encoding</c>.</summary>
    /// <param name="name">One that <see cref="FindEncoding"/> knows; null if the option is not given.</param>
    /// <inheritdoc cref="Decode(byte[])" path="/exception"/>
    public static byte[] ToUtf8(byte[] bytes, string? name) => Encoding.UTF8.GetBytes(Decode(
        bytes, name is null ? UserText.Utf8 : FindEncoding(name)!,
        $"Save it as 'CSV UTF-8', or name its encoding with {ListSyntax.Encoding}, such as windows-1252 (Western "
            + "Europe and the Americas), windows-1250 (Central Europe) or utf-16."));

    /// <returns>Null for an unknown name.</returns>
    public static Encoding? FindEncoding(string name)
    {
        DecoderFallback marker = UserText.Marker;
        try
        {
            // A page decodes with the browser's own tables. These would add 0.2 MB to a tab's download.
            Encoding? codePage = OperatingSystem.IsBrowser()
                ? null
                : CodePagesEncodingProvider.Instance.GetEncoding(name, EncoderFallback.ExceptionFallback, marker);
            return codePage ?? Encoding.GetEncoding(name, EncoderFallback.ExceptionFallback, marker);
        }
        catch (Exception error) when (error is ArgumentException or NotSupportedException)
        {
            return null;
        }
    }

    private static string Decode(byte[] bytes, Encoding encoding, string remedy)
    {
        if (BankFormats.FindBinary(bytes) is { } binary)
        {
            throw new InvalidDataException(binary);
        }

        using StreamReader reader = new(new MemoryStream(bytes), encoding, detectEncodingFromByteOrderMarks: true);
        string text = reader.ReadToEnd().TrimStart('\ufeff').TrimEnd('\u001a')
            .Replace("\r\n", "\n").Replace('\r', '\n');
        if (BankFormats.NameOf(text) is { } format)
        {
            throw new InvalidDataException($"it is in the {format} format. Download it from online banking as CSV.");
        }

        // A job's file may be saved anew. Its keys would then be misread, and be paid again.
        if (reader.CurrentEncoding is not UTF8Encoding && !Ascii.IsValid(bytes) && Utf8.IsValid(bytes))
        {
            throw new InvalidDataException($"it is UTF-8 text. Omit {ListSyntax.Encoding}.");
        }

        int bad = UserText.IndexOfFault(text);
        return bad < 0 ? text : throw new InvalidDataException(
            $"line {text.AsSpan(0, bad).Count('\n') + 1} is not {reader.CurrentEncoding.WebName.ToUpperInvariant()} "
                + $"text. {remedy}");
    }
}
