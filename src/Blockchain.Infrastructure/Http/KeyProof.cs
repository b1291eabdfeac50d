using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Infrastructure.Http;

/// <summary>A signed challenge, which takes the place of a client certificate at the web listener. A caller without a
/// key sends only the challenge, so that it too notices when another bank takes over the address.</summary>
public sealed record KeyProof(Hash Challenge, PublicKey? Key = null, Signature Signature = default)
{
    public const string Header = "Blockchain-Proof";

    public static KeyProof Sign(Hash bankPin, Hash challenge, KeyPair keys) =>
        new(challenge, keys.PublicKey, keys.Sign(Digest(bankPin, challenge, keys.PublicKey)));

    /// <returns>Null if the text is malformed.</returns>
    public static KeyProof? Read(string text)
    {
        string[] parts = text.Split('.');
        if (!Hash.TryParse(parts[0], out Hash challenge))
        {
            return null;
        }

        if (parts.Length == 1)
        {
            return new KeyProof(challenge);
        }

        return parts.Length == 3 && PublicKey.TryParse(parts[1], out PublicKey key)
            && Signature.TryParse(parts[2], out Signature signature)
            ? new KeyProof(challenge, key, signature)
            : null;
    }

    public bool IsSignedFor(Hash bankPin) =>
        Key is { } key && new EcdsaP256().Verify(key, Digest(bankPin, Challenge, key), Signature);

    public override string ToString() => Key is null ? $"{Challenge}" : $"{Challenge}.{Key}.{Signature}";

    private static Hash Digest(Hash bankPin, Hash challenge, PublicKey key)
    {
        CanonicalWriter writer = CanonicalWriter.Take();
        writer.Raw("blockchain/web/request/1"u8);
        writer.Hash(bankPin);
        writer.Hash(challenge);
        writer.Key(key);
        return writer.FinishHash();
    }
}
