using Blockchain.Host;
using Blockchain.Host.Http;
using Blockchain.Host.Terminal;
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
    INodeApi node, NetworkPin pin, VoterKeys keys, VoteOptions options, ConfirmedLog log, TimeProvider time)
{
    private const int Attempts = 5;
    private static readonly TimeSpan AttemptAgain = TimeSpan.FromMilliseconds(500);
    private readonly List<CastBallot> _cast = [];
    private readonly SemaphoreSlim _turn = new(1);
    private readonly ElectionPin _opening = new(options.Data, options.Election, options.ElectionId);
    private readonly string _topic = VoterKeys.NameOf(options.Election);

    /// <summary>Name of the election.</summary>
    public string Election => options.Election;

    /// <summary>Warns about ballots that earlier commands reported as added, and that no longer count.</summary>
    public async Task ReportReversalsAsync(CancellationToken cancellation)
    {
        if (pin.First is null || log.Has(NodeAccess.NetworkOf(pin.First), _topic))
        {
            await pin.CheckAsync(node, cancellation);
            await log.ReportAsync(node, _topic, _cast.Select(ballot => ballot.Transaction.Id), cancellation);
        }
    }

    /// <summary>Reasons to think that a ballot is mistyped.</summary>
    public async Task<string[]> FindDoubtsAsync(string voter, string choice, CancellationToken cancellation)
    {
        (_, ElectionDto? election, VoteOutcome? obstacle) = await CheckAsync(cancellation);
        if (obstacle is not null)
        {
            return [];
        }

        string? name = _cast.Count == 0
            ? await LookAlikes.OfElectionAsync(node, options.Election, election, cancellation)
            : null;
        if (_cast.Count == 0 && election is null && _opening.IsKnown())
        {
            name ??= $"this machine saw '{options.Election}' opened, but network '{pin.First!.Name}' does not have it";
        }

        string? alone = (await node.GetStatusAsync(cancellation)).Mismatched
            ? "the node could not join the others, so only its own chain will count this ballot. Its console says why"
            : null;
        return [.. LookAlikes.OfBallot(election, voter, choice).Prepend(name).Prepend(alone).OfType<string>()];
    }

    /// <summary>Casts a vote and waits until it counts.</summary>
    /// <param name="cancellation">Ends the wait; what was cast goes on.</param>
    public async Task<VoteOutcome> AddAsync(string voter, string choice, CancellationToken cancellation)
    {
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
            (network, _, VoteOutcome? obstacle) = await CheckAsync(cancellation);
            if (obstacle is not null)
            {
                return obstacle;
            }
        }
        catch (Exception fault) when (fault is HttpRequestException or ApiException { Status: >= 500 })
        {
            return VoteOutcome.Again(fault.Message.TrimEnd('.'));
        }

        OwnerKey key = keys.Of(voter);
        Transaction.Ballot ballot = new(options.Election, voter, choice, key.PublicKey, default);
        ballot = ballot.WithSignature(key.Sign(ballot.SignedBytes(network)));
        return await SubmitAsync(ballot, cancellation)
            ?? await WaitAsync(new CastBallot(ballot), network, cancellation);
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
    /// <exception cref="CliException">It is not well formed, or another was first.</exception>
    public async Task<(string Id, int Height)> OpenAsync(
        IReadOnlyList<string> choices, IReadOnlyList<RollEntry> roll, CancellationToken cancellation)
    {
        OwnerKey key = keys.Organizer();
        Transaction.Election election = new(options.Election, choices, roll, key.PublicKey, default);
        if (TransactionForm.Check(election) is var refusal && refusal != Refusal.None)
        {
            throw new CliException(ExitCode.Usage, $"the election is refused: {refusal.Describe()}.");
        }

        BlockHash network = await pin.CheckAsync(node, cancellation);
        election = election.WithSignature(key.Sign(election.SignedBytes(network)));
        string txid = await node.SubmitAsync(election, cancellation);
        TransactionStatusDto status =
            await new Confirmation(node, network, time).WaitAsync(txid, options.Depth, options.Patience, cancellation)
            ?? throw new CliException(
                ExitCode.Failed,
                $"the node has dropped the election: {await DropReason.FindAsync(node, election, cancellation)}.");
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
            await LookAsync(_cast, moved, cancellation);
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

    private async Task LookAsync(List<CastBallot> ballots, Action<CastBallot> moved, CancellationToken cancellation)
    {
        if (ballots.Count == 0)
        {
            return;
        }

        (_, _, VoteOutcome? obstacle) = await CheckAsync(cancellation);
        foreach (CastBallot ballot in ballots)
        {
            if (await ballot.LookAsync(node, obstacle, cancellation))
            {
                Log(ballot);
                moved(ballot);
            }
        }
    }

    private void Log(CastBallot ballot)
    {
        if (ballot.Height is { } height)
        {
            log.Add(NodeAccess.NetworkOf(pin.First!), _topic, ballot.Transaction, height);
        }
    }

    /// <returns>Null when the node has the ballot.</returns>
    private async Task<VoteOutcome?> SubmitAsync(Transaction.Ballot ballot, CancellationToken cancellation)
    {
        for (int attempt = 1; ; attempt++)
        {
            try
            {
                // A voter who votes the same twice makes the same ballot: the second vote does not count.
                await (attempt == 1
                    ? node.SubmitAsync(ballot, cancellation)
                    : node.SubmitAgainAsync(ballot, cancellation));
                return null;
            }
            catch (ApiException fault) when (fault.Status is >= 400 and < 500 && !fault.IsPassing())
            {
                return VoteOutcome.Refused(
                    fault.IsDuplicate() ? Refusal.DuplicateVote.Describe() : fault.Message.TrimEnd('.'));
            }
            catch (Exception fault) when (fault is ApiException or HttpRequestException)
            {
                if (attempt == Attempts)
                {
                    return VoteOutcome.Again(fault.Message.TrimEnd('.'));
                }
            }

            await Task.Delay(AttemptAgain, time, cancellation);
        }
    }

    private async Task<VoteOutcome> WaitAsync(CastBallot cast, BlockHash network, CancellationToken cancellation)
    {
        long start = time.GetTimestamp();
        try
        {
            while (true)
            {
                TransactionStatusDto? status = await new Confirmation(node, network, time).WaitAsync(
                    cast.Txid, options.Depth, options.Patience - time.GetElapsedTime(start), cancellation);
                await RecoverAsync(cast, cancellation);
                if (cast.State == BallotState.Replaced)
                {
                    return VoteOutcome.Refused(cast.Reason);
                }

                if (status is { Height: { } height })
                {
                    cast.Place(height);
                    Log(cast);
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
            return VoteOutcome.Waiting(cast.Txid, fault.Message.TrimEnd('.'));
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
        _turn.Release();
    }
}
