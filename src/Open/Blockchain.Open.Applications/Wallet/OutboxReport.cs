using Blockchain.Open.Applications.Checks;
using Blockchain.Open.Core;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Wallet;

/// <summary>Reports what has become of the transactions that earlier commands sent or saw confirmed. It submits
/// nothing, and a failing node does not change the command's result.</summary>
internal sealed class OutboxReport(INodeApi node, BlockHash network, OutboxContext context)
{
    // By then, a transaction has also expired from the mempools that had it.
    private static readonly TimeSpan ReminderPeriod = TimeSpan.FromHours(OpenLimits.PoolHours);
    private static readonly TransactionStatus Unchecked = new(TransactionState.Unknown, "the node did not answer");
    private readonly SentStore _store = new(context.Data, network);
    private readonly StatusProbe _probe = new(node);

    /// <summary>The node's address, for advice.</summary>
    public string? NodeName { get; init; } = NodeAccess.AddressOf(node);

    /// <summary>Whether <see cref="WarnAsync"/> names every transaction that is not in a block.</summary>
    public bool ListsUnconfirmed { get; init; }

    /// <summary>False for a command that is about to send, which may itself make that advice unsafe.</summary>
    public bool AdvisesResend { get; init; } = true;

    /// <summary>Warns about transactions that the node lacks, and notes those that it has again.</summary>
    /// <param name="skipped">Transactions that the caller reports itself.</param>
    public async Task<IReadOnlyList<CheckedTransaction>> WarnAsync(
        string topic, IEnumerable<TransactionId> skipped, CancellationToken cancellation)
    {
        CheckedTransaction[] all = await CheckAsync(topic, [.. skipped], [], cancellation);
        foreach (CheckedTransaction each in all.Where(each => each.IsRecent && each.Status != Unchecked))
        {
            // The loss of a confirmed transaction has its own warning.
            bool isNews = each.Status.IsAtNode ? !each.Sent.WasAtNode : !each.Sent.WasConfirmed;
            if (isNews || (ListsUnconfirmed && each.Status.Height is null))
            {
                Tell(each, all);
            }
        }

        Save(all, acknowledges: false);
        return [.. all.Where(each => each.Status != Unchecked || each.Sent.State != TransactionState.Confirmed)];
    }

    /// <summary>Lists the payments of a wallet that its proven history lacks.</summary>
    public async Task<IReadOnlyList<CheckedTransaction>> ListAsync(
        Address owner, CheckedAccount found, (string Name, INodeApi Api)[] others, CancellationToken cancellation)
    {
        OwnPayment[] payments = [.. found.Account.Payments.Where(each => each.Transaction is Transaction.Payment)];
        ConfirmedLog log = new(context.Data, network, $"{owner}");
        foreach (OwnPayment payment in payments.TakeLast(ConfirmedLog.Capacity))
        {
            log.Add(payment.Transaction, payment.Height);
        }

        _probe.Provide(owner, payments);
        _probe.Others = others;
        Dictionary<TransactionId, TransactionStatus> proven =
            payments.ToDictionary(each => each.Id, each => TransactionStatus.InBlock(each.Height, found.Height));
        CheckedTransaction[] all = await CheckAsync($"{owner}", [], proven, cancellation);
        CheckedTransaction[] listed =
            [.. all.Where(each => !proven.ContainsKey(each.Sent.Id) && (each.IsRecent || each.Status.IsAtNode))];
        foreach (CheckedTransaction each in all.Where(each => !each.Sent.IsAcknowledged && each.Status.IsAtNode)
            .Union(listed))
        {
            Tell(each, all);
        }

        Save(all, acknowledges: true);
        return listed;
    }

    private async Task<CheckedTransaction[]> CheckAsync(
        string topic, HashSet<TransactionId> skipped, Dictionary<TransactionId, TransactionStatus> proven,
        CancellationToken cancellation)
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

