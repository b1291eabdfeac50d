using Blockchain.Client.Prompt;
using Blockchain.Client.Service;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Cli.Demo;

/// <summary>Runs an interactive client and returns its exit code.</summary>
/// <param name="started">Awaited before the prompt opens, and again when the client restarts after Ctrl-Z.</param>
internal delegate Task<int> PromptLauncher(ClientOptions options, Func<IClientSession, Task> started);

/// <summary>The demo client that the user takes over. It runs in this process, which has the terminal.</summary>
internal sealed class PromptClient : DemoClient
{
    private readonly TaskCompletionSource _started = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _prompt = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Task<int> _running;
    private volatile IClientSession? _session;

    public PromptClient(ClientOptions options, PromptLauncher launch)
        : base(options.Name!)
    {
        _running = launch(options, session =>
        {
            _session = session;
            _started.TrySetResult();
            return _prompt.Task;
        });
    }

    /// <summary>Opens the prompt and returns the exit code once the user has quit.</summary>
    public Task<int> PromptAsync()
    {
        _prompt.SetResult();
        return _running;
    }

    public override async ValueTask DisposeAsync()
    {
        _prompt.TrySetCanceled();
        await ((Task)_running).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    protected override async Task<string[]> RunAsync(string[] commands, CancellationToken cancellation)
    {
        await await Task.WhenAny(_started.Task, _running);
        IClientSession session = _session!;
        CommandRunner runner = new(session, TimeProvider.System);
        List<string> responses = [];
        try
        {
            foreach (ReadResult read in commands.SelectMany(CommandParser.Parse))
            {
                Command command = read.Command ?? throw Failure(ExitCode.Failed, read.Fault!.Message);
                Reply reply = await runner.WaitForMembershipAsync(command, cancellation)
                    ?? await runner.RunAsync(command, cancellation);
                reply.Outcomes.ToList().ForEach(session.Told);
                responses.Add(reply.JsonText);
            }
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            Reply? reason = StopReason.Find(session);
            throw Failure(reason?.Exit ?? ExitCode.Failed, reason?.Lines[0] ?? $"stopped; see {session.LogPath}");
        }

        return [.. responses];
    }

    private CliException Failure(int exitCode, string message) => new(exitCode, $"{Name}: {message}");
}
