using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>A block with the hashes that it got when it was inserted. A re-sort may change them later.</summary>
public readonly record struct InsertedBlock(Block Block, long Index, Hash Previous, Hash Hash);
