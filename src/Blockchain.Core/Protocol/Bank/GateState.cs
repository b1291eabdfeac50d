namespace Blockchain.Core.Protocol.Bank;

/// <summary>Whether the bank may append blocks of its own, and if not, why.</summary>
public enum GateState
{
    /// <summary>The ledger is empty. The first tick creates it.</summary>
    NewLedger,

    /// <summary>The bank crashed or failed over, and waits for a member to report.</summary>
    Restart,

    /// <summary>The ledger was closed cleanly, so it could be an older copy. The bank waits for every member, up to a
    /// lease.</summary>
    PossibleCopy,

    /// <summary>The operator restored the ledger. The bank waits for every open account, with no timeout.</summary>
    ExplicitRestore,

    /// <summary>The bank is fetching blocks that a client holds and the ledger lacks.</summary>
    Recovering,

    /// <summary>There is nobody to wait for. The bank writes nothing until a client or a valid order arrives, because
    /// the first client may hold missing blocks.</summary>
    Idle,

    /// <summary>The bank appends.</summary>
    Serving,

    /// <summary>A checkpoint contradicts the ledger. The bank appends nothing until the operator resolves the fork.
    /// </summary>
    Alarm,
}
