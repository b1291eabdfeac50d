using System.Runtime.CompilerServices;
using Blockchain.Client.Receipts;
using Blockchain.Client.Service;
using Blockchain.Core;
using Blockchain.Core.Audit;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.AccountPage;

/// <summary>A running client's chain. Checkpoints come from the bank, which signs for exactly one block: with a later
/// checkpoint, a receipt would disclose the blocks in between.</summary>
internal sealed class OwnChainSource(RunningClient client) : IBlockSource
{
    public string Title => "the ledger";

    public async IAsyncEnumerable<RawBlock> ReadAsync(
        Action<AuditFault> fault, [EnumeratorCancellation] CancellationToken cancellation)
    {
        await client.Session.SyncAsync();
        long count = (await client.Application.Queries.StatusAsync()).Settled;
        for (long from = 0; from < count; from += Limits.FetchBlocks)
        {
            cancellation.ThrowIfCancellationRequested();
            int size = (int)Math.Min(Limits.FetchBlocks, count - from);
            foreach (StoredBlock stored in await client.Session.ReadBlocksAsync(from, size))
            {
                yield return new RawBlock(stored.Index, stored.Block.Canonical, null);
            }
        }
    }

    public Task<Checkpoint?> ReadCheckpointAsync(long? block, CancellationToken cancellation) =>
        Task.FromResult<Checkpoint?>(null);

    public async Task<Checkpoint?> RequestCheckpointAsync(long block, CancellationToken cancellation) =>
        WireConvert.ToCheckpoint(await client.Bank.GetCheckpointAtAsync(block, cancellation)).Checkpoint;
}
