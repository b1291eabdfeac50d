using Blockchain.Infrastructure;
using Blockchain.Open.Core;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Wallet;

/// <summary>Chooses a payment's outputs in view of the wallet's earlier payments. Signing is deterministic, so the same
/// terms and outputs give the same transaction. That would merge two intended payments.</summary>
/// <param name="coins">What the node says can be spent. It lacks any earlier payment that uses one of them.</param>
internal sealed class PaymentPlan(SendOrder order, IReadOnlyList<Coin> coins)
{
    public static CliException NoOtherOutputs(SentTransaction earlier) => new(
        ExitCode.Failed,
        $"this attempt sent nothing. This node does not have the earlier {earlier.Name}. The new payment would spend "
            + "the same coins, so only one of the two could be confirmed. To resubmit the earlier payment, run 'wallet "
            + "resend' with its ID. If a second payment is really due, repeat this command after the first is "
            + "confirmed.");

    /// <returns>Null if the wallet cannot pay the amount.</returns>
    /// <exception cref="CliException">It would need the outputs of one with the same terms.</exception>
    public Selection? Choose(SendRequest request, IReadOnlyList<CheckedTransaction> earlier)
    {
        SentTransaction[] inDoubt = [.. earlier.Where(each => each.IsInDoubt).Select(each => each.Sent)];
        SentTransaction[] same = [.. inDoubt.Where(each => each.Request.HasTermsOf(request))];
        if (order.Amount is not null && Avoiding(SourcesOf(inDoubt)) is { } preferred)
        {
            return preferred;
        }

        if (Avoiding([]) is null)
        {
            return null;
        }

        return Avoiding(SourcesOf(same)) ?? throw NoOtherOutputs(
            same.Last(each => each.Transaction.Sources().Intersect(coins.Select(coin => coin.Source)).Any()));
    }

    /// <summary>Why <see cref="Choose"/> found nothing.</summary>
    public async Task<CliException> RefuseAsync(INodeApi node, Address own, CancellationToken cancellation)
    {
        FeeRule rule = new(order.Fee);
        if (order.Amount is { } amount && Selection.TryMake(coins, amount, rule, out _) == SelectionFault.TooManyCoins)
        {
            return new CliException(
                ExitCode.Failed,
                $"one transfer spends at most {OpenLimits.Inputs} coins, and the wallet has {coins.Count} small ones. "
                    + "Send a smaller amount, for example to its own address first.");
        }

        Coins needed = (order.Amount ?? new Coins(1)) + rule.Of(Math.Max(1, coins.Count), 1);
        Coins spendable = coins.Aggregate(Coins.Zero, (sum, coin) => sum + coin.Value);
        Coins balance = NodeAccess.ToCoins((await node.GetAddressAsync($"{own}", 0, 1, cancellation)).Balance);
        Coins leaving = balance > spendable ? await SumLeavingAsync(node, $"{own}", cancellation) : Coins.Zero;
        balance = balance > leaving ? balance - leaving : Coins.Zero;
        string locked = balance > spendable
            ? $" {Amounts.Text(balance - spendable)} more cannot be spent yet: it is in immature rewards or "
                + "unconfirmed transfers."
            : string.Empty;
        string advice = balance >= needed ? " Wait for more blocks." : " Send less, or wait for an incoming transfer.";
        return new CliException(
            ExitCode.Failed,
            $"the wallet can spend {Amounts.Text(spendable)}, but needs {Amounts.Text(needed)} including the fee."
                + locked + advice);
    }

    // The balance still includes what pending payments spend, of which only the change comes back.
    private static async Task<Coins> SumLeavingAsync(INodeApi node, string own, CancellationToken cancellationToken)
    {
        TransactionsDto mempool = await node.GetPendingAsync(cancellationToken);
        return NodeAccess.ToCoins(mempool.Transactions
            .Where(each => each.Inputs?.All(input => input.Address == own) == true)
            .Sum(each => each.Fee + each.Outputs?.Where(paid => paid.Address != own).Sum(paid => paid.Value)) ?? 0);
    }

    private static IEnumerable<OutPoint> SourcesOf(SentTransaction[] payments) =>
        payments.SelectMany(each => each.Transaction.Sources());

    private Selection? Avoiding(IEnumerable<OutPoint> reserved)
    {
        HashSet<OutPoint> used = [.. reserved];
        Coin[] free = [.. coins.Where(coin => !used.Contains(coin.Source))];
        if (order.Amount is not { } amount)
        {
            return Selection.OfAll(free, new FeeRule(order.Fee));
        }

        Selection.TryMake(free, amount, new FeeRule(order.Fee), out Selection? selection);
        return selection;
    }
}
