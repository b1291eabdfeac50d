using System.Security.Cryptography;

namespace Blockchain.Core.Bytes;

/// <summary>Keeps imported public keys, because an import costs as much as three verifications. It evicts the least
/// recently used one. Not thread-safe.</summary>
/// <remarks>A key is out of the cache while it is in use, so it is never disposed under its user. Simultaneous users
/// import a copy each, and every copy counts toward the capacity.</remarks>
public class KeyCache(int capacity)
{
    /// <summary>Room for the accounts of the largest import, and for copies. OpenSSL needs about 6 kB for each.
    /// </summary>
    public const int DefaultCapacity = Limits.ImportedAccounts + 2_000;

    // Both hold the same entries, oldest first. No list of copies is empty.
    private readonly LinkedList<Entry> _entries = [];
    private readonly Dictionary<PublicKey, List<LinkedListNode<Entry>>> _copies = [];

    /// <summary>Removes a key for the caller's exclusive use; null if it must be imported.</summary>
    /// <remarks>It takes the newest copy, so that spare ones age and are evicted.</remarks>
    public virtual ECDsa? Take(PublicKey key) => _copies.ContainsKey(key) ? Remove(key, ^1) : null;

    /// <summary>Adds a key that the caller has taken or imported, and no longer uses.</summary>
    public virtual void Return(PublicKey key, ECDsa verifier)
    {
        if (!_copies.TryGetValue(key, out List<LinkedListNode<Entry>>? copies))
        {
            _copies[key] = copies = [];
        }

        copies.Add(_entries.AddLast(new Entry(key, verifier)));
        if (_entries.Count > capacity)
        {
            Remove(_entries.First!.Value.Key, 0).Dispose();
        }
    }

    private ECDsa Remove(PublicKey key, Index copy)
    {
        List<LinkedListNode<Entry>> copies = _copies[key];
        LinkedListNode<Entry> node = copies[copy];
        _entries.Remove(node);
        copies.Remove(node);
        if (copies.Count == 0)
        {
            _copies.Remove(key);
        }

        return node.Value.Verifier;
    }

    private sealed record Entry(PublicKey Key, ECDsa Verifier);
}
