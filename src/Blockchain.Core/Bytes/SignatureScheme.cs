using System.Numerics;
using System.Security.Cryptography;

namespace Blockchain.Core.Bytes;

/// <summary>
/// Checks signatures. Signing needs a secret and randomness, so it is a host's affair; checking is a pure function.
/// The simulator brings a cheap scheme of its own, everything that ships uses <see cref="EcdsaP256"/>.
/// </summary>
public interface ISignatureScheme
{
    /// <summary>Whether <paramref name="signature"/> over <paramref name="digest"/> was made by the holder of
    /// <paramref name="key"/>. A key or signature that is not well formed yields false.</summary>
    /// <param name="digest">SHA-256 of the signed bytes.</param>
    bool Verify(PublicKey key, Hash digest, Signature signature);
}

/// <summary>ECDSA over NIST P-256 with SHA-256 (FIPS 186-5, section 6). One thread at a time may use an
/// instance.</summary>
public sealed class EcdsaP256 : ISignatureScheme
{
    /// <summary>The instance's only state, so a thread-safe cache makes it thread-safe.</summary>
    public KeyCache Keys { get; init; } = new(KeyCache.DefaultCapacity);

    /// <summary>Imports a key into the platform's cryptography.</summary>
    internal Func<ECParameters, ECDsa> Import { get; init; } = PlatformEcdsa.Create;

    /// <inheritdoc/>
    public bool Verify(PublicKey key, Hash digest, Signature signature)
    {
        Span<byte> digestBytes = stackalloc byte[Hash.Size];
        Span<byte> signatureBytes = stackalloc byte[Signature.Size];
        digest.CopyTo(digestBytes);
        signature.CopyTo(signatureBytes);
        if (TakeOrImport(key) is not { } verifier)
        {
            return false;
        }

        try
        {
            return verifier.VerifyHash(digestBytes, signatureBytes);
        }
        finally
        {
            Keys.Return(key, verifier);
        }
    }

    /// <summary>Whether the coordinates are a point of the curve, so that something can be signed by its
    /// holder.</summary>
    public bool IsValid(PublicKey key)
    {
        if (TakeOrImport(key) is not { } verifier)
        {
            return false;
        }

        Keys.Return(key, verifier);
        return true;
    }

    // y^2 = x^3 - 3x + b (mod p), with the parameters of NIST SP 800-186.
    private static bool IsOnCurve(ECPoint point)
    {
        BigInteger p = Of(Convert.FromHexString("FFFFFFFF00000001000000000000000000000000FFFFFFFFFFFFFFFFFFFFFFFF"));
        BigInteger b = Of(Convert.FromHexString("5AC635D8AA3A93E7B3EBBD55769886BC651D06B0CC53B0F63BCE3C3E27D2604B"));
        (BigInteger x, BigInteger y) = (Of(point.X), Of(point.Y));
        return x < p && y < p && ((x * x * x) - (3 * x) + b - (y * y)) % p == 0;

        static BigInteger Of(ReadOnlySpan<byte> bytes) => new(bytes, isUnsigned: true, isBigEndian: true);
    }

    /// <returns>Null if the point is not on the curve.</returns>
    private ECDsa? TakeOrImport(PublicKey key)
    {
        if (Keys.Take(key) is { } cached)
        {
            return cached;
        }

        Span<byte> bytes = stackalloc byte[PublicKey.Size];
        key.CopyTo(bytes);
        ECPoint point = new()
        {
            X = bytes.Slice(1, Bytes32.Size).ToArray(),
            Y = bytes[(1 + Bytes32.Size)..].ToArray(),
        };
        try
        {
            return Import(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, Q = point });
        }
        catch (Exception fault) when (fault is CryptographicException or PlatformNotSupportedException)
        {
            // Platforms report an invalid point and their own failure alike. Only the first is evidence of forgery.
            return IsOnCurve(point)
                ? throw new PlatformNotSupportedException(
                    $"cannot check signatures: this system failed to load a valid P-256 key ({fault.Message})", fault)
                : null;
        }
    }
}
