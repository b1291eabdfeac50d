using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Core.Protocol.Client;

/// <summary>The open request of a client, and how far it has come.</summary>
/// <param name="Token">Its place in the order.</param>
internal sealed record OwnRequest(int Epoch, Token Token, IReadOnlyList<Transfer> Transfers)
{
    /// <summary>Whether it is waiting for its <see cref="TopUp"/>, and so cannot be signed yet.</summary>
    public bool IsOpen { get; init; }

    /// <summary>The last of its transfers, which its REQUEST did not carry.</summary>
    public IReadOnlyList<Transfer> Added { get; private init; } = [];

    /// <summary>The client's signature, once it is there.</summary>
    public Signature? Signature { get; set; }

    /// <summary>Whether the critical section has been entered.</summary>
    public bool HasEntered { get; set; }

    /// <summary>Whether it went to the bank by rule 20, instead of entering the critical section.</summary>
    public bool IsSentAhead { get; set; }

    /// <summary>The request before it in the queue when it was last sent ahead; null for none.</summary>
    public Token? Predecessor { get; set; }

    /// <summary>Whether it waits only for the bank's answer.</summary>
    public bool AwaitsBank => HasEntered || IsSentAhead;

    /// <summary>Whether one of its transfers was cancelled, so that the bank must never receive it.</summary>
    public bool IsWithdrawn { get; set; }

    /// <summary>When the bank was last asked.</summary>
    public long AskedMs { get; set; }

    /// <summary>The same request with its final transfers.</summary>
    public OwnRequest Close(IReadOnlyList<Transfer> added)
    {
        Invariant.Holds(IsOpen && Signature is null, "a request is topped up once, before it is signed");
        return this with { IsOpen = false, Transfers = [.. Transfers, .. added], Added = added };
    }

    /// <summary>The request for the bank.</summary>
    public SignedRequest Signed()
    {
        Invariant.Holds(AwaitsBank, "a request goes to the bank only when its place in the order is fixed");
        Invariant.Holds(!IsWithdrawn, "a request with a cancelled transfer never goes to the bank");
        return new SignedRequest(Epoch, Token, Transfers, Signature!.Value);
    }
}
