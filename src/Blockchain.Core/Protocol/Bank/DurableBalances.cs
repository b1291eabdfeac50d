using Blockchain.Core.Ledger;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>The balances after the durable blocks; those of the ledger itself may be ahead of the disk.</summary>
internal sealed class DurableBalances(IEnumerable<Account> accounts)
{
    private readonly List<long> _minor = [.. accounts.Select(account => account.Balance.Minor)];

    /// <summary>Number of accounts.</summary>
    public int Count => _minor.Count;

    /// <summary>The balance of an account; null when there is no such account.</summary>
    public Money? Find(int account) => account >= 1 && account <= Count ? new Money(_minor[account - 1]) : null;

    /// <summary>Takes the next durable block.</summary>
    public void Add(Block block)
    {
        if (block is Block.Open)
        {
            _minor.Add(0);
        }

        foreach (Posting posting in block.Postings)
        {
            _minor[posting.Account - 1] += posting.Amount.Minor;
        }
    }
}
