using Blockchain.Host.Terminal;

namespace Blockchain.Cli.Demo;

/// <summary>Word wrapping for the demo's narration.</summary>
internal static class Paragraphs
{
    public const int Columns = 80;

    /// <summary>Wraps at a terminal. Redirected output stays on one line, for scripts.</summary>
    public static void WriteParagraph(this TextWriter output, string text) => output.WriteLine(
        Console.IsOutputRedirected ? text : string.Join(output.NewLine, TextWrap.Lines(text, Columns)));
}
