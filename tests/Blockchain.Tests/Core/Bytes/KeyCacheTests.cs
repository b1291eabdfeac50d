using System.Collections.Concurrent;
using System.Security.Cryptography;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Audit;

namespace Blockchain.Tests.Core.Bytes;

public sealed class KeyCacheTests
{
    private readonly ConcurrentQueue<FakeKey> _imported = [];

    [Fact]
    public void The_keys_of_the_largest_import_are_each_imported_once()
    {
        EcdsaP256 scheme = new() { Import = Import };
        int[] signers = [.. Enumerable.Range(0, Limits.ImportedAccounts)];

        Verify(scheme, [.. signers, .. signers]);

        _imported.Count.Should().Be(signers.Length);
    }

    [Fact]
    public void A_full_cache_disposes_only_the_least_recently_used_key()
    {
        EcdsaP256 scheme = new() { Import = Import, Keys = new KeyCache(3) };

        Verify(scheme, [1, 2, 3, 1, 4, 3, 1]);

        _imported.Select(key => key.Disposals).Should().Equal(0, 1, 0, 0);
    }

    [Fact]
    public void A_validated_key_is_not_imported_again()
    {
        EcdsaP256 scheme = new() { Import = Import };

        scheme.IsValid(KeyOf(1)).Should().BeTrue();
        Verify(scheme, [1]);

        _imported.Should().ContainSingle();
    }

    [Fact]
    public void A_spare_copy_is_evicted_before_another_signers_key()
    {
        EcdsaP256 scheme = new() { Import = Import, Keys = new KeyCache(3) };
        Verify(scheme, [1]);
        ECDsa inUse = scheme.Keys.Take(KeyOf(1))!;
        Verify(scheme, [1]);
        scheme.Keys.Return(KeyOf(1), inUse);

        Verify(scheme, [2, 1, 1, 3, 2]);

        _imported.Select(key => key.Disposals).Should().Equal(0, 1, 0, 0);
    }

    [Fact]
    public async Task Threads_share_one_capacity_and_never_a_key_in_use()
    {
        EcdsaP256 scheme = new() { Import = Import, Keys = new SharedKeyCache(8) };
        int[] signers = [.. Enumerable.Range(0, 12)];

        await Task.WhenAll(Enumerable.Range(0, 16).Select(seed => Task.Factory.StartNew(
            () => Verify(scheme, new Random(seed).GetItems(signers, 5_000)), CancellationToken.None,
            TaskCreationOptions.LongRunning, TaskScheduler.Default)));

        _imported.Count(key => key.Disposals == 0).Should().Be(8);
        _imported.Max(key => key.Disposals).Should().Be(1);
    }

    private static Hash DigestOf(int signer) => Hash.Of(BitConverter.GetBytes(signer));

    private static PublicKey KeyOf(int signer) => new(DigestOf(signer).Value, default);

    private static void Verify(EcdsaP256 scheme, int[] signers) =>
        signers.Count(signer => !scheme.Verify(KeyOf(signer), DigestOf(signer), default)).Should().Be(0);

    private FakeKey Import(ECParameters parameters)
    {
        FakeKey key = new(parameters.Q.X!);
        _imported.Enqueue(key);
        return key;
    }

    /// <summary>Accepts its own digest, unless it is disposed or another thread is using it.</summary>
    private sealed class FakeKey(byte[] digest) : ECDsa
    {
        private int _users;

        public int Disposals { get; private set; }

        public override byte[] SignHash(byte[] hash) => throw new NotSupportedException();

        public override bool VerifyHash(byte[] hash, byte[] signature)
        {
            Interlocked.Increment(ref _users);
            Thread.SpinWait(20);
            return Interlocked.Decrement(ref _users) == 0 && Disposals == 0 && hash.SequenceEqual(digest);
        }

        protected override void Dispose(bool disposing)
        {
            Disposals++;
            base.Dispose(disposing);
        }
    }
}
