using System.Threading.Channels;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Client.Application;
using Blockchain.Client.Prompt;
using Blockchain.Client.Service;
using Blockchain.Hosting.Terminal;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Hosting.Prompt;

/// <summary>
/// The client's prompt at a terminal: a transfer returns at once, and what becomes of it appears above the line that is
/// being typed.
/// </summary>
public sealed class PromptSession : IDisposable
{
    /// <summary>Not a code to end with: Ctrl-Z was pressed, and the client shall leave until it is continued.</summary>
    public const int Suspended = -1;

    private readonly IClientSession _session;
    private readonly CommandRunner _runner;
    private readonly LineEditor _editor;
    private readonly PromptWatch _watch;
    private CancellationTokenSource? _command;
    private ListDialog? _ask;
    private volatile string? _question;

    /// <summary>Makes the prompt.</summary>
    /// <param name="historyPath">File of the lines typed before; null keeps them in memory.</param>
    /// <param name="time">For the time of day before notices.</param>
    public PromptSession(IClientSession session, ITerminal terminal, string? historyPath, TimeProvider time)
    {
        _session = session;
        _runner = new CommandRunner(
            new ClientApplication(session, time), notice: text => _editor!.Notice($"  {text}"),
            listed: keys => _watch!.Listed = keys, columns: () => terminal.Columns - 2);
        _editor = new LineEditor(
            terminal, new LineHistory(historyPath), before => Complete(before), !OperatingSystem.IsWindows());
        _watch = new PromptWatch(session, _editor, time);
        _editor.Interrupted += Interrupt;
        _editor.IsAsking = () => _question is not null;
    }

    /// <inheritdoc/>
    public void Dispose() => _watch.Dispose();

    /// <summary>Prompts until the user leaves or the client stops.</summary>
    /// <returns>The exit code: 0, or what stopped the client calls for, or 130 when it was told to stop; or
    /// <see cref="Suspended"/>.</returns>
    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        using CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        _session.TellFromNowOn();
        try
        {
            _editor.Notice(await _watch.BannerAsync(stop.Token));
        }
        catch (OperationCanceledException)
        {
            return cancellationToken.IsCancellationRequested ? ExitCode.Interrupted : ExitCode.Failed;
        }

        Task watching = _watch.RunAsync(stop.Token);
        Channel<string?> lines = Channel.CreateBounded<string?>(1);
        using SemaphoreSlim turn = new(1);
        StartReading(lines, turn, stop.Token);
        _ask = new ListDialog(line => _editor.Notice($"  {line}"), async question =>
        {
            _question = $"  {question}";
            turn.Release();
            string? answer = await NextAsync(lines, watching, stop.Token);
            _question = null;
            return answer ?? throw new OperationCanceledException("the input has ended");
        });
        bool left = false;
        try
        {
            while (await NextAsync(lines, watching, stop.Token) is { } line)
            {
                left = await ExecuteAsync(line, stop.Token);
                if (left)
                {
                    break;
                }

                await _watch.LookAsync();
                turn.Release();
            }
        }
        catch (OperationCanceledException)
        {
            // Told to stop, or the client has stopped; its last event said why.
        }

        // A signal ends keys, events and commands at once, in any order: what ended first does not say why.
        bool interrupted = !left && cancellationToken.IsCancellationRequested;
        int exit = interrupted || watching.IsCompleted ? _watch.ExitCode : ExitCode.Done;
        await stop.CancelAsync();

