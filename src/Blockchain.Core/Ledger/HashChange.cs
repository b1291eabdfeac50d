using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>A provisional block's hash before and after an earlier block was inserted.</summary>
public readonly record struct HashChange(long Index, Hash Before, Hash After);
