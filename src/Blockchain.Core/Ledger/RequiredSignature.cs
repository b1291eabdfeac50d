using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>The signature that authorizes a block, or all blocks of a request.</summary>
public sealed record RequiredSignature(Hash Digest, Signature Signature)
{
    /// <summary>Verifies it with the key that <see cref="BlockGroup.FindKey"/> gives.</summary>
    public bool IsValid(PublicKey? key, ISignatureScheme signatures) =>
        key is { } known && signatures.Verify(known, Digest, Signature);
}
