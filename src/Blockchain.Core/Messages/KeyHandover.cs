using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Core.Messages;

/// <summary>A signed key change. Its client keeps it and sends it with every join, because a restored bank may have
/// lost it, and the old private key is gone by then.</summary>
/// <param name="From">The key that signed it.</param>
public sealed record KeyHandover(PublicKey From, NewKey To)
{
    /// <summary>The latest handovers of a join that are validly signed and lead to its key, oldest first.</summary>
    public static IReadOnlyList<KeyHandover> Verified(JoinRequest request, Hash ledger, ISignatureScheme signatures)
    {
        List<KeyHandover> verified = [];
        PublicKey key = request.PublicKey;
        foreach (KeyHandover each in request.KeyHandovers.Reverse().Take(Limits.KeyHandovers))
        {
            if (each.To.PublicKey != key || each.To.Signature == default || !signatures.Verify(
                each.From, Block.KeyChange.Digest(ledger, each.To.Account, key), each.To.Signature))
            {
                break;
            }

            verified.Insert(0, each);
            key = each.From;
        }

        return verified;
    }

    /// <summary>The first key change that the ledger lacks on the way to a join's key; null if the handovers do not
    /// start from an account's current key. They must have been verified.</summary>
    public static NewKey? FindMissing(JoinRequest request, LedgerState ledger) =>
        !ledger.HasKey(request.PublicKey)
        && request.KeyHandovers.LastOrDefault(each => ledger.HasKey(each.From)) is { } next
        && ledger.FindOwner(next.From)?.Id == next.To.Account
            ? next.To
            : null;
}
