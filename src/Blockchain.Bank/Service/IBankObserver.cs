using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Bank.Service;

/// <summary>Is called on the bank's loop, so it must not wait, or keep what it is given.</summary>
public interface IBankObserver
{
    void OnEvent(BankEvent happened, Wording names);

    /// <summary>Gets new blocks, but not those that a restored bank recovers.</summary>
    /// <param name="balanceBefore">An account's balance before these blocks; null if it did not exist.</param>
    void OnDurable(IReadOnlyList<Block> blocks, Func<int, Money?> balanceBefore, Wording names);
}
