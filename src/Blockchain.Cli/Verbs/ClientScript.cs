using System.Diagnostics;
using Blockchain.Client.Files;
using Blockchain.Client.Hosting.Prompt;
using Blockchain.Client.Hosting.Remote;
using Blockchain.Client.Prompt;
using Blockchain.Client.Service;
using Blockchain.Core;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Terminal;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Cli.Verbs;

/// <summary>The commands of <c>client -c</c> or a pipe, and the choice of the client that runs them.</summary>
internal sealed class ClientScript : IDisposable
{
    private const string NeedsName = "a script without --name gets a new account, so it cannot place an order. Add "
        + "--name with the account that you mean.";

    private static readonly TimeSpan FirstLineTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan FolderTimeout = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);
    private readonly ClientManner _manner;
    private readonly TextReader _input;
    private readonly Script _script;
    private readonly CancellationToken _signal;
    private LineInput? _console;

    public ClientScript(ClientManner manner, VerbContext context)
    {
        (_manner, _signal) = (manner, context.Stopping);
        _input = manner.Commands is { } commands ? new StringReader(commands) : _console = LineInput.OfConsole();
        ScriptOptions options = Prompting.IsDumbTerminal && manner is { Commands: null, Json: false }
            ? new ScriptOptions(Json: false, KeepGoing: true, "> ")
            : new ScriptOptions(manner.Json, manner.KeepGoing);
        bool isComplete = manner.Commands is not null || StandardInput.IsFile();
        _script = new Script(isComplete ? new ContinuedLines(_input) : _input, context.Output, Console.Error, options)
        {
            Attempt = Subcommand.AttemptOf(context.Parsed),
            IsScripted = manner.Commands is not null || manner.Json,
            ReadAnswer = Console.IsInputRedirected || Console.IsErrorRedirected
                ? null
                : cancellation => (_console ??= LineInput.OfConsole()).ReadLineAsync(cancellation).AsTask(),
        };
        context.Command.CurrentAttempt = () => _script.Attempt;
    }

    /// <summary>Whether the text of <c>-c</c> may write to the ledger.</summary>
    public static bool HasOrder(string? commands) => Read(commands).Any(read => read.MayBeOrder);

    /// <summary>Uses the running client of this name if there is one, and otherwise starts one. If the running client
    /// stops between two commands, the script continues with the next.</summary>
    /// <param name="start">Starts a client, calls <see cref="RunOnAsync"/> and stops the client.</param>
    public async Task<int> RunAsync(
        ClientOptions options, Func<ClientOptions, Task<int>> start, CancellationToken cancellation)
    {
        if (options.Name is null && !_manner.IsAttended)
        {
            await ForbidOrdersAsync(cancellation);
        }

        if (options.Name is null || _manner.WithParent)
        {
            return await start(options);
        }

        string folder = ClientFolder.PathOf(options.DataDirectory, options.Name);
        RemoteTarget remote = new(
            folder, _script, _manner.Json,
            options.Bank is { } bank ? new RequestedBank(folder, bank, TimeProvider.System, _script.Notice) : null);
        Stopwatch waited = Stopwatch.StartNew();
        while (true)
        {
            int answered = remote.Answered;
            try
            {
                if (remote.Find() is null || waited.Elapsed > FolderTimeout)
                {
                    return await start(options with { JoinOnDemand = !Prompting.IsDumbTerminal || _console is null });
                }

                CheckOptions(options);
                return await _script.RunAsync(remote, cancellation);
            }
            catch (ClientGoneException)
            {
                waited = remote.Answered > answered || remote.Find() is null ? Stopwatch.StartNew() : waited;
            }
            catch (StoreFaultException error)
                when (FolderLock.IsConflict(folder, error) && waited.Elapsed < FolderTimeout)
            {
                // The process that holds the folder is starting or stopping.
            }

            await Task.Delay(RetryDelay, cancellation);
        }
    }

    /// <summary>Runs the remaining commands on a client in this process.</summary>
    public async Task<int> RunOnAsync(IClientSession session, CancellationToken cancellation)
    {
        using CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        if (_manner.WithParent && _input is LineInput lines)
        {
            // The parent reads every answer before it closes the input, so nobody is waiting for one.
            _ = lines.Ended.ContinueWith(
                _ => stop.CancelAsync(), cancellation, TaskContinuationOptions.None, TaskScheduler.Default);
        }

        LocalTarget local = new(session, _script, TimeProvider.System) { Signal = _signal };
        return await local.RunScriptAsync(stop.Token);
    }

    public void Dispose()
    {
        _input.Dispose();
        _console?.Dispose();
    }

    // Accounts are permanent, so none is opened for a script that is already known to have an order.
    private async Task ForbidOrdersAsync(CancellationToken cancellation)
    {
        _script.OrderFault = NeedsName;
        string? known = _manner.Commands ?? await _script.PeekLineAsync(FirstLineTimeout, cancellation);
        if (Read(known).Any(read => read is { MayBeOrder: true, Command: not null }))
        {
            throw new CliException(ExitCode.Usage, NeedsName);
        }
    }

    private static IEnumerable<ReadResult> Read(string? commands) =>
        $"{commands}".Split('\r', '\n').SelectMany(CommandParser.Parse);

    private static void CheckOptions(ClientOptions options)
    {
        string? option = options.Hold > TimeSpan.Zero ? "--hold"
            : options.Delays.Longest > TimeSpan.Zero ? "--delay"
            : options.Trace ? "--trace"
            : options.History is not null ? "--history"
            : options.MaxBatch != Limits.RequestTransfers ? "--batch"
            : options.AlwaysReplies ? "--replies"
            : null;
        if (option is not null)
        {
            throw new CliException(
                ExitCode.Failed,
                $"{options.Name} is already running, so {option} cannot be applied. Omit it, or stop that client.");
        }
    }
}
