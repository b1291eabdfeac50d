using Blockchain.Core.Ledger;

namespace Blockchain.Client.Files;

/// <summary>The result of replaying the first blocks of chain.log.</summary>
/// <param name="Offsets">The file offset of each of them.</param>
/// <param name="End">Where the last of them ends.</param>
internal sealed record ChainSnapshot(LedgerState Ledger, List<long> Offsets, long End);
