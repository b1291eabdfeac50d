using System.Collections.Concurrent;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Bank.Service;

/// <summary>The keys of the durable accounts. The bank's loop updates it; any thread may read it.</summary>
internal sealed class KeyDirectory
{
    private readonly ConcurrentDictionary<int, PublicKey> _keys = new();
    private readonly ConcurrentDictionary<PublicKey, int> _owners = new();
    private volatile HashSet<int> _revoked = [];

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

    public bool IsRevoked(int account) => _revoked.Contains(account);

    /// <summary>Whether this is the current key of an account whose access is revoked.</summary>
    public bool IsRevoked(PublicKey key) => _owners.TryGetValue(key, out int account) && IsRevoked(account);

    public void Apply(BankPolicy policy, LedgerState ledger) => _revoked =
        [.. policy.Revoked.Select(ledger.FindNamed).OfType<Account>().Where(policy.IsRevoked).Select(each => each.Id)];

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
