using Blockchain.Open.Applications.Checks;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Wallet;

/// <summary>Asks a node for the status of transactions, without submitting them. It caches what it reads, so use one
/// for a single check.</summary>
internal sealed class StatusProbe(INodeApi node)
{
    private const int MostSingleQueries = 8;
    private readonly Dictionary<Address, IReadOnlyList<OwnPayment>> _histories = [];
    private readonly Dictionary<TransactionId, TransactionStatus> _longLost = [];
    private int? _maturity;

    /// <summary>Further nodes, by name, to ask about a transaction that is missing.</summary>
    public IReadOnlyList<(string Name, INodeApi Api)> Others { get; set; } = [];

    /// <summary>Spares the queries for the cause if the node still lacks this transaction. They would otherwise slow
    /// every command for good.</summary>
    public void AssumeStill(TransactionId id, TransactionState state) =>
        _longLost[id] = new(state, "it was reported days ago");

    /// <summary>Saves reading a history that the caller already has.</summary>
    public void Provide(Address owner, IReadOnlyList<OwnPayment> history) => _histories[owner] = history;

    /// <param name="tip">The height of the node's chain.</param>
    public async Task<Dictionary<TransactionId, TransactionStatus>> FindAllAsync(
        IEnumerable<Transaction> transactions, int tip, CancellationToken cancellation)
    {
        Dictionary<string, Transaction> open =
            transactions.DistinctBy(each => each.Id).ToDictionary(each => $"{each.Id}");
        Dictionary<TransactionId, TransactionStatus> found = [];
        foreach (ProvenDto proven in await ReadProofsAsync(open.Keys, cancellation))
        {
            Settle(proven.Proof.Txid, TransactionStatus.InBlock(proven.Proof.Height, tip));
        }

        if (open.Count > MostSingleQueries || _longLost.Count > 0)
        {
            TransactionsDto mempool = await node.GetPendingAsync(cancellation);
            Array.ForEach(mempool.Transactions, each => Settle(each.Txid, TransactionStatus.Pending));
        }

        foreach (Transaction transaction in open.Values)
        {
            found[transaction.Id] = await FindAsync(transaction, cancellation);
        }

        return found;

        void Settle(string id, TransactionStatus status)
        {
            if (open.Remove(id, out Transaction? transaction))
            {
                found[transaction.Id] = status;
            }
        }
    }

    public async Task<TransactionStatus> FindAsync(Transaction transaction, CancellationToken cancellation)
    {
        if (_longLost.TryGetValue(transaction.Id, out TransactionStatus? assumed))
        {
            return FindDoubleSpend(transaction) ?? assumed;
        }

        if (await node.FindTransactionAsync($"{transaction.Id}", cancellation) is { } found)
        {
            return TransactionStatus.Of(found);
        }

        TransactionStatus? explained = transaction switch
        {
            Transaction.Payment payment => await ExplainAsync(payment, cancellation),
            Transaction.Ballot ballot => await ExplainAsync(ballot, cancellation),
            Transaction.Election opening => await ExplainAsync(opening, cancellation),
            _ => null,
        };
        if (explained?.State != TransactionState.Dropped)
        {
            // Another node's mempool does not help a transaction that this chain cannot take.
            TransactionStatus? elsewhere = await FindElsewhereAsync(transaction.Id, cancellation);
            explained = elsewhere is { IsAtNode: false } ? elsewhere : explained ?? elsewhere;
        }

        return explained ?? Missing("it is in neither the chain nor the mempool, but other nodes may still have it");
    }

    private static TransactionStatus Missing(string reason) => new(TransactionState.Missing, reason);

    private static TransactionStatus Dropped(string reason) => new(TransactionState.Dropped, reason);

    private async Task<TransactionStatus?> FindElsewhereAsync(TransactionId id, CancellationToken cancellation)
    {
        foreach ((string name, INodeApi other) in Others)
        {
            if (await other.FindTransactionAsync($"{id}", cancellation).OrNullOnFailureAsync(cancellation) is { } found)
            {
                return found.Height is { } height
                    ? Missing($"the chain shown here lacks it, but {name} has it in block {height}")
                    : TransactionStatus.Pending with { Holder = name };
            }
        }

        return null;
    }

