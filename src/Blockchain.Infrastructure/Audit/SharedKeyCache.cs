using System.Security.Cryptography;
using Blockchain.Core.Bytes;

namespace Blockchain.Infrastructure.Audit;

/// <summary>A key cache for any number of threads. They import and verify outside its lock.</summary>
public sealed class SharedKeyCache(int capacity) : KeyCache(capacity)
{
    private const int TabCapacity = 1_024;

    private readonly Lock _lock = new();

    /// <summary>The thread-safe scheme for a ledger's signatures, with the process's one large cache. Check an
    /// unauthenticated caller's key with a new <see cref="EcdsaP256"/>, so that it cannot evict members' keys.
    /// </summary>
    public static EcdsaP256 Scheme { get; } =
        new() { Keys = new SharedKeyCache(OperatingSystem.IsBrowser() ? TabCapacity : DefaultCapacity) };

    public override ECDsa? Take(PublicKey key)
    {
        lock (_lock)
        {
            return base.Take(key);
        }
    }

    public override void Return(PublicKey key, ECDsa verifier)
    {
        lock (_lock)
        {
            base.Return(key, verifier);
        }
    }
}
