using System.Security.Cryptography;
using Org.BouncyCastle.Crypto.Digests;
using Org.BouncyCastle.Crypto.EC;
using Org.BouncyCastle.Crypto.Parameters;
using Org.BouncyCastle.Crypto.Signers;
using Org.BouncyCastle.Math;
using Org.BouncyCastle.Math.EC.Multiplier;
using Org.BouncyCastle.Security;
using Org.BouncyCastle.Utilities;

namespace Blockchain.Browser;

/// <summary>ECDSA on P-256 with Bouncy Castle. Signatures are deterministic (RFC 6979).</summary>
internal sealed class ManagedEcdsa : ECDsa
{
    private const int ScalarBytes = 32;

    private static readonly ECDomainParameters P256 = new(CustomNamedCurves.GetByName("secp256r1"));

    private ECPublicKeyParameters? _public;
    private ECPrivateKeyParameters? _private;

    public ManagedEcdsa() => KeySizeValue = 8 * ScalarBytes;

    /// <summary>Called before each verification.</summary>
    public Action? Verifying { get; init; }

    private ECPublicKeyParameters Public => _public ?? throw new CryptographicException("there is no key");

    private ECPrivateKeyParameters Private => _private ?? throw new CryptographicException("there is no private key");

    public override void GenerateKey(ECCurve curve)
    {
        BigInteger secret =
            BigIntegers.CreateRandomInRange(BigInteger.One, P256.N.Subtract(BigInteger.One), new SecureRandom());
        ImportParameters(new ECParameters { Curve = curve, D = BigIntegers.AsUnsignedByteArray(ScalarBytes, secret) });
    }

    public override void ImportParameters(ECParameters parameters)
    {
        if (parameters.Curve.Oid?.Value != ECCurve.NamedCurves.nistP256.Oid.Value)
        {
            throw new CryptographicException("the curve is not P-256");
        }

        try
        {
            _private = parameters.D is { } secret ? new(new BigInteger(1, secret), P256) : null;
            var derived = _private is null ? null : new FixedPointCombMultiplier().Multiply(P256.G, _private.D);
            var given = parameters.Q is { X: { } x, Y: { } y } ? P256.Curve.CreatePoint(new(1, x), new(1, y)) : derived;
            _public = derived is null || derived.Equals(given)
                ? new ECPublicKeyParameters(given, P256)
                : throw new CryptographicException("the public and private keys do not match");
        }
        catch (ArgumentException invalid)
        {
            throw new CryptographicException("the key is not valid for P-256", invalid);
        }
    }

    public override ECParameters ExportParameters(bool includePrivateParameters) => new()
    {
        Curve = ECCurve.NamedCurves.nistP256,
        Q = new ECPoint { X = Public.Q.AffineXCoord.GetEncoded(), Y = Public.Q.AffineYCoord.GetEncoded() },
        D = includePrivateParameters ? BigIntegers.AsUnsignedByteArray(ScalarBytes, Private.D) : null,
    };

    public override byte[] SignHash(byte[] hash)
    {
        ECDsaSigner signer = new(new HMacDsaKCalculator(new Sha256Digest()));
        signer.Init(forSigning: true, Private);
        BigInteger[] signature = signer.GenerateSignature(hash);
        return PlainDsaEncoding.Instance.Encode(P256.N, signature[0], signature[1]);
    }

    public override bool VerifyHash(byte[] hash, byte[] signature)
    {
        Verifying?.Invoke();
        ECDsaSigner signer = new();
        signer.Init(forSigning: false, Public);
        return signature.Length == 2 * ScalarBytes && signer.VerifySignature(
            hash, new BigInteger(1, signature, 0, ScalarBytes), new BigInteger(1, signature, ScalarBytes, ScalarBytes));
    }
}
