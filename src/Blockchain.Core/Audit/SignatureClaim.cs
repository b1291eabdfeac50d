using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Core.Audit;

/// <summary>
/// What a <see cref="BlockGroup"/> claims: that its signer signed it. Checking that costs more than all else about the
/// blocks and needs no others, so a host may check many side by side.
/// </summary>
/// <param name="Start">Index of the first block.</param>
/// <param name="Key">The signer's key at that block; null if the ledger has no such signer.</param>
/// <param name="Before">What the audit had counted when it made the claim.</param>
public sealed record SignatureClaim(
    long Start, IReadOnlyList<Block> Blocks, Hash Ledger, PublicKey? Key, AuditCounts Before)
{
    private long Last => Start + Blocks.Count - 1;

    /// <summary>Whether the signature verifies.</summary>
    public bool Holds(ISignatureScheme signatures) =>
        Blocks[0].GetRequiredSignature(Ledger, Blocks)!.IsValid(Key, signatures);

    /// <summary>The fault of a claim that does not hold.</summary>
    internal AuditFault ToFault() => new(Start, AuditFaultKind.BadSignature, Blocks[0] switch
    {
        Block.Payment { Key.Token: var token } => $"client {token.Client} did not sign request {token} as "
            + (Blocks.Count == 1 ? "this block records it" : $"the blocks {Start} to {Last} record it"),
        Block.KeyChange change => $"the new key of account {change.Account} is not signed with the previous key",
        var block => $"the signature of this {block.Kind} block is invalid",
    });
}

/// <summary>What an audit counts among the good blocks.</summary>
public readonly record struct AuditCounts(long Transfers, int Accounts, Money Total)
{
    internal Money Deposits { get; init; }

    internal Money Withdrawals { get; init; }

    internal byte Format { get; init; }
}
