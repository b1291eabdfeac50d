using Blockchain.Core.Audit;
using Blockchain.Core.Ledger;

namespace Blockchain.Client.Receipts;

/// <summary>The blocks and checkpoints from which a receipt is made.</summary>
public interface IBlockSource
{
    string Title { get; }

    IAsyncEnumerable<RawBlock> ReadAsync(Action<AuditFault> fault, CancellationToken cancellation);

    /// <param name="block">The block that it should cover; null for the latest checkpoint.</param>
    Task<Checkpoint?> ReadCheckpointAsync(long? block, CancellationToken cancellation);

    /// <summary>Tries to get a checkpoint for a block that the source's own does not cover.</summary>
    Task<Checkpoint?> RequestCheckpointAsync(long block, CancellationToken cancellation);
}
