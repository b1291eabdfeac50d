using Blockchain.Core.Bytes;

namespace Blockchain.Tests;

/// <summary>Verifies signatures, and counts how many.</summary>
internal sealed class CountingScheme : ISignatureScheme
{
    private readonly EcdsaP256 _scheme = new();

    public int Checks { get; private set; }

    public bool Verify(PublicKey key, Hash digest, Signature signature)
    {
        Checks++;
        return _scheme.Verify(key, digest, signature);
    }
}
