using Blockchain.Client.Links;
using Blockchain.Client.Service;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure;

namespace Blockchain.Client.Application;

/// <summary>How long a command waits for a bank that is out of reach.</summary>
/// <param name="notice">Told in a line that it waits; null for nobody.</param>
/// <param name="limit">When to stop waiting, over all waits, even though the bank is reachable; null for never.
/// </param>
public sealed class BankWait(
    IClientSession session, TimeProvider time, Action<string>? notice, TimeSpan? limit = null)
{
    /// <summary>Without a bank for longer than this, nobody waits.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    /// <summary>How often one looks whether it has come.</summary>
    public static readonly TimeSpan LookAgain = TimeSpan.FromMilliseconds(50);

    /// <summary>After this long without progress, the user is told whom a transfer waits for.</summary>
    public static readonly TimeSpan StallAfter = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan ReportEvery = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan NoticeAfter = TimeSpan.FromSeconds(2);

    // A bank that ends or begins may answer strangely for a moment.
    private static readonly TimeSpan Doubt = TimeSpan.FromSeconds(1);
    private readonly ClientQueries _queries = new(session);
    private bool _isNoticed;
    private bool _isRestoring;
    private long? _answeredSince;
    private long? _waitingSince;

    /// <summary>Says once that the bank is waited for, when that has taken a while.</summary>
    public void Notice(TimeSpan waited)
    {
        if (!_isNoticed && !_isRestoring && waited > NoticeAfter)
        {
            _isNoticed = true;
            notice?.Invoke($"waiting for the bank at {session.BankAddress}, {Patience.TotalSeconds:0} s in all");
        }
    }

    /// <summary>Whether somebody answers at the bank's address who is no bank for this client: more time does not help.
    /// To be asked again and again.</summary>
    public bool IsInVain()
    {
        _answeredSince = session.IsAnswered && !_isRestoring ? _answeredSince ?? time.GetTimestamp() : null;
        return _answeredSince is { } since && time.GetElapsedTime(since) > Doubt;
    }

    /// <summary>That the bank was out of reach for too long, and why where that is known.</summary>
    public string Describe()
    {
        if (_isRestoring)
        {
            return BankRefusal.Restoring;
        }

        string cause = session.IsAnswered
            ? "the bank cannot be used"
            : $"the bank has not been reachable for {Patience.TotalSeconds:0} s";
        return session.BankTrouble is { } trouble ? $"{cause}: {trouble}" : cause;
    }

    /// <summary>Waits until an operation can run. One that works without the bank waits only briefly.</summary>
    /// <returns>Null to go ahead; otherwise why not.</returns>
    public async Task<Rejection?> ReadyAsync(Needs needs, CancellationToken cancellationToken)
    {
        DownloadWatch download = new(session, time, notice);
        switch (needs)
        {
            case Needs.Nothing:
            case Needs.Chain or Needs.Bank when await TryCatchUpWithoutJoiningAsync(download, cancellationToken):
                return null;
            default:
                Rejection? rejection = await JoinAsync(needs, download, cancellationToken);
                return needs is Needs.Chain or Needs.View ? null : rejection;
        }
    }

    /// <summary>What a prompt does instead. It does not wait for the bank, but it does for blocks: a client that is
    /// catching up may know no accounts yet, and an idle follower's chain can be seconds behind.</summary>
    public async Task ReadyAtPromptAsync(Requirement requirement, CancellationToken cancellationToken)
    {
        if (requirement.Needs == Needs.Nothing)
        {
            return;
        }

        ClientStatus status = await _queries.StatusAsync();
        bool waitsForBlocks = status.IsCatchingUp && requirement.Needs != Needs.View && session.BankReachable;
        if (waitsForBlocks && requirement.Accepts == CopyLevel.Partial)
        {
            await ReadyAsync(Needs.Chain, cancellationToken);
        }

        bool isIdleFollower = status is { Phase: ClientPhase.Following, ExpectedBlocks: null };
        if ((waitsForBlocks || isIdleFollower) && requirement.Check is CopyCheck.None or CopyCheck.Known)
        {
            await session.SyncAsync();
        }
    }

    /// <summary>Waits for the client's copy to catch up, for as long as blocks keep arriving.</summary>
    /// <returns>Null once the task has completed; otherwise why the wait has ended.</returns>
    public async Task<Rejection?> UntilCaughtUpAsync(Task caughtUp, CancellationToken cancellationToken)
    {
        session.Join();
        DownloadWatch download = new(session, time, notice);
        while (!await CompletesSoonAsync(caughtUp, cancellationToken))
        {
            cancellationToken.ThrowIfCancellationRequested();
            await download.PollAsync();
            TimeSpan waited = time.GetElapsedTime(download.AdvancedAt);
            await CheckRestoreAsync(waited);
            if (IsInVain() || waited > Patience)
            {
                Rejection cause = await GiveUpAsync(Needs.Bank, null, download.IsCatchingUp);
                return cause with { Summary = cause.Summary + await DescribeUnsentAsync() };
            }

            Notice(download.IsCatchingUp && session.BankReachable ? TimeSpan.Zero : waited);
        }

        return null;
    }

    /// <summary>Catches up a client that has had no reason to join.</summary>
    public Task CatchUpWithoutJoiningAsync(CancellationToken cancellationToken) =>
        TryCatchUpWithoutJoiningAsync(new DownloadWatch(session, time, notice), cancellationToken);

    /// <summary>Waits until the client knows which of its stored transfers are held.</summary>
    /// <returns>Null to go ahead; otherwise why not.</returns>
    public async Task<Rejection?> UntilCheckedAsync(CancellationToken cancellationToken) =>
        (await _queries.HeldAsync()).All(each => each.IsHeld)
            ? null
            : await ReadyAsync(Needs.Membership, cancellationToken);

    /// <summary>Waits for something that needs the bank, for as long as it can be reached.</summary>
    /// <param name="progress">Describes the progress of a long operation; reported whenever it changes.</param>
    /// <returns>False when the bank was out of reach for too long, or the limit has passed.</returns>
    public async Task<bool> UntilAsync(
        Task done, CancellationToken cancellationToken, Func<Task<string?>>? progress = null)
    {
        _isNoticed = false;
        long startedAt = time.GetTimestamp();
        _waitingSince ??= startedAt;
        (long reachedAt, long reportedAt, long movedAt) = (startedAt, startedAt, startedAt);
        (string? state, string? stall) = (null, null);
        while (!await CompletesSoonAsync(done, cancellationToken))
        {
            cancellationToken.ThrowIfCancellationRequested();
            bool isReachable = session.BankReachable;
            reachedAt = isReachable ? time.GetTimestamp() : reachedAt;
            TimeSpan away = time.GetElapsedTime(reachedAt);
            await CheckRestoreAsync(away);
            if (time.GetElapsedTime(_waitingSince.Value) > limit
                || (!isReachable && (away > Patience || IsInVain())))
            {
                return false;
            }

            if (!isReachable)
            {
                // A client that is refused, for example because it was suspended, closes its link itself.
                if ((await _queries.StatusAsync()).Phase == ClientPhase.Stopped && !done.IsCompleted)
                {
                    throw new OperationCanceledException("the client has stopped");
                }

                Notice(away);
            }
            else if (notice is not null && time.GetElapsedTime(reportedAt) >= ReportEvery)
            {
                reportedAt = time.GetTimestamp();
                if (progress is not null && await progress() is var now && now != state)
                {
                    (state, movedAt) = (Report(now, state), reportedAt);
                }
                else if (time.GetElapsedTime(movedAt) >= StallAfter)
                {
                    (stall, movedAt) = (Report(await _queries.ExplainWaitAsync(cancellationToken), stall), reportedAt);
                }
            }
        }

        return true;
    }

    private async Task<bool> TryCatchUpWithoutJoiningAsync(DownloadWatch download, CancellationToken cancellation)
    {
        Task<bool> done = session.TryCatchUpAsync(cancellation);
        while (!await CompletesSoonAsync(done, cancellation))
        {
            cancellation.ThrowIfCancellationRequested();
            await download.PollAsync(isDownloading: true);
        }

        return await done;
    }

    /// <returns>Null once the client has what an operation needs; otherwise why the wait has ended.</returns>
    private async Task<Rejection?> JoinAsync(Needs needs, DownloadWatch download, CancellationToken cancellationToken)
    {
        session.Join();
        if (session.IsKnownMember && await UnreadyStatusAsync(needs, cancellationToken) is null)
        {
            // Every payment comes through here, and a member needs no listener.
            return null;
        }

        using Lookout joins = new(session, time, Lookout.IsJoin);
        bool needsBank = needs is Needs.Bank or Needs.Membership;
        (string? refusal, string? place) = (null, null);
        long since = download.AdvancedAt;
        long explainedAt = since;
        TimeSpan askAt = StallAfter;
        while (await UnreadyStatusAsync(needs, cancellationToken) is { } status)
        {
            if (status.Phase is ClientPhase.Stopped or ClientPhase.Leaving)
            {
                return needsBank ? throw new OperationCanceledException("the client has stopped") : null;
            }

            await download.PollAsync();
            since = Math.Max(since, download.AdvancedAt);
            TimeSpan waited = time.GetElapsedTime(since);
            if (status.IsInLine && needs == Needs.Membership && notice is not null && !download.IsCatchingUp)
            {
                // Waiting for a round is not an outage. A user who is told the reason decides how long to wait.
                since = time.GetTimestamp();
                if (time.GetElapsedTime(explainedAt) > StallAfter)
                {
                    explainedAt = since;
                    place = Report(await _queries.ExplainWaitAsync(cancellationToken), place);
                }

                await joins.PauseAsync(LookAgain / 5, cancellationToken);
                continue;
            }

            await CheckRestoreAsync(waited);
            if (IsInVain() || waited > (needsBank ? Patience : ClientSessionExtensions.SyncTimeout))
            {
                return await GiveUpAsync(needs, refusal, download.IsCatchingUp);
            }

            Notice(needsBank && !(download.IsCatchingUp && session.BankReachable) ? waited : TimeSpan.Zero);
            if (waited > askAt && !_isRestoring && session.BankTrouble is null)
            {
                askAt += StallAfter;
                string? reason = await session.AskRefusalAsync(cancellationToken);
                refusal = Report(reason is null ? null : $"the bank is not accepting transfers: {reason}", refusal);
            }

            // No event tells that the link is up, and a one-shot command waits for it.
            await joins.PauseAsync(waited < Doubt ? LookAgain / 10 : LookAgain, cancellationToken);
        }

        return null;
    }

    // Unlike a race with Task.Delay, this leaves no timer to fire after a transfer has settled.
    private async ValueTask<bool> CompletesSoonAsync(Task done, CancellationToken cancellation)
    {
        await done.WaitAsync(LookAgain, time, cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return done.IsCompleted;
    }

    /// <returns>Null once the client has what an operation needs. A follower joins the lock group only to pay.
    /// </returns>
    private async Task<ClientStatus?> UnreadyStatusAsync(Needs needs, CancellationToken cancellation)
    {
        await (needs == Needs.Membership ? session.EnrollAsync(cancellation) : ValueTask.CompletedTask);
        if (session.IsKnownMember)
        {
            return null;
        }

        ClientStatus status = await _queries.StatusAsync();

        // Like a member, a follower that has lost the bank answers from what it has.
        bool isReady = needs == Needs.Membership
            ? status.IsReadyToPay
            : status.IsReady || (status is { HasFollowed: true, Phase: ClientPhase.Joining } && !session.BankReachable);
        return isReady ? null : status;
    }

    // A restored bank gives no link to a client whose account it has lost, which looks like a connection problem.
    private async Task CheckRestoreAsync(TimeSpan waited)
    {
        bool wasRestoring = _isRestoring;
        _isRestoring = waited >= Doubt && await session.IsBankRestoringAsync();
        if (_isRestoring && !wasRestoring)
        {
            notice?.Invoke(BankRefusal.Restoring);
        }
    }

    private string? Report(string? line, string? previous)
    {
        if (line is not null && line != previous)
        {
            notice?.Invoke(line);
        }

        return line;
    }

    private async Task<Rejection> GiveUpAsync(Needs needs, string? refusal, bool isCatchingUp)
    {
        ClientStatus status = await _queries.StatusAsync();
        refusal = _isRestoring ? BankRefusal.Restoring : refusal;
        string message = $"{refusal ?? CauseOf(needs, status, isCatchingUp)}.";
        if (needs == Needs.Membership)
        {
            message += await DescribeUnsentAsync();
        }

        // A follower that is following has had an answer to its join, and only lacks its link.
        return new Rejection(RejectionCode.Unreachable, message)
        {
            IsOutage = refusal is null && !session.BankReachable && !session.IsAnswered
                && status is { Id: > 0, Phase: ClientPhase.Joining or ClientPhase.Installing }
                && status.Id <= status.Accounts && !session.HasSeenFork,
        };
    }

    private async Task<string> DescribeUnsentAsync()
    {
        int pending = (await _queries.PendingAsync()).Count;
        return $" {WriteOutcome.NotApplied.Sentence()}"
            + (pending == 0 ? "" : $" Earlier transfers are still pending ({pending}); 'queue' lists them.");
    }

    private string CauseOf(Needs needs, ClientStatus status, bool isCatchingUp)
    {
        string bank = $"the bank at {session.BankAddress}";
        string trouble = session.BankTrouble is { } known ? $": {known}" : string.Empty;
        string timeout = $"{Patience.TotalSeconds:0} s";
        if (session.IsAnswered)
        {
            return $"{bank} cannot be used{trouble}. Check the address in --bank, and any proxy";
        }

        if (isCatchingUp && session.BankReachable)
        {
            return $"this client is catching up with the ledger, but has received no blocks for {timeout}";
        }

        if (status.IsInLine)
        {
            return $"this client is still in line after {timeout}, and needs its turn to check its stored transfers "
                + "against the bank's history";
        }

        return needs == Needs.Membership && session.BankReachable
            ? $"{bank} is reachable, but did not admit this client to the lock group within {timeout}{trouble}. It "
                + "may be overloaded, or a slow member may be blocking the lock"
            : $"{bank} has not answered for {timeout}{trouble}. Start it, or name another with --bank";
    }
}
