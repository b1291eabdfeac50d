using System.Text;

namespace Blockchain.Hosting.Commands;

/// <summary>Standard output for a result that must not be lost. After a failed write, the text goes to standard error,
/// and the failure is thrown by the next flush.</summary>
public sealed class ResultWriter(TextWriter output, TextWriter errors) : TextWriter
{
    private Exception? _failure;

    public override Encoding Encoding => output.Encoding;

    public override void Write(char value) => Write(value.ToString());

    public override void Write(char[] buffer, int index, int count) => Write(new string(buffer, index, count));

    public override void WriteLine(string? value) => Write(value + NewLine);

    public override void Write(string? value)
    {
        try
        {
            if (_failure is null)
            {
                output.Write(value);
                output.Flush();
                return;
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            _failure = error;
        }

        errors.Write(value);
    }

    public override void Flush()
    {
        if (_failure is not null)
        {
            throw new IOException(
                $"standard output cannot be written ({_failure.GetBaseException().Message}), so its text is above. "
                    + "Nothing after it was run.",
                _failure);
        }
    }
}
