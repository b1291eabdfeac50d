using Blockchain.Client.Service;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Client.Application;

/// <summary>Owns the state of the client's copy during one operation. It finds out whether the copy is current, stale
/// or partial, and waits if the operation needs a better one.</summary>
public sealed class CopyGuard(IClientSession session, TimeProvider time, Requirement requirement, Caller caller)
{
    private static readonly TimeSpan AskEvery = TimeSpan.FromMilliseconds(250);

    private bool _hasAsked;

    /// <summary>How the answer must be marked. It is current as long as nothing rests on a worse copy.</summary>
    public CopyState State { get; private set; } = CopyState.Current;

    /// <summary>Why a wait has failed. The operation must then submit nothing.</summary>
    public Rejection? Obstacle { get; private set; } = caller.Unready;

    /// <summary>Applies the operation's requirement, before it runs.</summary>
    public async Task EnforceAsync()
    {
        bool isLinkedMember = session.IsKnownMember && session.BankReachable;
        bool mustAsk = requirement.Check == CopyCheck.Ask
            || (requirement.Check == CopyCheck.AskUnlessMember && !isLinkedMember);
        if (mustAsk || Obstacle is not null)
        {
            await RefreshAsync();
        }
        else if (requirement.Check != CopyCheck.None)
        {
            State = await RecallAsync();
        }

        await RequireAsync(requirement.Accepts);
    }

    /// <summary>Brings the copy up to date if that takes only a moment. An operation asks the bank once.</summary>
    public async Task RefreshAsync()
    {
        if (!_hasAsked)
        {
            _hasAsked = true;
            State = await AskAsync(requirement.BlockTimeout, caller.Cancellation);
        }
    }

    /// <summary>The retry of a failed collection depends on what its payer has done since, so a strict one needs a
    /// current copy. Any other may be queued, and is checked again by <see cref="Rechecks"/>.</summary>
    public async Task BeforeCollectingAsync(IEnumerable<string> keys, bool isStrict)
    {
        if ((_hasAsked && State.IsCurrent) || !await session.ReadAsync(HasRetry))
        {
            return;
        }

        await RefreshAsync();
        await RequireAsync(isStrict ? CopyLevel.Current : requirement.Accepts);

        bool HasRetry(ClientProcess process) => keys
            .Where(key => process.Ledger.Collections.FindFailure(process.Id, key) is not null)
            .Except(process.Pending.Select(transfer => transfer.PaymentKey)).Any();
    }

    /// <summary>A bank upgrades an older ledger with its first view, which an idle one makes only for a client that
    /// wants to pay. Until the copy has that view, whatever needs the format is refused.</summary>
    public async Task AwaitFormatAsync(byte format)
    {
        long since = time.GetTimestamp();
        BankWait wait = new(session, time, caller.Notice);
        using Lookout joins = new(session, time, Lookout.IsJoin);

        // The link comes up a moment after the bank has admitted the client, so without one the bank is asked.
        while (await session.ReadAsync(process => process.Ledger.Format < format)
            && time.GetElapsedTime(since) < BankWait.Patience
            && (session.BankReachable || await session.TrySyncAsync(requirement.BlockTimeout, caller.Cancellation)))
        {
            wait.Notice(time.GetElapsedTime(since));
            await session.EnrollAsync(caller.Cancellation);
            await joins.PauseAsync(BankWait.LookAgain, caller.Cancellation);
        }
    }

    /// <summary>Drops the mark, because the answer is the outcome of what was submitted.</summary>
    public void OnOutcome() => State = CopyState.Current;

    // A plain payment must not cost another visit to the event loop.
    private async Task<CopyState> RecallAsync()
    {
        bool mustLook = session.UnfinishedDownload is not null || requirement.Accepts > CopyLevel.Partial;
        if (mustLook && await AssessAsync() is { IsPartial: true } partial)
        {
            return partial;
        }

        return session.HasSeenFork ? CopyState.Stale : CopyState.Current;
    }

    private async Task<CopyState> AskAsync(TimeSpan timeout, CancellationToken cancellation) =>
        await IsConfirmedAsync(timeout, cancellation) ? CopyState.Current : await AssessAsync();

    private async Task<bool> IsConfirmedAsync(TimeSpan timeout, CancellationToken cancellation)
    {
        bool readsOffline = caller.IsAtPrompt && requirement.Needs == Needs.Chain && !session.BankReachable;
        if (readsOffline || Obstacle is not null || !await session.TrySyncAsync(timeout, cancellation))
        {
            return false;
        }

        // A bank that is being restored may itself lack blocks that another client has.
        return await session.RulesOutRestoreAsync(cancellation) && !session.HasSeenFork;
    }

    private Task<CopyState> AssessAsync() => session.ReadAsync(process => CopyState.Unconfirmed(session, process));

    private async Task RequireAsync(CopyLevel level)
    {
        if (State.Level >= level || Obstacle is not null)
        {
            return;
        }

        using CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(caller.Cancellation);
        Task<CopyState> reached = ReachAsync(level, stop.Token);
        try
        {
            Obstacle = await new BankWait(session, time, caller.Notice).UntilCaughtUpAsync(reached, stop.Token);
            (State, _hasAsked) = (Obstacle is null ? await reached : State, true);
        }
        finally
        {
            stop.Cancel();
        }
    }

    private async Task<CopyState> ReachAsync(CopyLevel level, CancellationToken cancellation)
    {
        using Lookout joins = new(session, time, Lookout.IsJoin);

        // A client that has stopped gets no more blocks, and refuses every transfer itself.
        while (await session.ReadAsync(process => process.Phase is not (ClientPhase.Stopped or ClientPhase.Leaving)))
        {
            bool isDownloading = await session.ReadAsync(process => CopyState.FindDownload(session, process) != null);
            if (!isDownloading && await AskAsync(BankWait.Patience, cancellation) is var state && state.Level >= level)
            {
                return state;
            }

            await joins.PauseAsync(AskEvery, cancellation);
        }

        return State;
    }
}
