using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Audit;

namespace Blockchain.Client.Service;

/// <summary>Checks signatures as <see cref="EcdsaP256"/> does, but knows those again that the client itself has just
/// made: a check costs more than anything else that a client does for a transfer.</summary>
internal sealed class OwnSignatures(PublicKey self, ISignatureScheme? others = null) : ISignatureScheme
{
    // Requests are settled in order, soon after they are signed, and each once.
    private const int MostRemembered = 8;
    private readonly Queue<(Hash Digest, Signature Signature)> _made = new(MostRemembered);
    private readonly ISignatureScheme _others = others ?? SharedKeyCache.Scheme;

    /// <summary>Remembers what was signed with the client's key.</summary>
    public void Remember(Hash digest, Signature signature)
    {
        if (_made.Count == MostRemembered)
        {
            _made.Dequeue();
        }

        _made.Enqueue((digest, signature));
    }

    /// <inheritdoc/>
    public bool Verify(PublicKey key, Hash digest, Signature signature) =>
        (key == self && _made.Contains((digest, signature))) || _others.Verify(key, digest, signature);
}
