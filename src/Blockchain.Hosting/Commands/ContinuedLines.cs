using System.Text;
using System.Text.RegularExpressions;

namespace Blockchain.Hosting.Commands;

/// <summary>Joins a line that ends in a backslash with the next, if that starts with an option. Comment lines between
/// them are skipped. It reads ahead, so it is only for input that is complete: on a pipe, the writer may be waiting for
/// an answer.</summary>
public sealed partial class ContinuedLines(TextReader source) : TextReader
{
    private string? _next;

    public override async ValueTask<string?> ReadLineAsync(CancellationToken cancellationToken)
    {
        string? line = _next ?? await source.ReadLineAsync(cancellationToken);
        _next = null;
        StringBuilder start = new();
        while (line?.TrimEnd() is [.. var text, '\\'] && (_next = await SkipCommentsAsync(cancellationToken)) != null
            && Option().IsMatch(_next))
        {
            start.Append(text).Append(' ');
            (line, _next) = (_next, null);
        }

        return line is null ? null : start + line;
    }

    public override string? ReadLine() => ReadLineAsync(CancellationToken.None).AsTask().GetAwaiter().GetResult();

    private async ValueTask<string?> SkipCommentsAsync(CancellationToken cancellation)
    {
        string? line;
        do
        {
            line = await source.ReadLineAsync(cancellation);
        }
        while (line?.TrimStart() is ['#', ..]);

        return line;
    }

    // No command starts with a dash. A mistyped option is joined too, so that its command is refused.
    [GeneratedRegex(@"^\s*[\p{Pd}\u2212]{1,4}\p{L}")]
    private static partial Regex Option();
}
