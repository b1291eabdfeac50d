using Blockchain.Client.Application;
using Blockchain.Client.Links;
using Blockchain.Client.Service;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary>Carries out commands on a running client. What they print is made here, so prompt, pipe and <c>-c</c>
/// agree.</summary>
public sealed class CommandRunner
{
    private readonly ClientApplication _app;
    private readonly Action<string>? _notice;
    private readonly Action<HashSet<string>>? _listed;
    private readonly Func<int>? _columns;
    private readonly bool _isAtPrompt;

    /// <summary>Runs commands on a session.</summary>
    /// <param name="notice">Receives warnings, progress, and what a command waits for; null for nobody.</param>
    /// <param name="listed">Told the payment keys of a list before it is paid; null for nobody.</param>
    public CommandRunner(
        IClientSession session, TimeProvider time, Action<string>? notice = null,
        Action<HashSet<string>>? listed = null)
        : this(new ClientApplication(session, time), notice, listed)
    {
    }

    /// <param name="columns">The width available at a prompt; null for the tables that scripts read.</param>
    public CommandRunner(
        ClientApplication app, Action<string>? notice, Action<HashSet<string>>? listed = null,
        Func<int>? columns = null)
    {
        (_app, _notice, _listed, _columns) = (app, notice, listed, columns);
        _isAtPrompt = columns is not null;
    }

    /// <summary>Tracks the one command that this runner is for. The caller then reports the outcome of an order that
    /// throws; if null, a notice does.</summary>
    public WriteAttempt? Attempt { get; init; }

    /// <summary>That command, if it is a script's.</summary>
    public ScriptCall? Call { get; init; }

    /// <summary>Carries out one command and waits for its outcome.</summary>
    /// <exception cref="OperationCanceledException">The caller, or the client, has stopped.</exception>
    public Task<Reply> RunAsync(Command command, CancellationToken cancellationToken) =>
        RunAsync(command, unready: null, cancellationToken);

    private Task<Reply> RunAsync(Command command, Rejection? unready, CancellationToken cancellationToken) =>
        ReportOutcomeAsync(command, async attempt =>
        {
            Caller caller = new(_notice, unready, cancellationToken)
            {
                IsAtPrompt = _isAtPrompt,
                Attempt = attempt,
            };
            try
            {
                (Reply reply, CopyState copy) = await _app.RunAsync(
                    RequirementOf(command), caller, op => DispatchAsync(command, op, cancellationToken), Replies.Of);
                return Mark(reply, copy)!;
            }
            catch (Exception error)
            {
                if (await ExplainAsync(command, error) is not { } reply)
                {
                    throw;
                }

                return command.Requirement.Submits ? Replies.WithOutcome(reply, attempt) : reply;
            }
        });

    /// <summary>Runs a step of a command. If an order ends without a reply, a notice says what became of it.</summary>
    private async Task<T> ReportOutcomeAsync<T>(Command? command, Func<WriteAttempt, Task<T>> step)
    {
        WriteAttempt attempt = Attempt ?? new() { Advice = OrderAdvice.Single };
        try
        {
            return await step(attempt);
        }
        catch when (Attempt is null && command is { Requirement.Submits: true })
        {
            _notice?.Invoke(attempt.Sentence);
            throw;
        }
    }

    /// <returns>Null for an error that is left to the caller.</returns>
    private async Task<Reply?> ExplainAsync(Command command, Exception error) => error switch
    {
        HttpRequestException or TaskCanceledException { InnerException: TimeoutException } =>
            _app.Session.BankReachable && await _app.Queries.IsDownloadingAsync()
                ? Reply.Error(ExitCode.Unreachable, "unreachable", "this client is still downloading the ledger.")
                : await UnlessRestoringAsync(
                    ExitCode.Unreachable, "unreachable",
                    $"the bank at {_app.Session.BankAddress} cannot be reached. Is it running? The client keeps "
                        + "trying."),
        CliException known => Reply.Error(known.ExitCode, "other-ledger", known.Message),
        IntegrityException => Reply.Error(
            ExitCode.Integrity, "integrity", $"the stored chain is damaged: {error.Message} Run 'verify' for details."),
        StoreFaultException or IOException =>
            Reply.Error(ExitCode.Failed, "store", $"the stored chain cannot be read: {error.Message}"),

        // The bank's own words name a route of HTTP, where a person at a prompt needs a command.
        ApiException { Status: 404 } => command is BalanceCommand { Account: { } account, Day: null }
            ? await CommandContext.NotFoundAsync(account, _app.Queries)
            : Reply.Error(ExitCode.Failed, "not-found", error.Message),
        ApiException => await UnlessRestoringAsync(ExitCode.Failed, "refused", $"the bank refuses: {error.Message}"),
        _ => null,
    };

