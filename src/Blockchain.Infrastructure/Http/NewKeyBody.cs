using Blockchain.Core.Ledger;

namespace Blockchain.Infrastructure.Http;

/// <summary>What the owner of an account posts to give it another key.</summary>
/// <param name="Signature">By the account's key before, over <see cref="Block.KeyChange.Digest"/>.</param>
public sealed record NewKeyBody(int Account, string PublicKey, string Signature)
{
    /// <summary>The same as values.</summary>
    /// <exception cref="Core.Bytes.FormatFaultException">A field is not what its name says.</exception>
    public NewKey ToKey() => new(
        Parse.Number(Account, "account"), Parse.Key(PublicKey, "publicKey"), Parse.Signature(Signature, "signature"));
}
