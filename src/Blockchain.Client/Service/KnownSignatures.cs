using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Audit;

namespace Blockchain.Client.Service;

/// <summary>Checks signatures as <see cref="EcdsaP256"/> does, but remembers those that the client has just made or
/// verified. A check costs more than anything else that it does for a transfer. On the loop only.</summary>
internal sealed class KnownSignatures(PublicKey self, ISignatureScheme? others = null) : ISignatureScheme
{
    // Requests settle in order and soon, so the oldest are no longer needed. One that is forgotten is checked again.
    private const int MostRemembered = 512;
    private readonly Queue<(PublicKey, Hash, Signature)> _order = new();
    private readonly HashSet<(PublicKey, Hash, Signature)> _valid = [];
    private readonly ISignatureScheme _others = others ?? SharedKeyCache.Scheme;

    /// <summary>Remembers what was signed with the client's key.</summary>
    public void Remember(Hash digest, Signature signature) => Add((self, digest, signature));

    /// <summary>Verifies a released request while the bank is flushing it. Otherwise a client that only watches would
    /// verify many at once, when it hears that they are durable, and keep the next payer waiting.</summary>
    public void VerifyAhead(LedgerChain chain, Token released)
    {
        IReadOnlyList<ProvisionalBlock> provisional = chain.Provisional;
        List<Block> request = [];
        for (int i = provisional.Count - 1; i >= 0 && provisional[i].Block.Key.Token == released; i--)
        {
            request.Add(provisional[i].Block);
        }

        request.Reverse();
        foreach (SignedMessage signed in PageSignatures.Collect(chain.Settled, [], request))
        {
            if (Verify(signed.Key, signed.Digest, signed.Signature))
            {
                Add((signed.Key, signed.Digest, signed.Signature));
            }
        }
    }

    /// <inheritdoc/>
    public bool Verify(PublicKey key, Hash digest, Signature signature) =>
        _valid.Contains((key, digest, signature)) || _others.Verify(key, digest, signature);

    private void Add((PublicKey, Hash, Signature) signed)
    {
        if (_valid.Add(signed))
        {
            _order.Enqueue(signed);
        }

        if (_order.Count > MostRemembered)
        {
            _valid.Remove(_order.Dequeue());
        }
    }
}
