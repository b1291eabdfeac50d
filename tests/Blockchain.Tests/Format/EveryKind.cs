using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Tests.Audit;
using Blockchain.Tests.Fuzzing;

namespace Blockchain.Tests.Format;

/// <summary>The ledger of <see cref="Vectors"/>, which has every kind of signature, and forgeries of it.</summary>
internal static class EveryKind
{
    public static IReadOnlyList<Block> Blocks { get; } = [.. Samples.AllFormats];

    /// <summary>The indexes of the blocks that carry a signature.</summary>
    public static int[] Signed { get; } =
    [
        .. Enumerable.Range(0, Blocks.Count)
            .Where(i => Blocks[i] is { Signer: not null } and not Block.Payment { Owner: null }),
    ];

    /// <summary>The ledger with one bit changed in the signature of each of these blocks.</summary>
    public static Block[] Forged(params int[] indexes) =>
        [.. Blocks.Select((block, i) => indexes.Contains(i) ? Forged(block) : block)];

    public static List<Hash> HashesOf(IReadOnlyList<Block> blocks) =>
        SampleLedger.HashesOf(blocks.Select(block => block.Canonical.ToArray()));

    public static Checkpoint CheckpointOf(IReadOnlyList<Block> blocks, int index, string signer = "bank")
    {
        List<Hash> hashes = HashesOf(blocks);
        Hash digest = Checkpoint.Digest(hashes[0], index, hashes[index]);
        return new Checkpoint(index, hashes[index], Vectors.TestKey.Of(signer).Sign(digest));
    }

    private static Block Forged(Block block)
    {
        byte[] signature = new byte[Signature.Size];
        block.GetRequiredSignature(Hash.Empty, [block])!.Signature.CopyTo(signature);
        byte[] bytes = block.Canonical.ToArray();
        bytes[bytes.AsSpan().IndexOf(signature) + Signature.Size - 1] ^= 1;
        return Block.Decode(bytes);
    }
}
