using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Bank.Store;

/// <summary>The part of a stored policy that records missing blocks and forks.</summary>
public sealed record StoredEvidence(
    StoredEvidence.Held?[] Missing, StoredEvidence.Held? Fork, StoredEvidence.Position?[] Abandoned)
{
    /// <summary>The evidence in a policy; null if it has none.</summary>
    public static StoredEvidence? Of(BankPolicy policy) => policy is { Missing: [], Fork: null, Abandoned: [] }
        ? null
        : new(
            [.. policy.Missing.Select(Write)], policy.Fork is { } fork ? Write(fork) : null,
            [.. policy.Abandoned.Select(Write)]);

    /// <exception cref="FormatFaultException">A field is invalid.</exception>
    public BankPolicy AddTo(BankPolicy policy) => policy with
    {
        Missing = [.. Missing.Select(Read)],
        Fork = Fork is null ? null : Read(Fork),
        Abandoned = [.. Abandoned.Select(Read)],
    };

    private static Position Write(BlockRef block) => new(block.Index, block.Hash.ToString());

    private static Held Write(HeldCheckpoint held) =>
        new(held.Holder, WireConvert.ToDto(held.Checkpoint)!, held.Divergence is { } first ? Write(first) : null);

    private static BlockRef Read(Position? block) =>
        new(Parse.Range(block?.Index ?? -1, "index"), Parse.Hash(block?.Hash, "hash"));

    private static HeldCheckpoint Read(Held? held) => held is null
        ? throw Parse.Fault("missing")
        : new(held.Holder, WireConvert.ToCheckpoint(held.Checkpoint))
        {
            Divergence = held.Divergence is null ? null : Read(held.Divergence),
        };

    public sealed record Position(long Index, string Hash);

    public sealed record Held(string Holder, CheckpointDto Checkpoint, Position? Divergence);
}
