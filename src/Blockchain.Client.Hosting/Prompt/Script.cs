using Blockchain.Bookkeeping.Lists;
using Blockchain.Client.Application;
using Blockchain.Client.Prompt;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Hosting.Prompt;

/// <summary>Runs the commands of a script: a client in this process, or one that is already running.</summary>
public interface IScriptTarget
{
    /// <param name="source">The command as it was written.</param>
    Task<Reply> RunAsync(Command command, string source, WriteAttempt attempt, CancellationToken cancellation);

    /// <summary>Called once the user has been shown a reply.</summary>
    void Printed(Reply reply);

    /// <summary>Waits for the next line of input.</summary>
    Task<string?> AwaitInputAsync(Task<string?> line, CancellationToken cancellation);

    /// <summary>Called when the script ends, unless a failure has stopped it.</summary>
    Task FinishAsync(CancellationToken cancellation);
}

/// <summary>Reads commands one after another and prints their replies. If a target throws, the script keeps its place
/// and can continue on another.</summary>
public sealed class Script(TextReader input, TextWriter output, TextWriter errors, ScriptOptions options)
{
    private readonly Queue<ReadResult> _unrun = new();
    private int _exit = ExitCode.Done;
    private WriteAttempt? _lastOrder;
    private Task<string?>? _firstLine;

    /// <summary>The attempt whose outcome a failure states: the order in progress, or at the end the last one. Null
    /// between orders, where a program would take the failure for the reply to its next command.</summary>
    public WriteAttempt? Attempt { get; set; }

    /// <summary>Where a person answers questions; null if there is none.</summary>
    public Func<CancellationToken, Task<string?>>? ReadAnswer { get; init; }

    /// <inheritdoc cref="Command.IsScripted"/>
    public bool IsScripted { get; init; }

    /// <summary>Why none of its orders may run; null if they may.</summary>
    public string? OrderFault { get; set; }

    /// <summary>The first line, which is still run afterward; null if it does not arrive in time.</summary>
    public async Task<string?> PeekLineAsync(TimeSpan patience, CancellationToken cancellation)
    {
        Task<string?> line = _firstLine = ReadLineAsync(cancellation);
        await ((Task)line).WaitAsync(patience, cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return line.IsCompletedSuccessfully ? await line : null;
    }

    /// <summary>Runs to the end of the input, to <c>exit</c>, or to the first failure.</summary>
    /// <returns>The exit code of the first command that failed, else 0.</returns>
    public async Task<int> RunAsync(IScriptTarget target, CancellationToken cancellation)
    {
        ListDialog? dialog = ReadAnswer is null ? null : new(Notice, question => AskAsync(question, cancellation));
        while (await PeekAsync(target, cancellation) is { Command: not ExitCommand } read)
        {
            WriteAttempt attempt = new() { Advice = OrderAdvice.Single };

            // "t bob 5 pizza; beer" has paid, so it must not end with "not-applied".
            if (read.MayBeOrder && (_lastOrder is null || !read.IsStrayText))
            {
                Attempt = _lastOrder = attempt;
            }

            Reply reply = read.Command is null
                ? Reply.Error(ExitCode.Usage, "command", read.Fault!.Message)
                : read.MayBeOrder && OrderFault is not null ? Reply.Error(ExitCode.Usage, "command", OrderFault)
                : await Confirmation.RunAsync(
                    read.Command,
                    (step, options) => target.RunAsync(step, read.Source + options, attempt, cancellation), dialog,
                    cancellation);
            _unrun.Dequeue();
            await PrintAsync(reply.WithoutSecretsOf(read.Source));
            target.Printed(reply);
            _exit = _exit == ExitCode.Done && options.Prompt is null ? reply.Exit : _exit;
            if (_exit != ExitCode.Done && !options.KeepGoing)
            {
                return _exit;
            }

            Attempt = _lastOrder is null ? Attempt : null;
        }

        Attempt ??= _lastOrder;
        await target.FinishAsync(cancellation);
        return _exit;
    }

    /// <summary>Prints a warning or a progress line.</summary>
    public void Notice(string line) => errors.WriteLine(PlainText.Of(line));

    public async Task PrintAsync(Reply reply)
    {
        if (options.Json)
        {
            WriteAttempt? failed = reply.Exit == ExitCode.Done ? null : Attempt;
            await output.WriteLineAsync(failed?.AddTo(reply.JsonText) ?? reply.JsonText);
        }
        else
        {
            foreach (string line in reply.Lines)
            {
                await (reply.IsError ? errors : output).WriteLineAsync(PlainText.Of(line));
            }
        }

        await output.FlushAsync();
        await errors.FlushAsync();
    }

    private async Task<string?> AskAsync(string question, CancellationToken cancellation)
    {
        await errors.WriteAsync(question);
        await errors.FlushAsync(cancellation);
        return await ReadAnswer!(cancellation);
    }

    private async Task<ReadResult?> PeekAsync(IScriptTarget target, CancellationToken cancellation)
    {
        while (_unrun.Count == 0 && await target.AwaitInputAsync(NextLineAsync(cancellation), cancellation) is { } line)
        {
            foreach (ReadResult read in CommandParser.Parse(line))
            {
                Command? command = read.Command is { } parsed ? parsed with { IsScripted = IsScripted } : null;
                _unrun.Enqueue(read with { Command = command });
            }
        }

        return _unrun.Count == 0 ? default(ReadResult?) : _unrun.Peek();
    }

    // The first line was requested before there was a client, whose end must stop the wait for it too.
    private Task<string?> NextLineAsync(CancellationToken cancellation) =>
        Interlocked.Exchange(ref _firstLine, null)?.WaitAsync(cancellation) ?? ReadLineAsync(cancellation);

    private async Task<string?> ReadLineAsync(CancellationToken cancellation)
    {
        await output.WriteAsync(options.Prompt);
        try
        {
            await output.FlushAsync(cancellation);
            return await input.ReadLineAsync(cancellation);
        }
        catch (OperationCanceledException) when (options.Prompt is not null)
        {
            // The reason for stopping is printed below the prompt.
            await output.WriteLineAsync();
            throw;
        }
    }
}
