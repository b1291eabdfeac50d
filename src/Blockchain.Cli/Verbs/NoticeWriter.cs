using System.Text;
using Blockchain.Hosting.Terminal;

namespace Blockchain.Cli.Verbs;

/// <summary>Prints each completed line through a line editor, which wraps it to the terminal's width.</summary>
internal sealed class NoticeWriter(LineEditor editor) : TextWriter
{
    private readonly StringBuilder _line = new();

    public override Encoding Encoding => Encoding.Unicode;

    public override void Write(char value)
    {
        if (value == '\n')
        {
            editor.Notice(_line.ToString());
            _line.Clear();
        }
        else if (value != '\r')
        {
            _line.Append(value);
        }
    }
}
