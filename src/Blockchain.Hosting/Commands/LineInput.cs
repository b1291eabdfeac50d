using System.Threading.Channels;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Hosting.Commands;

/// <summary>
/// Lines of standard input, for one who must be able to stop waiting for them: the console's own reader blocks whatever
/// it is asked. A thread reads ahead a little.
/// </summary>
/// <remarks>A terminal without a cursor shows no pasted line before it runs, and each may be a payment. So when a
/// person sits there, lines that come together are refused.</remarks>
public sealed class LineInput : TextReader
{
    /// <summary>The longest line that is taken, in characters.</summary>
    public const int MaxLine = 65_536;

    private const int Ahead = 256;

    // Nobody types and enters a line in this time.
    private static readonly TimeSpan Together = TimeSpan.FromMilliseconds(100);
    private readonly Channel<Line> _lines = Channel.CreateBounded<Line>(
        new BoundedChannelOptions(Ahead) { SingleReader = true, SingleWriter = true });

    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TextReader _source;
    private readonly TextWriter? _refusals;
    private readonly TimeProvider _time;

    /// <summary>Starts to read.</summary>
    /// <param name="source">What is read; owned from here on.</param>
    /// <param name="refusals">Told when pasted lines are refused; null where they are welcome, as from a pipe.</param>
    public LineInput(TextReader source, TextWriter? refusals = null, TimeProvider? time = null)
    {
        _source = source;
        _refusals = refusals;
        _time = time ?? TimeProvider.System;
        new Thread(Pump) { IsBackground = true, Name = "standard input" }.Start();
    }

    /// <summary>Completes when the source has ended, whether or not its lines were taken.</summary>
    public Task Ended => _ended.Task;

    /// <summary>Standard input as UTF-8, or UTF-16 with a byte order mark.</summary>
    public static LineInput OfConsole() => new(
        UserText.Open(Console.OpenStandardInput()),
        Prompting.IsDumbTerminal ? Console.Error : null);

    /// <inheritdoc/>
    public override async ValueTask<string?> ReadLineAsync(CancellationToken cancellationToken)
    {
        while (await _lines.Reader.WaitToReadAsync(cancellationToken))
        {
            if (_lines.Reader.TryRead(out Line line))
            {
                return _refusals is null ? line.Text : await RefusePasteAsync(line, _refusals, cancellationToken);
            }
        }

        return null;
    }

    /// <inheritdoc/>
    public override string? ReadLine() => ReadLineAsync(CancellationToken.None).AsTask().GetAwaiter().GetResult();

    /// <returns>The line, when it came alone; else an empty one.</returns>
    private async Task<string> RefusePasteAsync(Line line, TextWriter refusals, CancellationToken cancellationToken)
    {
        string first = line.Text;
        int count = 1;
        while (await IsFollowedAsync(line, cancellationToken) && _lines.Reader.TryRead(out line))
        {
            count++;
        }

        if (count == 1)
        {
            return first;
        }

        await refusals.WriteLineAsync(
            $"{count} lines arrived at once, so none of them was run. Paste one line at a time.");
        return string.Empty;
    }

    private async Task<bool> IsFollowedAsync(Line line, CancellationToken cancellationToken)
    {
        TimeSpan rest = Together - _time.GetElapsedTime(line.EndedAt);
        if (rest > TimeSpan.Zero)
        {
            await Task.Delay(rest, _time, cancellationToken);
        }

        return _lines.Reader.TryPeek(out Line next) && _time.GetElapsedTime(line.EndedAt, next.EndedAt) < Together;
    }

    private void Pump()
    {
        try
        {
            foreach (string line in UserText.Lines(_source, MaxLine))
            {
                ValueTask written = _lines.Writer.WriteAsync(new Line(line, _time.GetTimestamp()));
                written.AsTask().GetAwaiter().GetResult();
            }

            _lines.Writer.Complete();
        }
        catch (FormatException fault)
        {
            _lines.Writer.Complete(new CliException(ExitCode.Usage, $"standard input: {fault.Message}.", fault));
        }
        catch (Exception fault)
        {
            _lines.Writer.Complete(fault);
        }

        _ended.TrySetResult();
    }

    private readonly record struct Line(string Text, long EndedAt);
}
