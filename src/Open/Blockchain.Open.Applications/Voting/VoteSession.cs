using Blockchain.Core.Bytes;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Voting;

/// <summary>What votes are cast with.</summary>
/// <param name="Depth">Confirmations that a vote waits for.</param>
/// <param name="Patience">The longest wait for them.</param>
/// <param name="Data">The data folder.</param>
/// <param name="ElectionId">The transaction that must have opened the election; null for the one seen first.</param>
internal sealed record VoteOptions(string Election, int Depth, TimeSpan Patience, string Data, string? ElectionId);

/// <summary>Casts ballots through a node, counts them, and keeps an eye on those that it cast: a block that had one can
/// be left for a better chain, and then the ballot waits again.</summary>
/// <param name="keys">The voters' keys.</param>
/// <param name="options">What votes are cast with.</param>
internal sealed class VoteSession(
    INodeApi node, NetworkPin pin, VoterKeys keys, VoteOptions options, OutboxContext context)
{
    private readonly List<CastBallot> _cast = [];
    private readonly List<WriteAttempt> _attempts = [];
    private readonly SemaphoreSlim _turn = new(1);
    private readonly ElectionPin _opening = new(options.Data, options.Election, options.ElectionId);
    private readonly string _topic = VoterKeys.NameOf(options.Election);
    private NodeInfoDto? _lastChecked;

    /// <summary>Name of the election.</summary>
    public string Election => options.Election;

    /// <inheritdoc cref="VoteOptions.Depth"/>
    public int Depth => options.Depth;

    /// <summary>The attempt of the latest call of <see cref="AddAsync"/>.</summary>
    public WriteAttempt LastAttempt => _attempts[^1];

    private Outbox Outbox => new(node, NodeAccess.NetworkOf(pin.First!), context);

    /// <summary>Makes the ballots' outcomes that of the command. Call it when none can change any more.</summary>
    public WriteAttempt Conclude()
    {
        _attempts.ForEach(each => context.Attempt.Add(each.Outcome));
        context.Attempt.IsList = _attempts.Count > 1;
        context.Attempt.Txid = _attempts is [var only] ? only.Txid : null;
        context.Attempt.Advice = "It is safe to enter the same ballots again, because each counts only once.";
        return context.Attempt;
    }

    /// <summary>Warns about ballots that earlier commands sent, and that do not count.</summary>
    public async Task ReportReversalsAsync(CancellationToken cancellation)
    {
        BlockHash network =
            pin.First is { } first ? NodeAccess.NetworkOf(first) : await pin.CheckAsync(node, cancellation);
        await new OutboxReport(node, network, context)
            .WarnAsync(_topic, _cast.Select(ballot => ballot.Transaction.Id), cancellation);
    }

    /// <summary>Casts a vote and waits until it counts.</summary>
    /// <param name="cancellation">Ends the wait; what was cast goes on.</param>
    /// <param name="questions">Decides about a ballot that seems mistyped; null refuses it.</param>
    public async Task<VoteOutcome> AddAsync(
        string voter, string choice, CancellationToken cancellation, Questions? questions = null)
    {
        WriteAttempt attempt = new();
        _attempts.Add(attempt);
        if (PlainText.IsDamaged(voter + choice))
        {
            return VoteOutcome.Refused("a name is not UTF-8, so characters were lost. Convert it to UTF-8");
        }

        Transaction.Ballot unsigned = new(options.Election, voter, choice, default, default);
        if (TransactionForm.Check(unsigned) is var refusal && refusal != Refusal.None)
        {
            return VoteOutcome.Refused(refusal.Describe());
        }

        BlockHash network;
        try
        {
            (network, ElectionDto? election, VoteOutcome? obstacle) = await CheckAsync(cancellation);
            if (obstacle is not null)
            {
                return obstacle;
            }

            List<Question> open = await FindQuestionsAsync(election, voter, choice, cancellation);
            if (await (questions ?? context.Questions).FindRefusalAsync(open, cancellation) is { } reason)
            {
                return VoteOutcome.Refused(reason) with { IsQuestioned = true };
            }
        }
        catch (Exception fault) when (fault is HttpRequestException or ApiException { Status: >= 500 or 429 })
        {
            return VoteOutcome.Again(fault.Message.TrimEnd('.'));
        }

        OwnerKey key = keys.Of(voter);
        Transaction.Ballot ballot = new(options.Election, voter, choice, key.PublicKey, default);
        ballot = ballot.WithSignature(key.Sign(ballot.SignedBytes(network)));

        // A voter who votes the same twice makes the same ballot: the second vote does not count.
        return await SubmitAsync(ballot, attempt, acceptsDuplicate: false, cancellation)
            ?? await WaitAsync(new CastBallot(ballot, attempt), network, cancellation);
    }

    /// <summary>The count now; null when there is neither an election of this name nor a vote.</summary>
    /// <exception cref="CliException">The node's election is not the one that this machine knows.</exception>
    public async Task<ElectionDto?> TallyAsync(CancellationToken cancellation)
    {
        (_, ElectionDto? election, VoteOutcome? obstacle) = await CheckAsync(cancellation);
        return obstacle is null
            ? election
            : throw new CliException(obstacle.Code, PlainText.Line($"no tally: {obstacle.Reason}."));
    }

    /// <summary>Opens the election and waits until it stands in a block.</summary>
    /// <returns>The election's ID and the height of the block.</returns>
    /// <exception cref="CliException">It is already open, or another was first.</exception>
    public async Task<(string Id, int Height)> OpenAsync(
        IReadOnlyList<string> choices, IReadOnlyList<RollEntry> roll, CancellationToken cancellation)
    {
        OwnerKey key = keys.Organizer();
        Transaction.Election election = new(options.Election, choices, roll, key.PublicKey, default);
        Invariant.Holds(TransactionForm.Check(election) == Refusal.None, "the preview has checked the election");
        BlockHash network = await pin.CheckAsync(node, cancellation);
        election = election.WithSignature(key.Sign(election.SignedBytes(network)));
        string txid = election.Id.ToString();
        context.Attempt.Txid = txid;
        if (_opening.HasSeen(network, txid)
            && await node.FindTransactionAsync(txid, cancellation) is { Height: { } height })
        {
            throw new CliException(
                ExitCode.Failed,
                $"this election is already open: block {height}. Voters can require it with --election-id {txid}");
        }

        await Outbox.SubmitAsync(_topic, election, acceptsDuplicate: true, cancellation);
        TransactionStatus status =
            await Outbox.WaitAsync(_topic, election, options.Depth, options.Patience, cancellation);
        _opening.Remember(network, txid);
        return (txid, status.Height ?? 0);
    }

    /// <summary>Looks where the ballots are that this session has cast.</summary>
    /// <param name="moved">Is called at once for each that has moved, since a later request may fail.</param>
    public async Task LookAsync(Action<CastBallot> moved, CancellationToken cancellation)
    {
        await _turn.WaitAsync(cancellation);
        try
        {
            await LookIfChangedAsync(moved, cancellation);
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>The ballots that this session has cast.</summary>
    public IReadOnlyList<CastBallot> Cast => _cast;

    private async Task<(BlockHash Network, ElectionDto? Election, VoteOutcome? Obstacle)> CheckAsync(
        CancellationToken cancellation)
    {
        BlockHash network = await pin.CheckAsync(node, cancellation);
        ElectionDto? election = await node.FindElectionAsync(options.Election, cancellation);
        return (network, election, await _opening.CheckAsync(node, network, election, cancellation));
    }

    private async Task<List<Question>> FindQuestionsAsync(
        ElectionDto? election, string voter, string choice, CancellationToken cancellation)
    {
        // The first ballot answers for the name, and so does an ID.
        bool isNameOpen = _cast.Count == 0 && options.ElectionId is null;
        string? name =
            isNameOpen ? await LookAlikes.OfElectionAsync(node, options.Election, election, cancellation) : null;
        if (isNameOpen && election is null && _opening.IsKnown())
        {
            name ??= $"This machine saw '{options.Election}' opened, but network '{pin.First!.Name}' does not have it.";
        }

        string? alone = (await node.GetStatusAsync(cancellation)).Mismatched
            ? "The node could not join the others, so only its own chain will count this ballot. Its console says why."
            : null;
        return
        [
            .. new[] { alone, name }.OfType<string>()
                .Select(cause => new Question(cause, "the ballot belongs here", QuestionPolicy.YesOption)),
            .. (await LookAlikes.OfBallotAsync(node, election, voter, choice, cancellation))
                .Select(cause => new Question(cause, "the names are meant to differ", QuestionPolicy.SimilarOption)),
        ];
    }

    // Only another tip can move a counted ballot, so an idle session costs one request per check.
    private async Task LookIfChangedAsync(Action<CastBallot> moved, CancellationToken cancellation)
    {
        if (_cast.Count == 0)
        {
            return;
        }

        NodeInfoDto info = await node.GetStatusAsync(cancellation);
        NetworkPin.Require(info, NodeAccess.NetworkOf(pin.First!));
        (NodeInfoDto? last, _lastChecked) = (_lastChecked, null);
        if ((info.Tip, info.NodeId) != (last?.Tip, last?.NodeId))
        {
            await LookAsync(_cast, moved, cancellation);
        }
        else if (info.Pending != last?.Pending)
        {
            await LookAsync(_cast.FindAll(ballot => ballot.State == BallotState.Waiting), moved, cancellation);
        }

        _lastChecked = info;
    }

    private async Task LookAsync(List<CastBallot> ballots, Action<CastBallot> moved, CancellationToken cancellation)
    {
        if (ballots.Count == 0)
        {
            return;
        }

        (_, ElectionDto? election, VoteOutcome? obstacle) = await CheckAsync(cancellation);
        Dictionary<TransactionId, TransactionStatus> found = await new StatusProbe(node)
            .FindAllAsync(ballots.Select(ballot => ballot.Transaction), election?.Height ?? 0, cancellation);
        foreach (CastBallot ballot in ballots)
        {
            (BallotState, int?, bool) before = (ballot.State, ballot.Height, ballot.IsMissing);
            TransactionStatus status = found[ballot.Transaction.Id];
            bool isSentAgain = obstacle is null && status.State == TransactionState.Missing
                && await TryResubmitAsync(ballot.Transaction, cancellation);
            status = isSentAgain ? TransactionStatus.Pending : status;
            ballot.Update(status, isSentAgain);
            if (obstacle is { Result: VoteResult.Invalid })
            {
                ballot.LoseElection(obstacle.Reason);
            }

            if (isSentAgain || before != (ballot.State, ballot.Height, ballot.IsMissing))
            {
                Outbox.Remember(_topic, ballot.Transaction, status);
                moved(ballot);
            }
        }
    }

    /// <returns>False if the node refuses it.</returns>
    /// <exception cref="HttpRequestException">The node cannot take it now.</exception>
    private async Task<bool> TryResubmitAsync(Transaction.Ballot ballot, CancellationToken cancellation)
    {
        VoteOutcome? failure = await SubmitAsync(ballot, new WriteAttempt(), acceptsDuplicate: true, cancellation);
        return failure?.Result == VoteResult.Retry ? throw new HttpRequestException(failure.Reason) : failure is null;
    }

    /// <returns>Null when the node has the ballot.</returns>
    private async Task<VoteOutcome?> SubmitAsync(
        Transaction.Ballot ballot, WriteAttempt attempt, bool acceptsDuplicate, CancellationToken cancellation)
    {
        try
        {
            Outbox outbox = new(node, NodeAccess.NetworkOf(pin.First!), context) { Attempt = attempt };
            await outbox.SubmitAsync(_topic, ballot, acceptsDuplicate, cancellation);
            return null;
        }
        catch (Exception fault) when (fault is ApiException or CliException or HttpRequestException)
        {
            if ((fault.InnerException ?? fault) is ApiException refusal && refusal.IsFinalRefusal())
            {
                return VoteOutcome.Refused(
                    refusal.IsDuplicate() ? Refusal.DuplicateVote.Describe() : refusal.Message.TrimEnd('.'));
            }

            string? txid = fault is CliException ? ballot.Id.ToString() : null;
            string reason = attempt.Outcome == WriteOutcome.Unknown
                ? $"outcome unknown: {fault.Message.TrimEnd('.')}. {attempt.Advice}"
                : fault.Message;
            return VoteOutcome.Again(reason.TrimEnd('.')) with { Txid = txid };
        }
    }

    private async Task<VoteOutcome> WaitAsync(CastBallot cast, BlockHash network, CancellationToken cancellation)
    {
        long start = context.Time.GetTimestamp();
        Confirmation confirmation = new(node, network, context.Time) { Attempt = cast.Attempt };
        try
        {
            while (true)
            {
                TimeSpan left = options.Patience - context.Time.GetElapsedTime(start);
                TransactionStatus status =
                    await confirmation.WaitAsync(cast.Transaction, options.Depth, left, cancellation);
                cast.Update(status);
                Outbox.Remember(_topic, cast.Transaction, status);
                await RecoverAsync(cast, cancellation);
                if (cast.State == BallotState.Replaced)
                {
                    return VoteOutcome.Refused(cast.Reason);
                }

                if (status.IsAtNode && cast.Height is { } height)
                {
                    await KeepAsync(cast);
                    return VoteOutcome.Counted(cast.Txid, height);
                }
            }
        }
        catch (TimeoutException fault) when (fault.InnerException is NetworkChangedException changed)
        {
            return VoteOutcome.Again(changed.Message);
        }
        catch (TimeoutException fault)
        {
            await KeepAsync(cast);
            bool isPending = confirmation.Last == TransactionStatus.Pending;
            return VoteOutcome.Waiting(cast.Txid, fault.Message.TrimEnd('.')) with { IsPending = isPending };
        }
        catch (OperationCanceledException)
        {
            // Whoever waited no longer does, and is told later what became of it.
            await KeepAsync(cast);
            throw;
        }
    }

    private async Task RecoverAsync(CastBallot cast, CancellationToken cancellation)
    {
        try
        {
            await LookAsync([cast], static _ => { }, cancellation);
        }
        catch (Exception fault) when (fault is HttpRequestException or ApiException)
        {
            // The node cannot take it now. The wait goes on, and ends when its time is over.
        }
    }

    private async Task KeepAsync(CastBallot cast)
    {
        await _turn.WaitAsync(CancellationToken.None);
        _cast.Add(cast);
        _lastChecked = null;
        _turn.Release();
    }
}
