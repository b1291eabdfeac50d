using Blockchain.Open.Applications.Checks;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Wallet;

/// <summary>Reports what has become of the transactions that earlier commands sent or saw confirmed. It submits
/// nothing, and a failing node does not change the command's result.</summary>
internal sealed class OutboxReport(INodeApi node, BlockHash network, OutboxContext context)
{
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
        Reconciler reconciler = new(node, network, context, topic);
        Findings findings = await reconciler.CheckAsync([.. skipped], cancellation);
        CheckedTransaction[] all = findings.Sent;
        Array.ForEach(findings.Reversals, Tell);
        foreach (CheckedTransaction each in all.Where(each => each.IsRecent && each.Status != Reconciler.Unchecked))
        {
            // The loss of a confirmed transaction has its own warning.
            bool isNews = each.Status.IsAtNode ? !each.Sent.WasAtNode : !each.Sent.WasConfirmed;
            if (isNews || (ListsUnconfirmed && each.Status.Height is null))
            {
                Tell(each, all);
            }
        }

        reconciler.Save(findings);
        return [.. all.Where(each =>
            each.Status != Reconciler.Unchecked || each.Sent.State != TransactionState.Confirmed)];
    }

    /// <summary>Lists the payments of a wallet that its proven history lacks.</summary>
    public async Task<IReadOnlyList<CheckedTransaction>> ListAsync(
        Address owner, CheckedAccount found, (string Name, INodeApi Api)[] others, CancellationToken cancellation)
    {
        Reconciler reconciler = new(node, network, context, $"{owner}");
        reconciler.AddProven(owner, found, others);
        Findings findings = await reconciler.CheckAsync([], cancellation);
        CheckedTransaction[] all = findings.Sent;
        Array.ForEach(findings.Reversals, Tell);
        CheckedTransaction[] listed =
            [.. all.Where(each => !reconciler.IsProven(each.Sent.Id) && (each.IsRecent || each.Status.IsAtNode))];
        foreach (CheckedTransaction each in all.Where(each => each.IsUnreported && each.IsRecent).Union(listed))
        {
            Tell(each, all);
        }

        reconciler.Save(findings);
        return listed;
    }

    private void Tell(Reversal reversal)
    {
        (ConfirmedLog.Entry entry, TransactionStatus status, int tip) = reversal;
        string news = reversal.IsNodeBehind
            ? $"the node's chain ends at block {tip}. The node may be behind"
            : $"is no longer confirmed: {status.Reason ?? "it is back in the mempool"}";
        context.Tell($"Warning: {entry.Transaction.Label()} was in block {entry.Height}, but {news}.");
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
}
