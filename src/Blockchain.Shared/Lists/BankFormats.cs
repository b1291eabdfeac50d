using System.Text.RegularExpressions;

namespace Blockchain.Host.Csv;

/// <summary>Recognizes the other formats in which banks offer statements, so that an error can name them.</summary>
internal static partial class BankFormats
{
    private const int HeadLength = 1_000;

    /// <returns>Null if the text starts like none of them.</returns>
    public static string? NameOf(string text) => Signature().Match(text[..Math.Min(text.Length, HeadLength)])
        .Groups.Values.Skip(1).FirstOrDefault(group => group.Success)?.Name;

    [GeneratedRegex(@"\A\s*(?:(?<OFX>OFXHEADER:|(?:<\?xml[^>]*>\s*)?<\??OFX)|(?<QIF>!(?:Type:|Account\n|Option:))"
        + @"|(?<CAMT><[\s\S]*xsd:camt\.0))|(?<MT940>^:20:.*\n(?::21:.*\n)?:25:)", RegexOptions.Multiline)]
    private static partial Regex Signature();
}
