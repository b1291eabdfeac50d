using System.Text.RegularExpressions;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>Recognizes the other formats in which banks offer statements, so that an error can name them.</summary>
internal static partial class BankFormats
{
    private const int HeadLength = 1_000;

    /// <returns>An error message; null unless the file is a workbook or a PDF.</returns>
    public static string? FindBinary(ReadOnlySpan<byte> bytes) => bytes switch
    {
        [(byte)'P', (byte)'K', 3, 4, ..] or [0xD0, 0xCF, 0x11, 0xE0, ..] =>
            "it is a workbook, not a CSV file. Save it as 'CSV UTF-8'.",
        _ => bytes.StartsWith("%PDF-"u8) ? "it is in the PDF format. Download it from online banking as CSV." : null,
    };

    /// <returns>Null if the text starts like none of them.</returns>
    public static string? NameOf(string text) => Signature().Match(text[..Math.Min(text.Length, HeadLength)])
        .Groups.Values.Skip(1).FirstOrDefault(group => group.Success)?.Name;

    [GeneratedRegex(@"\A\s*(?:(?<OFX>OFXHEADER:|(?:<\?xml[^>]*>\s*)?<\??OFX)|(?<QIF>!(?:Type:|Account\n|Option:))"
        + @"|(?<CAMT><[\s\S]*xsd:camt\.0))|(?<MT940>^:20:.*\n(?::21:.*\n)?:25:)", RegexOptions.Multiline)]
    private static partial Regex Signature();
}
