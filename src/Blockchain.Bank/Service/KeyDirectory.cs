using System.Collections.Concurrent;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Bank.Service;

/// <summary>The keys of the durable accounts. The bank's loop updates it; any thread may read it.</summary>
internal sealed class KeyDirectory
{
    private readonly ConcurrentDictionary<int, PublicKey> _keys = new();
    private readonly ConcurrentDictionary<PublicKey, int> _owners = new();

    /// <summary>Starts with the accounts of a stored ledger.</summary>
    public KeyDirectory(IEnumerable<Account> accounts)
    {
        foreach (Account account in accounts)
        {
            Set(account.Id, account.PublicKey);
        }
    }

    /// <summary>The key of an account; null if there is no such account.</summary>
    public PublicKey? Find(int account) => _keys.TryGetValue(account, out PublicKey key) ? key : null;

    /// <summary>Whether this is the current key of an account.</summary>
    public bool Contains(PublicKey key) => _owners.ContainsKey(key);

    /// <summary>Applies a durable block.</summary>
    public void Add(Block block)
    {
        if (block is Block.Open open)
        {
            Set(open.Account, open.PublicKey);
        }
        else if (block is Block.KeyChange change)
        {
            _owners.TryRemove(_keys[change.Account], out _);
            Set(change.Account, change.PublicKey);
        }
    }

    private void Set(int account, PublicKey key) => (_keys[account], _owners[key]) = (key, account);
}
