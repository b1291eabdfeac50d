using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>What the bank knows when it starts.</summary>
/// <param name="Ledger">Its stored ledger, replayed; empty for a new bank.</param>
/// <param name="LeaseMs">Silence after which a member is evicted, in milliseconds.</param>
/// <param name="ReadBlock">Reads a block that is durable, by index: needed when a request is repeated after its
/// turn.</param>
/// <param name="MayBeBackup">Whether the ledger may be an old copy: then each member may hold what it lacks.</param>
public sealed record BankState(
    LedgerState Ledger,
    PublicKey BankKey,
    Money Deposit,
    int LeaseMs,
    Func<long, Block> ReadBlock,
    bool MayBeBackup = false)
{
    /// <summary>The operator's stored policy. Its deposit is replaced by <see cref="Deposit"/>.</summary>
    public BankPolicy Policy { get; init; } = BankPolicy.Default;

    /// <summary>Signs an operator's order with the bank's key. Without it, the bank records no orders.</summary>
    public Func<Hash, Signature>? SignOrder { get; init; }

    /// <summary>The format that the bank begins a ledger in, and moves a stored one to. Simulations lower it to make an
    /// older ledger.</summary>
    public byte Format { get; init; } = Block.NewestFormat;

    /// <summary>The size limit of a view. Simulations lower it in order to reach it.</summary>
    public int MaxMembers { get; init; } = Limits.Members;

    /// <summary>How many blocks a client may lack when it enters a view. Simulations lower it too.</summary>
    public int MaxLag { get; init; } = Limits.PushedBlocks;
}

/// <summary>Where the bank stands.</summary>
public enum BankPhase
{
    /// <summary>Has started on a stored ledger and waits to hear whether its members know more than it does, for one
    /// lease at most. If the last view has no members, it waits for the first client, however long that
    /// takes.</summary>
    Gathering,

    /// <summary>Recovers blocks that it has lost.</summary>
    Restoring,

    /// <summary>Takes requests.</summary>
    Serving,

    /// <summary>A client holds a checkpoint that contradicts the ledger: no more writes.</summary>
    Alarmed,
}
