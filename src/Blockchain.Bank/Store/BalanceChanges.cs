using Blockchain.Core.Ledger;

namespace Blockchain.Bank.Store;

/// <summary>What a batch of blocks does to the accounts in all: one update of a balance per account, however many
/// transfers.</summary>
public sealed class BalanceChanges
{
    private readonly Dictionary<int, long> _minor = [];
    private readonly List<Block.Open> _opened = [];
    private readonly List<Block.KeyChange> _keys = [];

    /// <summary>Adds up the blocks.</summary>
    public BalanceChanges(IReadOnlyList<Block> blocks)
    {
        foreach (Block block in blocks)
        {
            Add(block);
        }
    }

    /// <summary>Accounts opened, with their deposits; <see cref="Minor"/> comes on top.</summary>
    public IReadOnlyList<Block.Open> Opened => _opened;

    /// <summary>New keys, in order.</summary>
    public IReadOnlyList<Block.KeyChange> Keys => _keys;

    /// <summary>Change in minor units by account, without those that end up at 0.</summary>
    public IEnumerable<KeyValuePair<int, long>> Minor =>
        _minor.Where(static change => change.Value != 0).OrderBy(static change => change.Key);

    private void Add(Block block)
    {
        if (block is Block.Open open)
        {
            // Its posting is the initial balance of the new row.
            _opened.Add(open);
            return;
        }

        if (block is Block.KeyChange change)
        {
            _keys.Add(change);
        }

        foreach (Posting posting in block.Postings)
        {
            _minor[posting.Account] = _minor.GetValueOrDefault(posting.Account) + posting.Amount.Minor;
        }
    }
}
