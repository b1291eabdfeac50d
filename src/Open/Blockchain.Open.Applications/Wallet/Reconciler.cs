using Blockchain.Open.Applications.Checks;
using Blockchain.Open.Core;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Wallet;

/// <summary>A transaction that was seen in a block, and that the node's chain lacks.</summary>
/// <param name="Tip">The height of the node's chain.</param>
internal sealed record Reversal(ConfirmedLog.Entry Entry, TransactionStatus Status, int Tip)
{
    public bool IsNodeBehind => Tip < Entry.Height;
}

/// <summary>What a node says of the stored transactions of a topic.</summary>
internal sealed record Findings(CheckedTransaction[] Sent, Reversal[] Reversals);

/// <summary>Compares one topic of <see cref="SentStore"/> and <see cref="ConfirmedLog"/> with a node, and updates both.
/// Saving is a separate step, because a change must be reported before it is stored as known.</summary>
internal sealed class Reconciler(INodeApi node, BlockHash network, OutboxContext context, string topic)
{
    // By then, a transaction has also expired from the mempools that had it.
    private static readonly TimeSpan ReminderPeriod = TimeSpan.FromHours(OpenLimits.PoolHours);
    private readonly SentStore _store = new(context.Data, network);
    private readonly StatusProbe _probe = new(node);
    private readonly ConfirmedLog _log = new(context.Data, network, topic);
    private Dictionary<TransactionId, TransactionStatus> _proven = [];

    /// <summary>The status of every transaction if the node fails.</summary>
    public static TransactionStatus Unchecked { get; } = new(TransactionState.Unknown, "the node did not answer");

    /// <summary>Logs a wallet's proven payments as confirmed, and uses them in the next check.</summary>
    /// <param name="others">Further nodes to ask about a missing transaction.</param>
    public void AddProven(Address owner, CheckedAccount found, (string Name, INodeApi Api)[] others)
    {
        OwnPayment[] payments = [.. found.Account.Payments.Where(each => each.Transaction is Transaction.Payment)];
        foreach (OwnPayment payment in payments.TakeLast(ConfirmedLog.Capacity))
        {
            _log.Add(payment.Transaction, payment.Height);
        }

        _probe.Provide(owner, payments);
        _probe.Others = others;
        _proven = payments.ToDictionary(each => each.Id, each => TransactionStatus.InBlock(each.Height, found.Height));
    }

    public bool IsProven(TransactionId id) => _proven.ContainsKey(id);

    public async Task<Findings> CheckAsync(HashSet<TransactionId> skipped, CancellationToken cancellationToken)
    {
        List<SentTransaction> stored = [];
        context.Try(() => stored = _store.Read(topic));
        SentTransaction[] watched =
        [
            .. stored.Where((sent, i) => !skipped.Contains(sent.Id) && (stored.Count - i <= ConfirmedLog.Capacity
                || sent.State is not (TransactionState.Confirmed or TransactionState.Dropped))),
        ];
        foreach (SentTransaction sent in watched.Where(sent => !sent.WasAtNode && IsOld(sent)))
        {
            _probe.AssumeStill(sent.Id, sent.State);
        }

        ConfirmedLog.Entry[] logged = _log.Read();
        Transaction[] asked =
        [
            .. watched.Select(sent => sent.Transaction).Concat(logged.Select(entry => entry.Transaction))
                .Where(each => !skipped.Contains(each.Id) && !_proven.ContainsKey(each.Id)),
        ];
        Answer? answer =
            asked.Length == 0 ? null : await AskAsync(asked, cancellationToken).OrNullOnFailureAsync(cancellationToken);
        return new([.. watched.Select(Check)], answer?.FindReversals(logged) ?? []);

        CheckedTransaction Check(SentTransaction sent)
        {
            TransactionStatus status =
                sent.Interpret(_proven.GetValueOrDefault(sent.Id) ?? answer?.Statuses[sent.Id] ?? Unchecked);
            return new(sent, status, IsRecent: status.State != sent.State || !IsOld(sent));
        }

        bool IsOld(SentTransaction sent) => context.Time.GetUtcNow() - sent.Since > ReminderPeriod;
    }

    public void Save(Findings findings)
    {
        (CheckedTransaction[] all, Reversal[] reversals) = findings;
        foreach (Reversal lost in reversals.Where(each => !each.Status.IsAtNode && !each.IsNodeBehind))
        {
            _log.Remove(lost.Entry.Transaction.Id);
        }

        List<(TransactionId, TransactionState, bool)> changes = [];
        foreach ((SentTransaction sent, TransactionStatus status, _) in all.Where(each => each.Status != Unchecked))
        {
            if (status.State == sent.State && sent.Since is not null)
            {
                continue;
            }

            changes.Add((sent.Id, status.State, false));
            if (status.Height is { } height)
            {
                _log.Add(sent.Transaction, height);
            }
        }

        if (changes.Count > 0)
        {
            context.Try(() => _store.Update(changes, context.Time.GetUtcNow()));
        }
    }

    private async Task<Answer> AskAsync(Transaction[] asked, CancellationToken cancellationToken)
    {
        NodeInfoDto info = await node.GetStatusAsync(cancellationToken);
        NetworkPin.Require(info, network);
        return new(info, await _probe.FindAllAsync(asked, info.Height, cancellationToken));
    }

    private sealed record Answer(NodeInfoDto Info, Dictionary<TransactionId, TransactionStatus> Statuses)
    {
        public Reversal[] FindReversals(ConfirmedLog.Entry[] logged) =>
        [
            .. logged
                .Where(each => !Info.Syncing && Statuses.GetValueOrDefault(each.Transaction.Id) is { Height: null })
                .Select(each => new Reversal(each, Statuses[each.Transaction.Id], Info.Height)),
        ];
    }
}
