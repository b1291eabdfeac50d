using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>The signature that authorizes a block, or all blocks of a request.</summary>
/// <param name="Signer">The account that must have signed, or <see cref="Limits.Bank"/>.</param>
public sealed record RequiredSignature(int Signer, Hash Digest, Signature Signature)
{
    /// <summary>Verifies it with the key that the signer has in the ledger before those blocks.</summary>
    public bool IsValid(LedgerState ledger, ISignatureScheme signatures) =>
        (Signer == Limits.Bank ? ledger.BankKey : ledger.Find(Signer)?.PublicKey) is { } key
        && signatures.Verify(key, Digest, Signature);
}
