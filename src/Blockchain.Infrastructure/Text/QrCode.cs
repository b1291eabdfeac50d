using System.Collections;
using QRCoder;

namespace Blockchain.Infrastructure.Text;

/// <summary>Draws a link as a QR code, with its quiet zone.</summary>
public static class QrCode
{
    public static string Svg(Uri link)
    {
        BitArray[] rows = Encode(link);
        int size = rows.Length;
        IEnumerable<string> dark = rows.SelectMany(
            (row, y) => Enumerable.Range(0, size).Where(row.Get).Select(x => $"M{x} {y}h1v1h-1z"));
        return $"""
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {size} {size}" shape-rendering="crispEdges">
            <rect width="{size}" height="{size}" fill="#fff"/><path fill="#000" d="{string.Concat(dark)}"/></svg>
            """;
    }

    /// <summary>Sets both colors, because some cameras cannot read an inverted code.</summary>
    public static void Print(Uri link)
    {
        foreach (string line in Lines(link))
        {
            (Console.ForegroundColor, Console.BackgroundColor) = (ConsoleColor.White, ConsoleColor.Black);
            Console.Out.Write(line);
            Console.ResetColor();
            Console.Out.WriteLine();
        }
    }

    /// <summary>Two rows per line. The characters draw the light modules.</summary>
    private static IEnumerable<string> Lines(Uri link) => Encode(link).Chunk(2).Select(pair => string.Concat(
        Enumerable.Range(0, pair[0].Length).Select(x => (pair[0][x], pair[^1][x]) switch
        {
            (false, false) => '█',
            (false, true) => '▀',
            (true, false) => '▄',
            (true, true) => ' ',
        })));

    // A screen does not get scratched, so the lowest level of error correction is enough, and gives the smallest code.
    private static BitArray[] Encode(Uri link)
    {
        using QRCodeData code = QRCodeGenerator.GenerateQrCode(link.AbsoluteUri, QRCodeGenerator.ECCLevel.L);
        return [.. code.ModuleMatrix];
    }
}