    /// <summary>
    /// Waits until the client is a member, so that the command can be carried out. A command that needs no bank waits
    /// only for as long as catching up takes when there is one.
    /// </summary>
    /// <returns>Null to go on; otherwise the reply to the command. It says why the client is no member, or during an
    /// outage what its own chain knows of an idempotency key.</returns>
    /// <exception cref="OperationCanceledException">The caller, or the client, has stopped.</exception>
    public async Task<Reply?> WaitForMembershipAsync(Command command, CancellationToken cancellationToken)
    {
        Rejection? unready = await ReportOutcomeAsync(
            command, async _ => await _app.Wait(_notice).ReadyAsync(command.Requirement.Needs, cancellationToken));
        return unready is null ? null : await RunAsync(command, unready, cancellationToken);
    }

    /// <inheritdoc cref="BankWait.ReadyAtPromptAsync"/>
    public Task RefreshAsync(Command? command, CancellationToken cancellationToken) =>
        ReportOutcomeAsync(command, async _ =>
        {
            await _app.Wait(_notice).ReadyAtPromptAsync(command?.Requirement ?? Requirement.Nothing, cancellationToken)
                .WaitAsync(cancellationToken);
            return true;
        });

    /// <summary>Hands a transfer to the client, which keeps it whatever happens from then on.</summary>
    /// <returns>The transfer under way, or the reply that refuses it or says that it was made before.</returns>
    public async Task<(SubmitResult? Accepted, Reply? Answered)> SubmitAsync(PlaceOrder transfer)
    {
        ((SubmitResult? accepted, Reply? answered), CopyState copy) = await ReportOutcomeAsync(
            transfer, attempt => _app.RunAsync(
                transfer.Requirement, new Caller(_notice, null, CancellationToken.None) { Attempt = attempt },
                op => new TransferCommand(op, _notice, Call).SubmitAsync(transfer),
                static rejection => (null, Replies.Of(rejection))));
        return (accepted, Mark(answered, copy));
    }

    private Requirement RequirementOf(Command command) =>
        _isAtPrompt && command is InspectionCommand ? Requirement.Inspection : command.Requirement;

    private Reply? Mark(Reply? reply, CopyState copy)
    {
        if (copy.IsCurrent || reply is { Exit: ExitCode.Unreachable })
        {
            return reply;
        }

        _notice?.Invoke($"warning: {copy.Warning}");
        return reply is null ? null : reply with { Json = copy.Mark(reply.Json) };
    }

    private CommandContext ContextOf(Operation op, CancellationToken cancellation) =>
        new(op, _notice, _columns, cancellation) { Listed = _listed, Call = Call };

    private async Task<Reply> DispatchAsync(Command command, Operation op, CancellationToken cancellation) =>
        command.Requirement.Needs == Needs.Chain && await CheckAccountAsync(command) is { } none
            ? Replies.Of(none)
            : await command.RunAsync(ContextOf(op, cancellation));

    /// <summary>A client without an account has no history, and no ledger once it is refused.</summary>
    private async Task<Rejection?> CheckAccountAsync(Command read)
    {
        if (await _app.Queries.OwnAccountAsync() != 0)
        {
            return null;
        }

        if (StopReason.Find(_app.Session) is { } stop)
        {
            return Rejection.Refused(string.Join(' ', stop.Lines));
        }

        return read is HistoryCommand { Account: null }
            ? Rejection.NoSuchAccount(string.Empty, hasJoined: false)
            : null;
    }

    private async Task<Reply> UnlessRestoringAsync(int exit, string kind, string message) =>
        Reply.Error(exit, kind, await _app.Session.IsBankRestoringAsync() ? $"{BankRefusal.Restoring}." : message);
}