        ConfirmedLog log = new(context.Data, network, topic);
        ConfirmedLog.Entry[] logged = log.Read();
        Transaction[] asked =
        [
            .. watched.Select(sent => sent.Transaction).Concat(logged.Select(entry => entry.Transaction))
                .Where(each => !skipped.Contains(each.Id) && !proven.ContainsKey(each.Id)),
        ];
        Dictionary<TransactionId, TransactionStatus>? found = asked.Length == 0
            ? []
            : await AskAsync(asked, log, logged, cancellation).OrNullOnFailureAsync(cancellation);
        return [.. watched.Select(Check)];

        CheckedTransaction Check(SentTransaction sent)
        {
            TransactionStatus status =
                sent.Interpret(proven.GetValueOrDefault(sent.Id) ?? found?[sent.Id] ?? Unchecked);
            return new(sent, status, IsRecent: status.State != sent.State || !IsOld(sent));
        }

        bool IsOld(SentTransaction sent) => context.Time.GetUtcNow() - sent.Since > ReminderPeriod;
    }

    private async Task<Dictionary<TransactionId, TransactionStatus>> AskAsync(
        Transaction[] asked, ConfirmedLog log, ConfirmedLog.Entry[] logged, CancellationToken cancellation)
    {
        NodeInfoDto info = await node.GetStatusAsync(cancellation);
        NetworkPin.Require(info, network);
        Dictionary<TransactionId, TransactionStatus> found =
            await _probe.FindAllAsync(asked, info.Height, cancellation);
        foreach (ConfirmedLog.Entry entry in info.Syncing ? [] : logged)
        {
            if (found.GetValueOrDefault(entry.Transaction.Id) is not { Height: null } status)
            {
                continue;
            }

            bool isBehind = info.Height < entry.Height;
            string news = isBehind
                ? $"the node's chain ends at block {info.Height}. The node may be behind"
                : $"is no longer confirmed: {status.Reason ?? "it is back in the mempool"}";
            context.Tell($"Warning: {entry.Transaction.Label()} was in block {entry.Height}, but {news}.");
            if (!status.IsAtNode && !isBehind)
            {
                log.Remove(entry.Transaction.Id);
            }
        }

        return found;
    }

    private void Tell(CheckedTransaction each, CheckedTransaction[] all)
    {
        (SentTransaction sent, TransactionStatus status, _) = each;
        string line = $"{(status.IsAtNode ? "Note" : "Warning")}: {sent.Name} {status.Text}.";
        if (all.FirstOrDefault(other => other.Sent.Repeats.Contains(sent.Id)) is { } repeat)
        {
            line += $" It was repeated as transaction {repeat.Sent.Id}, which {repeat.Status.Text}.";
        }
        else if (all.FirstOrDefault(other => other.Status.IsAtNode && sent.Repeats.Contains(other.Sent.Id)) is { } one)
        {
            line += $" It repeats transaction {one.Sent.Id}, which {one.Status.Text}.";
        }
        else if (AdvisesResend && status.State is TransactionState.Missing or TransactionState.Unknown)
        {
            line += $" {context.AdviseResend(sent.Transaction, NodeName)}";
        }

        context.Tell(line);
    }

    private void Save(CheckedTransaction[] all, bool acknowledges)
    {
        List<(TransactionId, TransactionState, bool)> changes = [];
        foreach ((SentTransaction sent, TransactionStatus status, _) in all.Where(each => each.Status != Unchecked))
        {
            bool isNews = acknowledges && status.IsAtNode && !sent.IsAcknowledged;
            if (status.State == sent.State && sent.Since is not null && !isNews)
            {
                continue;
            }

            changes.Add((sent.Id, status.State, isNews));
            if (status.Height is { } height)
            {
                new ConfirmedLog(context.Data, network, sent.Request.Topic).Add(sent.Transaction, height);
            }
        }

        if (changes.Count > 0)
        {
            context.Try(() => _store.Update(changes, context.Time.GetUtcNow()));
        }
    }
}
