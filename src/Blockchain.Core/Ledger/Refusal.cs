namespace Blockchain.Core.Ledger;

/// <summary>Why the bank gives a request no row. The numbers are part of the format.</summary>
public enum Refusal : byte
{
    /// <summary>The request was made under another view than the current one.</summary>
    Epoch = 1,

    /// <summary>The sender is no member of the current view.</summary>
    NotMember = 2,

    /// <summary>The signature is not the sender's, or a transfer pays from an account that is not the
    /// sender's.</summary>
    BadSignature = 3,

    /// <summary>A later token has been applied: the fence.</summary>
    Stale = 4,

    /// <summary>The transfer's id stands in the ledger with another content.</summary>
    Conflict = 5,

    /// <summary>Some of the transfers stand in the ledger and some do not, or they stand there in other company or in
    /// another order, or one stands twice in the request.</summary>
    PartlyKnown = 6,

    /// <summary>The bank has lost blocks and takes them back first, or waits after its start to hear whether it
    /// has.</summary>
    Recovering = 7,

    /// <summary>The token's clock is impossibly far ahead of the ledger's.</summary>
    ClockTooFar = 8,

    /// <summary>It holds only part of an atomic batch, or has terms that the ledger's format lacks.</summary>
    Malformed = 9,
}
