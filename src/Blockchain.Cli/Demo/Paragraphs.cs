using Blockchain.Infrastructure.Text;

namespace Blockchain.Cli.Demo;

/// <summary>Word wrapping for output outside a prompt.</summary>
internal static class Paragraphs
{
    public const int Columns = 80;

    /// <summary>Wraps at a terminal. Redirected output stays on one line, for scripts.</summary>
    public static void WriteParagraph(this TextWriter output, string text) => output.WriteParagraph(text, indent: 0);

    public static void WriteParagraph(this TextWriter output, string text, int indent) => output.WriteLine(
        Console.IsOutputRedirected ? text : string.Join(output.NewLine, TextWrap.Lines(text, Columns, indent)));
}
