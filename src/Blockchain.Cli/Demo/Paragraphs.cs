using System.Text.RegularExpressions;

namespace Blockchain.Cli.Demo;

/// <summary>Word wrapping for the demo's narration.</summary>
internal static class Paragraphs
{
    /// <summary>Wraps to 80 columns at a terminal. Redirected output stays on one line, for scripts.</summary>
    public static void WriteParagraph(this TextWriter output, string text) => output.WriteLine(
        Console.IsOutputRedirected ? text : Regex.Replace(text, @"(.{1,79}|\S+)(?: |$)", "$1\n").TrimEnd());
}
