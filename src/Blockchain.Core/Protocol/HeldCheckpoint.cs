using Blockchain.Core.Ledger;

namespace Blockchain.Core.Protocol;

/// <summary>A checkpoint that the bank signed and a client presented, for a block that the ledger does not have.
/// </summary>
/// <param name="Holder">The client's name. The ledger may have no such account.</param>
public sealed record HeldCheckpoint(string Holder, Checkpoint Checkpoint)
{
    public BlockRef Block => new(Checkpoint.Index, Checkpoint.Hash);

    /// <summary>The first block of that history that is not in the ledger; null until a client has reported it.
    /// </summary>
    public BlockRef? Divergence { get; init; }
}
