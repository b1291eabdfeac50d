using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>A client that may hold blocks that the ledger lacks.</summary>
internal sealed record RecoverySource(int Client, PublicKey Key, BlockRef? Checkpoint)
{
    /// <summary>The length of its chain; null until a fetch has found the end.</summary>
    public long? Settled { get; set; }

    /// <summary>The join that proves its missing key changes; null for a client without any.</summary>
    public JoinRequest? Join { get; init; }

    public bool IsSuccessor => Join is not null;

    public (int, bool) Slot => (Client, IsSuccessor);

    public bool HasFailed { get; set; }

    public bool IsExhausted { get; set; }
}
