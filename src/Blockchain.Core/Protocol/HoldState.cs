namespace Blockchain.Core.Protocol;

/// <summary>Whether a stored transfer is sent by itself, and if not, why.</summary>
public enum HoldState
{
    /// <summary>It is sent, or this client does not have it.</summary>
    None,

    /// <summary>The chain lacks its anchor, but may just be incomplete. The next view decides.</summary>
    Unchecked,

    /// <summary>The account has paid from another device, so it is held with the next view. Until then, an earlier
    /// request for it may still be valid.</summary>
    Due,

    /// <summary>Held, because its owner may have made the same payment from another device. It can be sent or
    /// canceled.</summary>
    PaidElsewhere,

    /// <summary>Held, because it was entered on another history. It can only be canceled.</summary>
    OtherHistory,
}
