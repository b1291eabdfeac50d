namespace Blockchain.Core;

/// <summary>
/// The rules of the protocol that a simulation can take out one at a time, to show that its checkers notice
/// (`blockchain soak --without`). Everything that ships runs with <see cref="All"/>.
/// </summary>
[Flags]
public enum ProtocolRules
{
    /// <summary>Links deliver in order (rule 1).</summary>
    Fifo = 1,

    /// <summary>The bank refuses tokens that are not later than the last one applied (rule 7, STALE).</summary>
    Fence = 2,

    /// <summary>The bank refuses requests of another view (rule 7, EPOCH).</summary>
    Epoch = 4,

    /// <summary>The bank knows the transfers it has applied (rule 7, first sentence).</summary>
    Dedup = 8,

    /// <summary>A view is installed only with the chain up to its row (rule 10).</summary>
    Catchup = 16,

    /// <summary>A restarted client joins before it takes part (rule 11).</summary>
    Rejoin = 32,

    /// <summary>The ledger takes nothing from a bank after another one has taken it over (rule 15).</summary>
    OneBank = 64,

    /// <summary>Who is first in its queue waits for a later word from everybody (rule 5).</summary>
    Heard = 128,

    /// <summary>The protocol as designed.</summary>
    All = Fifo | Fence | Epoch | Dedup | Catchup | Rejoin | OneBank | Heard,

    /// <summary>The bank applies a pipelined request without waiting for its predecessor (rule 20). Compiled programs
    /// contain the value of <see cref="All"/>, so this rule is taken out by setting a flag instead of clearing one.
    /// </summary>
    NoPredecessor = 256,

    /// <summary>A client sends its stored transfers although the account has paid from another device. This rule too is
    /// taken out by setting a flag.</summary>
    NoHold = 512,
}
