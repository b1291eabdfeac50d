using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>Identifies a block, and with it the history that leads to it. No ledger holds the default value.</summary>
public readonly record struct BlockRef(long Index, Hash Hash);
