using Blockchain.Client.Service;
using Blockchain.Core.Bytes;
using Blockchain.Core.Exclusion;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.Application;

/// <summary>Where a client stands.</summary>
/// <param name="Id">Its account; 0 before the first join.</param>
/// <param name="Head">Hash of the last block, provisional ones included.</param>
public sealed record ClientStatus(
    int Id, long Clock, ClientPhase Phase, int Epoch, int[] Members, long Settled, int Provisional, Hash Head,
    int Accounts, int NextInQueue, bool IsReady, bool HasFollowed)
{
    public long Blocks => Settled + Provisional;

    /// <inheritdoc cref="ClientProcess.IsReadyToPay"/>
    public bool IsReadyToPay { get; init; }

    /// <summary>Whether it is a follower that is waiting for a round.</summary>
    public bool IsInLine { get; init; }

    /// <summary>Whether it must download blocks before it can take part.</summary>
    public bool IsCatchingUp { get; init; }

    /// <summary>How many blocks the bank has at least, while this copy is partial; otherwise null.</summary>
    public long? ExpectedBlocks { get; init; }

    /// <summary>Its balance after the settled blocks; null until they include its account.</summary>
    public Money? Balance { get; init; }
}

/// <summary>The request queue, earliest first.</summary>
public sealed record QueueStatus(int Id, int Epoch, IReadOnlyList<QueueEntry> Entries)
{
    /// <summary>This client's canceled transfers. Their request keeps its place until its turn.</summary>
    public Transfer[] Canceled { get; init; } = [];

    public QueueEntryDto[] ToDtos() =>
    [
        .. Entries.Select(entry => new QueueEntryDto(
            entry.Token.Clock, entry.Token.Client, entry.Transfers.Count, entry.Heard, entry.Needed)),
    ];
}

/// <summary>Snapshots of the client's state, so that adapters never touch the state machine.</summary>
public sealed class ClientQueries(IClientSession session)
{
    /// <summary>Names the bank among those a transfer waits for. No account name contains a space.</summary>
    public const string TheBank = "the bank";

    /// <summary>What a follower in line waits for while the rounds before it go on as usual.</summary>
    public const string ATurn = "a turn";

    /// <summary>What a client waits for while it catches up.</summary>
    public const string MissingBlocks = "missing blocks";

    public Task<ClientStatus> StatusAsync() => session.ReadAsync(process => new ClientStatus(
        process.Id, process.Clock, process.Phase, process.View?.Epoch ?? 0,
        [.. process.View?.Members.Select(member => member.Id) ?? []], process.Chain.SettledCount,
        process.Chain.Provisional.Count, process.Chain.Provisional is [.., var last] ? last.Hash : process.Ledger.Head,
        process.Ledger.Accounts.Count, process.NextInQueue, process.IsReady, process.HasFollowed)
    {
        IsReadyToPay = process.IsReadyToPay,
        IsInLine = process.Line is not null,
        IsCatchingUp = IsCatchingUp(process),
        ExpectedBlocks = CopyState.FindDownload(session, process)?.Target,
        Balance = process.Ledger.Find(process.Id)?.Balance,
    });

    public Task<int> OwnAccountAsync() => session.ReadAsync(process => process.LastKnownId);

    public Task<bool> IsDownloadingAsync() => session.ReadAsync(process => process.IsDownloading);

    /// <summary>A client that has stopped replays no result: after a fork, that payment may be lost.</summary>
    public async Task<Rejection?> RefuseIfStoppedAsync()
    {
        if (await session.ReadAsync(process => process.Phase == ClientPhase.Stopped))
        {
            return Rejection.Of(SubmitFault.Stopped);
        }

        return session.HasSeenFork
            ? new Rejection(
                RejectionCode.Unreachable,
                "this client stopped on a fork in an earlier run, and cannot confirm a payment until the bank has "
                    + $"accepted its chain again. {WriteOutcome.NotApplied.Sentence()}")
            : null;
    }

    public Task<Dictionary<int, string>> AccountNamesAsync() => session.ReadAsync(
        process => process.Ledger.Accounts.ToDictionary(account => account.Id, account => account.Name));

    public Task<int?> ResolveAsync(string account) =>
        session.ReadAsync(process => TransferOrder.Resolve(account, process.Ledger));

    public Task<QueueStatus> QueueAsync() =>
        session.ReadAsync(process => new QueueStatus(process.Id, process.View?.Epoch ?? 0, process.Queue)
        {
            Canceled =
            [
                .. process.Queue.Where(entry => entry.Token.Client == process.Id).SelectMany(entry => entry.Transfers)
                    .Except(process.Pending).Where(each => !process.Ledger.TryFind(each.Id, out _, out _)),
            ],
        });

    /// <summary>The queue without a request that this client has canceled, which will add no block.</summary>
    public Task<QueueEntry[]> PendingRequestsAsync() => session.ReadAsync(process => process.Queue
        .Where(entry => entry.Token.Client != process.Id || !entry.Transfers.Except(process.Pending).Any()).ToArray());

    public Task<IReadOnlyCollection<Transfer>> PendingAsync() => session.ReadAsync(process => process.Pending);

    /// <summary>Whether the retry of a failed collection is pending.</summary>
    public Task<bool> HasPendingRetryAsync() => session.ReadAsync(process => process.Pending.Any(transfer =>
        transfer.Terms is TransferTerms.Collection
            && process.Ledger.Collections.FindFailure(process.Id, transfer.PaymentKey) is not null));

