using Blockchain.Client.Application;
using Blockchain.Client.Prompt;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Hosting.Prompt;

/// <summary>Runs a script on the client in this process, after reporting what an earlier run left pending.</summary>
public sealed class LocalTarget(IClientSession session, Script script, TimeProvider time) : IScriptTarget
{
    // A program that keeps the pipe open expects a running member, not a one-shot query.
    private static readonly TimeSpan JoinWhenIdleFor = TimeSpan.FromSeconds(1);

    private readonly ClientApplication _app = new(session, time);
    private readonly BankWait _wait = new(session, time, script.Notice);
    private readonly EarlierPayments _earlier = new(session);

    // A script may be the retry of these, so they stay in the intent log unless it succeeds.
    private readonly List<Block.Payment> _printedEarlier = [];
    private ScriptCall? _call;

    /// <summary>Canceled by a signal such as Ctrl-C, but not by the end of the client.</summary>
    public CancellationToken Signal { get; init; }

    /// <returns>The exit code.</returns>
    public async Task<int> RunScriptAsync(CancellationToken cancellation)
    {
        session.TellFromNowOn();
        try
        {
            int exit = await script.RunAsync(this, cancellation);
            if (exit == ExitCode.Done)
            {
                _printedEarlier.ForEach(block => session.Payments?.Shown(block));
            }

            return exit;
        }
        catch (OperationCanceledException)
        {
            if (StopReason.Find(session) is { } reason)
            {
                await script.PrintAsync(script.Attempt is { } order ? Replies.WithOutcome(reason, order) : reason);
                return reason.Exit;
            }

            await ReportInterruptedOrderAsync();

            // Any other cause is a failure of the host, which reports it.
            return cancellation.IsCancellationRequested ? ExitCode.Interrupted : ExitCode.Failed;
        }
        finally
        {
            _call?.Dispose();
        }
    }

    public async Task<Reply> RunAsync(
        Command command, string source, WriteAttempt attempt, CancellationToken cancellation)
    {
        if (command is CancelCommand)
        {
            if (await _wait.UntilCheckedAsync(cancellation) is { } unreachable)
            {
                return Replies.Of(unreachable);
            }

            // The transfer may have settled since the last run.
            await (session.Unfinished.Count > 0
                ? _wait.ReadyAsync(Needs.View, cancellation)
                : _wait.CatchUpWithoutJoiningAsync(cancellation));
        }

        _call = new ScriptCall();
        CommandRunner runner = new(_app, script.Notice) { Attempt = attempt, Call = _call };
        if (await runner.WaitForMembershipAsync(command, cancellation) is { } problem)
        {
            return problem;
        }

        await ReportEarlierAsync(cancellation);
        return await runner.RunAsync(command, cancellation);
    }

    public void Printed(Reply reply)
    {
        reply.Outcomes.ToList().ForEach(session.Reported);
        _call?.Dispose();
    }

    public async Task<string?> AwaitInputAsync(Task<string?> line, CancellationToken cancellation)
    {
        await ((Task)line).WaitAsync(JoinWhenIdleFor, time, CancellationToken.None)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!line.IsCompleted)
        {
            session.Join();
        }

        return await line;
    }

    public async Task FinishAsync(CancellationToken cancellation)
    {
        if (session.Unfinished.Count > 0)
        {
            await _wait.ReadyAsync(Needs.View, cancellation);
            await ReportEarlierAsync(cancellation);
        }
    }

    private async Task ReportInterruptedOrderAsync()
    {
        if (script.Attempt is not { } attempt)
        {
            return;
        }

        if (Signal.IsCancellationRequested)
        {
            await script.PrintAsync(
                Reply.Error(ExitCode.Interrupted, "failed", attempt.Describe(WriteAttempt.Interrupted)));
        }
        else if (attempt.Outcome != WriteOutcome.NotApplied)
        {
            script.Notice(attempt.Sentence);
        }
    }

    private async Task ReportEarlierAsync(CancellationToken cancellation)
    {
        if (session.Unfinished.Count > 0
            && await new ClientQueries(session).StatusAsync() is { IsReady: true })
        {
            await _wait.UntilAsync(_earlier.SettleAsync(time, cancellation), cancellation);
        }

        foreach (var (block, index, hash) in await _earlier.TakeAsync())
        {
            session.Payments?.Keep(block.Transfer.Id);
            await script.PrintAsync(Replies.Earlier(block, index, hash, await session.NamesAsync()));
            session.Told(block.Transfer.Id);
            _printedEarlier.Add(block);
        }

        Array.ForEach(await _earlier.TakeNoticesAsync(), script.Notice);
    }
}