    private TransactionStatus? FindDoubleSpend(Transaction payment)
    {
        HashSet<OutPoint> sources = [.. payment.Sources()];
        OwnPayment? other = _histories.Values.SelectMany(history => history)
            .FirstOrDefault(each => each.Id != payment.Id && sources.Overlaps(each.Transaction.Sources()));
        if (other is null)
        {
            return null;
        }

        string same = other.Transaction.Outputs.Contains(payment.Outputs[0])
            ? ", and paid the same amount to the same payee"
            : string.Empty;
        return Dropped($"transaction {other.Id} in block {other.Height} spent the same coins{same}");
    }

    private async Task<TransactionStatus?> ExplainAsync(Transaction.Payment payment, CancellationToken cancellation)
    {
        foreach (Address owner in payment.Inputs.Select(input => Address.Of(input.Key)))
        {
            _histories[owner] = _histories.GetValueOrDefault(owner) ?? await ReadOutgoingAsync(owner, cancellation);
        }

        if (FindDoubleSpend(payment) is { } dropped)
        {
            return dropped;
        }

        _maturity ??= (await node.GetInfoAsync(cancellation)).CoinbaseMaturity;
        foreach (TransactionId id in payment.Sources().Select(source => source.Transaction).Distinct())
        {
            TransactionStatusDto? source = await node.FindTransactionAsync($"{id}", cancellation);
            if (source is null)
            {
                return Missing($"its coins came from transaction {id}, which is not on the node's chain");
            }

            if (source.Transaction.Kind == "coinbase" && source.Confirmations < _maturity)
            {
                return Missing("it spends a block reward that is not mature on the node's chain");
            }
        }

        return null;
    }

    private async Task<TransactionStatus?> ExplainAsync(Transaction.Election opening, CancellationToken cancellation)
    {
        ElectionDto? election = await node.FindElectionAsync(opening.Name, cancellation);
        return election is { Txid: not null } or { Ballots: > 0 } && election.Txid != $"{opening.Id}"
            ? Dropped("an election or ballot with this name came first; choose another name")
            : null;
    }

    private async Task<TransactionStatus?> ExplainAsync(Transaction.Ballot ballot, CancellationToken cancellation)
    {
        BallotDto? other = await node.GetBallotAsync(ballot.ElectionName, ballot.Voter, cancellation).OrNullAsync();
        if (other is not null && other.Txid != $"{ballot.Id}")
        {
            return other.Status == TransactionStatusDto.Confirmed
                ? Dropped("another ballot of this voter was first")
                : Missing("the mempool has another ballot of this voter, and whichever is mined first will count");
        }

        if ((await node.FindElectionAsync(ballot.ElectionName, cancellation))?.Txid is not { } id)
        {
            return null;
        }

        TransactionDto? opening = (await node.FindTransactionAsync(id, cancellation))?.Transaction;
        if (opening?.Roll is { Length: > 0 } roll && !roll.Contains(new VoterDto(ballot.Voter, ballot.Key.ToString())))
        {
            return Dropped("the election's roll does not have this voter and key");
        }

        return opening?.Choices is { Length: > 0 } choices && !choices.Contains(ballot.Choice)
            ? Dropped(Refusal.UnknownChoice.Describe())
            : null;
    }

    private async Task<OwnPayment[]> ReadOutgoingAsync(Address owner, CancellationToken cancellation)
    {
        List<string> ids = await node.GetOutgoingIdsAsync(owner, cancellation);
        List<ProvenDto> proofs = await ReadProofsAsync(ids, cancellation);
        return [.. proofs.Select(each => new OwnPayment(NodeAccess.Decode(each), each.Proof.Height, 0))];
    }

    private async Task<List<ProvenDto>> ReadProofsAsync(IEnumerable<string> ids, CancellationToken cancellation)
    {
        List<ProvenDto> proofs = [];
        foreach (string[] page in ids.Chunk(NodeLimits.BlockPage))
        {
            proofs.AddRange((await node.GetProofsAsync(string.Join(',', page), cancellation)).Proofs);
        }

        return proofs;
    }
}