    public Task<HeldTransfer[]> HeldAsync() =>
        session.ReadAsync(process => HeldTransfer.All(process, session));

    /// <summary>The pending transfers that belong to the chain, and the stored ones that do not.</summary>
    public Task<(Transfer[] Pending, HeldTransfer[] Held)> UnsettledAsync() => session.ReadAsync(process => (
        process.Pending.Where(each => process.HoldOf(each.Id) == HoldState.None).ToArray(),
        HeldTransfer.All(process, session)));

    public Task<BookingTimes> BookingTimesAsync() => session.ReadAsync(process => process.Ledger.Bookings.Times());

    /// <summary>Whether guardians have approved something for the own account, and whether they could recover it; null
    /// before the first join.</summary>
    public Task<(bool HasApprovals, bool IsRecoverable)?> GuardianshipAsync() => session.ReadAsync<(bool, bool)?>(
        process => process.Ledger.Find(process.Id) is { } own
            ? (!own.Mandate.Approvals.IsEmpty, process.Ledger.IsRecoverable(own))
            : null);

    public Task<WhyReport> WhyAsync() => session.ReadAsync(Why);

    /// <summary>The members that this client ignores; null for none.</summary>
    public Task<IgnoredPeerDto[]?> IgnoredAsync() =>
        session.ReadAsync(process => IgnoredPeerDto.ListOf(process.Ignored, process.Ledger));

    /// <summary>Runs on the loop. The process does not know that <c>--hold</c> keeps its request from the bank.
    /// </summary>
    public WhyReport Why(ClientProcess process)
    {
        WhyReport report = process.Why();
        if (report.Token is null || report.Token != session.HeldToken)
        {
            return report;
        }

        double seconds = session.Hold.TotalSeconds;
        return report with { State = $"in the critical section, holding the lock for {seconds:0.###}s (--hold)" };
    }

    public Task<PeerLine[]> PeersAsync() => session.ReadAsync(process => process.View?.Members
        .Where(member => member.Id != process.Id)
        .Select(member => new PeerLine(
            member.Id, process.Ledger.Find(member.Id)?.Name ?? string.Empty, member.Endpoint,
            process.ConnectedPeers.Contains(member.Id)))
        .ToArray() ?? []);

    /// <summary>The other followers that are outside the view. Only the bank knows them.</summary>
    public async Task<PeerLine[]> FollowersAsync(CancellationToken cancellation)
    {
        MemberDto[] followers = await session.FollowersAsync(cancellation);
        return await session.ReadAsync(process => followers.Where(each => each.Id != process.Id)
            .Select(each => new PeerLine(each.Id, process.Ledger.Find(each.Id)?.Name ?? "", each.Endpoint, false))
            .ToArray());
    }

    public Task<LedgerCheckpointDto?> CheckpointAsync() => session.ReadAsync(process => process.Checkpoint is { } kept
        ? WireConvert.ToDto(kept, process.Ledger.LedgerId, process.Ledger.BankKey)
        : null);

    /// <summary>The block of each of these transfers that has settled.</summary>
    public Task<Dictionary<TransferId, long>> BlocksOfAsync(IReadOnlyList<Transfer> transfers) =>
        session.ReadAsync(process => transfers
            .Select(each => (each.Id, Index: process.Ledger.TryFind(each.Id, out long at, out _) ? at : -1))
            .Where(each => each.Index >= 0 && !session.IsCopied(each.Id)).ToDictionary());

    /// <summary>The transfer in a block that is known to hold one.</summary>
    public async Task<TransferResult.Recorded> RecordedAsync(long index)
    {
        StoredBlock stored = (await session.ReadBlocksAsync(index, 1))[0];
        return new TransferResult.Recorded(stored.Block, index, stored.Hash);
    }

    /// <summary>Whom pending transfers wait for: the head of the queue and members that have not replied, those that
    /// hold up the round before this follower's, or else the bank.</summary>
    public async Task<IReadOnlyList<string>> WaitingForAsync()
    {
        string[] members = await session.ReadAsync<string[]>(process => process switch
        {
            { Line: null } or { IsDownloading: true } when IsCatchingUp(process) => [MissingBlocks],
            { Line.Slow: [] } => [ATurn],
            _ => [.. process.Blockers.Select(Wording.With(process.Ledger).Account)],
        });
        return members.Length > 0 && session.BankReachable ? members : [TheBank];
    }

    /// <summary>The same as a sentence, with the bank's reason if it is not accepting transfers.</summary>
    public async Task<string> ExplainWaitAsync(CancellationToken cancellation)
    {
        if (await session.AskRefusalAsync(cancellation) is { } reason)
        {
            return $"waiting for the bank, which is not accepting transfers: {reason}. Accepted transfers are kept.";
        }

        string? inLine = await session.ReadAsync(process =>
            process is { Line: { } line, IsDownloading: false } ? Wording.With(process.Ledger).Of(line) : null);
        return inLine ?? await WaitingForAsync() switch
        {
            [TheBank] => "waiting for the bank",
            [ATurn] => "waiting for a turn",
            [MissingBlocks] => await session.ReadAsync(DownloadWatch.Describe),
            var members => $"waiting for {string.Join(", ", members)} to reply or release the lock",
        };
    }

    private static bool IsCatchingUp(ClientProcess process) =>
        process is { IsDownloading: true } or { IsBehind: true, Phase: ClientPhase.Joining or ClientPhase.Installing };
}
