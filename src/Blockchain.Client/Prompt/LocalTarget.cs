using Blockchain.Client.Application;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Host;
using Blockchain.Host.Terminal;

namespace Blockchain.Client.Prompt;

/// <summary>Runs a script on the client in this process, after reporting what an earlier run left pending.</summary>
internal sealed class LocalTarget(IClientSession session, Script script, TimeProvider time) : IScriptTarget
{
    // A program that keeps the pipe open expects a running member, not a one-shot query.
    private static readonly TimeSpan JoinWhenIdleFor = TimeSpan.FromSeconds(1);

    private readonly CommandRunner _runner = new(session, time, script.Notice);
    private readonly BankWait _wait = new(session, time, script.Notice);
    private readonly EarlierPayments _earlier = new(session);

    /// <returns>The exit code.</returns>
    public async Task<int> RunScriptAsync(CancellationToken cancellation)
    {
        session.TellFromNowOn();
        try
        {
            return await script.RunAsync(this, cancellation);
        }
        catch (OperationCanceledException)
        {
            if (StopReason.Find(session) is { } reason)
            {
                await script.PrintAsync(reason);
                return reason.Exit;
            }

            // Any other cause is a failure of the host, which reports it.
            return cancellation.IsCancellationRequested ? ExitCode.Interrupted : ExitCode.Failed;
        }
    }

    public async Task<Reply> RunAsync(Command command, string source, CancellationToken cancellation)
    {
        if (command is Command.Cancel && await _wait.UntilCheckedAsync(cancellation) is { } unreachable)
        {
            return Replies.Of(unreachable);
        }

        if (await _runner.WaitForMembershipAsync(command, cancellation) is { } problem)
        {
            return problem;
        }

        await _runner.BeforeAsync(command, ReportEarlierAsync(cancellation));
        return await _runner.RunAsync(command, cancellation);
    }

    public void Printed(Reply reply) => reply.Outcomes.ToList().ForEach(session.Told);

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

    private async Task ReportEarlierAsync(CancellationToken cancellation)
    {
        if (session.Unfinished.Count > 0
            && await new ClientQueries(session).StatusAsync() is { IsReady: true })
        {
            await _wait.UntilAsync(_earlier.SettleAsync(time, cancellation), cancellation);
        }

        foreach (var (block, index, hash) in await _earlier.TakeAsync())
        {
            Reply reply = Replies.Earlier(block, index, hash, await session.NamesAsync());
            await script.PrintAsync(reply);
            Printed(reply);
        }

        Array.ForEach(await _earlier.TakeNoticesAsync(), script.Notice);
        foreach (Transfer refused in await _earlier.TakeRefusedAsync())
        {
            Rejection reason = Rejection.Of(SubmitFault.PayerSuspended);
            script.Notice($"from before: {(await session.NamesAsync()).Of(refused)}: {reason.Message}");
        }
    }
}
