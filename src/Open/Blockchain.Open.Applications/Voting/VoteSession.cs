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
internal sealed record VoteOptions(string Election, int Depth, TimeSpan Patience);

/// <summary>Casts ballots through a node, counts them, and keeps an eye on those that it cast: a block that had one can
/// be left for a better chain, and then the ballot waits again.</summary>
/// <param name="keys">The voters' keys.</param>
/// <param name="options">What votes are cast with.</param>
internal sealed class VoteSession(INodeApi node, VoterKeys keys, VoteOptions options, TimeProvider time)
{
    private const int Attempts = 5;
    private static readonly TimeSpan AttemptAgain = TimeSpan.FromMilliseconds(500);
    private readonly List<CastBallot> _cast = [];
    private readonly SemaphoreSlim _turn = new(1);

    /// <summary>Name of the election.</summary>
    public string Election => options.Election;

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
            // Asked each time: when a node ends, one of another network can take its place.
            network = await node.GetNetworkAsync(cancellation);
        }
        catch (Exception fault) when (fault is HttpRequestException or ApiException { Status: >= 500 })
        {
            return VoteOutcome.Again(fault.Message.TrimEnd('.'));
        }

        OwnerKey key = keys.Of(voter);
        Transaction.Ballot ballot = new(options.Election, voter, choice, key.PublicKey, default);
        ballot = ballot.WithSignature(key.Sign(ballot.SignedBytes(network)));
        return await SubmitAsync(ballot, cancellation)
            ?? await WaitAsync(new CastBallot(ballot, network), cancellation);
    }

    /// <summary>The count now; null when there is neither an election of this name nor a vote.</summary>
    public async Task<ElectionDto?> TallyAsync(CancellationToken cancellation)
    {
        await node.GetNetworkAsync(cancellation);
        try
        {
            return await node.GetElectionAsync(options.Election, cancellation);
        }
        catch (ApiException fault) when (fault.Status == 404)
        {
            return null;
        }
    }

    /// <summary>Opens the election and waits until it stands in a block.</summary>
    /// <returns>The height of the block.</returns>
    /// <exception cref="CliException">It is not well formed, or another was first.</exception>
    public async Task<int> OpenAsync(
        IReadOnlyList<string> choices, IReadOnlyList<RollEntry> roll, CancellationToken cancellation)
    {
        OwnerKey key = keys.Organizer();
        Transaction.Election election = new(options.Election, choices, roll, key.PublicKey, default);
        if (TransactionForm.Check(election) is var refusal && refusal != Refusal.None)
        {
            throw new CliException(ExitCode.Usage, $"the election is refused: {refusal.Describe()}.");
        }

        BlockHash network = await node.GetNetworkAsync(cancellation);
        election = election.WithSignature(key.Sign(election.SignedBytes(network)));
        string txid = await node.SubmitAsync(election, cancellation);
        TransactionStatusDto status =
            await new Confirmation(node, time).WaitAsync(txid, options.Depth, options.Patience, cancellation)
            ?? throw new CliException(
                ExitCode.Failed, $"an election or ballot named '{options.Election}' already exists.");
        return status.Height ?? 0;
    }

    /// <summary>Looks where the ballots are that this session has cast.</summary>
    /// <returns>Those that are somewhere else than they were.</returns>
    public async Task<IReadOnlyList<CastBallot>> LookAsync(CancellationToken cancellation)
    {
        await _turn.WaitAsync(cancellation);
        try
        {
            List<CastBallot> moved = [];
            foreach (CastBallot ballot in _cast)
            {
                if (await ballot.LookAsync(node, cancellation))
                {
                    moved.Add(ballot);
                }
            }

            return moved;
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>The ballots that this session has cast.</summary>
    public IReadOnlyList<CastBallot> Cast => _cast;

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
                return VoteOutcome.Refused(fault.Message.TrimEnd('.'));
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

    private async Task<VoteOutcome> WaitAsync(CastBallot cast, CancellationToken cancellation)
    {
        long start = time.GetTimestamp();
        try
        {
            while (true)
            {
                TransactionStatusDto? status = await new Confirmation(node, time).WaitAsync(
                    cast.Txid, options.Depth, options.Patience - time.GetElapsedTime(start), cancellation);
                if (status is { Height: { } height })
                {
                    cast.Place(height);
                    await KeepAsync(cast);
                    return VoteOutcome.Counted(cast.Txid, height);
                }

                await RecoverAsync(cast, cancellation);
                if (cast.State == BallotState.Replaced)
                {
                    return VoteOutcome.Refused(cast.Reason);
                }
            }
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
            await cast.RecoverAsync(node, cancellation);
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