        // What is being told is told to its end, and not once more by who says farewell.
        await Task.WhenAll(watching, _watch.Looking).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _editor.End();
        return exit != ExitCode.Done ? exit
            : interrupted ? ExitCode.Interrupted
            : _editor.IsSuspended ? Suspended
            : exit;
    }

    // Keys are awaited on a thread of their own: a console cannot be read with a token.
    private void StartReading(Channel<string?> lines, SemaphoreSlim turn, CancellationToken cancellationToken)
    {
        Thread thread = new(() =>
        {
            try
            {
                while (true)
                {
                    turn.Wait(cancellationToken);
                    string? line = _editor.ReadLine(() => _question ?? _watch.Prompt());
                    lines.Writer.TryWrite(line);
                    if (line is null)
                    {
                        return;
                    }
                }
            }
            catch (Exception e) when (e is OperationCanceledException or ObjectDisposedException
                or InvalidOperationException or IOException)
            {
                lines.Writer.TryComplete();
            }
        })
        {
            IsBackground = true,
            Name = "keys",
        };
        thread.Start();
    }

    private static async Task<string?> NextAsync(
        Channel<string?> lines, Task watching, CancellationToken cancellationToken)
    {
        Task<bool> typed = lines.Reader.WaitToReadAsync(cancellationToken).AsTask();
        await Task.WhenAny(typed, watching);
        if (!typed.IsCompleted)
        {
            return null;
        }

        return await typed && lines.Reader.TryRead(out string? line) ? line : null;
    }

    /// <returns>Whether to leave.</returns>
    private async Task<bool> ExecuteAsync(string line, CancellationToken cancellationToken)
    {
        using CancellationTokenSource command = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        Volatile.Write(ref _command, command);
        _watch.IsCommandWaiting = true;
        try
        {
            return await ExecuteCommandsAsync(line, command.Token);
        }
        catch (OperationCanceledException) when (command.IsCancellationRequested
            && !cancellationToken.IsCancellationRequested)
        {
            _watch.Listed = [];
            _editor.Notice("  stopped waiting");
            return false;
        }
        finally
        {
            Volatile.Write(ref _command, null);
            _watch.IsCommandWaiting = false;
        }
    }

    // Ctrl-C while a command runs.
    private void Interrupt()
    {
        try
        {
            Volatile.Read(ref _command)?.Cancel();
        }
        catch (ObjectDisposedException)
        {
            // The command has just ended.
        }
    }

    /// <returns>Whether to leave.</returns>
    private async Task<bool> ExecuteCommandsAsync(string line, CancellationToken cancellationToken)
    {
        foreach (ReadResult read in CommandParser.Parse(line))
        {
            cancellationToken.ThrowIfCancellationRequested();
            await _runner.RefreshAsync(read.Command, cancellationToken);
            switch (read.Command)
            {
                case null:
                    _editor.Notice($"  {read.Fault!.Message}");
                    break;
                case ExitCommand:
                    return true;
                case ClearCommand:
                    _editor.Clear();
                    break;
                case PlaceOrder { Wait: false } transfer:
                    await SubmitAsync(transfer, read.Source, cancellationToken);
                    break;
                default:
                    Reply reply = await Confirmation.RunAsync(
                        read.Command, (step, _) => _runner.RunAsync(step, cancellationToken), _ask, cancellationToken);
                    _watch.Listed = reply.IsError ? [] : _watch.Listed;
                    if (reply.Json is not TransferAnswer { Replayed: false } || read.Command is SendHeld)
                    {
                        Show(reply.WithoutSecretsOf(read.Source));
                    }
                    else if (reply.Json is TransferAnswer { Note: { } note })
                    {
                        _editor.Notice($"  {note}");
                    }

                    break;
            }
        }

        return false;
    }

    // What comes of it is told as it happens.
    private async Task SubmitAsync(PlaceOrder transfer, string? source, CancellationToken cancellationToken)
    {
        Reply accepted = new(ExitCode.Done, [], transfer);
        Reply reply = await Confirmation.RunAsync(
            transfer, async (step, _) => (await _runner.SubmitAsync((PlaceOrder)step)).Answered ?? accepted, _ask,
            cancellationToken);
        if (reply != accepted)
        {
            Show(reply.WithoutSecretsOf(source));
        }
    }

    private IReadOnlyList<string> Complete(string before) => CompletionSource.Complete(before, _watch.Accounts);

    private void Show(Reply reply)
    {
        // Wrapping would move amounts into other columns, and break the rows of a CSV statement.
        Action<string> print = reply.Json is Statement or PaymentsAnswer ? _editor.Verbatim : _editor.Notice;
        print(string.Join('\n', reply.Lines.Select(
            line => line.Length == 0 || reply.Json is Statement ? line : $"  {line}")));
        reply.Outcomes.ToList().ForEach(_session.Told);
    }
}
