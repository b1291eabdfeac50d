namespace Blockchain.Core.Ledger;

/// <summary>The apply rule: the check that every request passes before the bank appends it, whether it comes from the
/// holder of the lock or from a client's chain during recovery.</summary>
internal static class RequestAdmission
{
    /// <summary>Why a request cannot come next; null if it can.</summary>
    /// <param name="client">The client whose key the signature was checked against.</param>
    /// <param name="format">The format that its blocks have, or would get.</param>
    public static Refusal? Check(
        LedgerState ledger, int client, SignedRequest request, bool signatureHolds, byte format,
        ProtocolRules rules = ProtocolRules.All)
    {
        if (rules.HasFlag(ProtocolRules.Dedup) && RepeatsAnId(ledger, request))
        {
            return Refusal.PartlyKnown;
        }

        if (rules.HasFlag(ProtocolRules.Epoch) && request.Epoch != ledger.Epoch)
        {
            return Refusal.Epoch;
        }

        if (format > ledger.Format)
        {
            // New requests never use format 1: they wait for the view that raises the format.
            return Refusal.Recovering;
        }

        if (rules.HasFlag(ProtocolRules.Epoch) && !ledger.IsMember(client))
        {
            return Refusal.NotMember;
        }

        if (!signatureHolds || request.Token.Client != client || request.Transfers.Any(t => t.Signer != client))
        {
            return Refusal.BadSignature;
        }

        if (request.Transfers.Any(transfer => transfer.Terms?.Format > format)
            || !AtomicBatch.IsWellFormed(request.Transfers))
        {
            return Refusal.Malformed;
        }

        if (rules.HasFlag(ProtocolRules.Fence) && request.Token <= ledger.LastKey.Token)
        {
            return Refusal.Stale;
        }

        return request.Token.Clock > ClockRange.LimitAfter(ledger.LastKey.Token.Clock) ? Refusal.ClockTooFar : null;
    }

    private static bool RepeatsAnId(LedgerState ledger, SignedRequest request)
    {
        HashSet<TransferId> ids = new(request.Transfers.Count);
        return request.Transfers.Any(transfer => !ids.Add(transfer.Id) || ledger.TryFind(transfer.Id, out _, out _));
    }
}
