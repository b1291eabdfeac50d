using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bank.Admin;

/// <summary>Chooses the deposits that share a view change. Use it only on the bank's loop.</summary>
internal sealed class DepositBatcher
{
    /// <summary>A payer waits while the bank signs a batch and the members verify it. The benchmarks' README
    /// has the measurements.</summary>
    public const int Size = 8;

    /// <summary>The size while nobody is in the lock group. It is below <see cref="Core.Limits.PushedBlocks"/>, so a
    /// follower that joins need not fetch the last batch.</summary>
    public const int IdleSize = 128;

    // The ledger's keyed deposits by their retyped key, so that a batch does not scan all of them.
    private readonly Dictionary<string, List<Transfer>> _earlier = [];
    private int _indexed;

    /// <summary>The leading requests that are new, allowed, and independent of each other.</summary>
    public List<OperatorOrder.Deposit> Take(BankProcess bank, IEnumerable<DepositRequest> requests)
    {
        Index(bank.Ledger.KeyedDeposits);
        List<OperatorOrder.Deposit> orders = [];
        HashSet<string> forms = [];
        foreach (DepositRequest request in requests.Take(bank.Ledger.Members.Count == 0 ? IdleSize : Size))
        {
            string form = KeyForms.Retyped(request.Key);
            if (request.Body.DryRun || request.Total is not null || (request.Key.Length > 0 && !forms.Add(form))
                || FindOrder(bank, request, _earlier.GetValueOrDefault(form) ?? []) is not { } order)
            {
                break;
            }

            orders.Add(order);
        }

        return orders;
    }

    private static OperatorOrder.Deposit? FindOrder(BankProcess bank, DepositRequest request, List<Transfer> earlier)
    {
        if (AccountLookup.Find(bank.Ledger, request.Body.Account, out _) is not { } account
            || request.Check(bank, account, earlier) is not { Repeats: null, Refusal: null })
        {
            return null;
        }

        return request.To(account);
    }

    private void Index(IReadOnlyList<Transfer> deposits)
    {
        for (; _indexed < deposits.Count; _indexed++)
        {
            string form = KeyForms.Retyped(deposits[_indexed].PaymentKey);
            _earlier.TryAdd(form, []);
            _earlier[form].Add(deposits[_indexed]);
        }
    }
}
