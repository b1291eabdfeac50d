using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Blockchain.Core.Bytes;
using PublicKey = Blockchain.Core.Bytes.PublicKey;

namespace Blockchain.Infrastructure.Keys;

/// <summary>A P-256 key pair: what makes a client, or the bank, the one it says it is. Any thread may sign.</summary>
public sealed class KeyPair : IDisposable
{
    public const int SecretBytes = 32;
    private const int KeyBits = 256;
    private const string CurveOid = "1.2.840.10045.3.1.7";
    private static readonly byte[] CurveOrder =
        Convert.FromHexString("ffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551");

    private readonly Lock _lock = new();
    private readonly ECDsa _ecdsa;
    private X509Certificate2? _certificate;
    private byte[]? _secret;

    private KeyPair(ECDsa ecdsa)
    {
        _ecdsa = ecdsa;
        ECPoint point = ecdsa.ExportParameters(includePrivateParameters: false).Q;
        PublicKey = new PublicKey(new Bytes32(point.X), new Bytes32(point.Y));
    }

    /// <summary>Raised when a key gets its certificate, so that tests can check that each is disposed of.</summary>
    internal static event Action<PublicKey, X509Certificate2>? Certified;

    /// <summary>The half that others may know.</summary>
    public PublicKey PublicKey { get; }

    /// <summary>Makes a new pair from the platform's source of randomness.</summary>
    public static KeyPair Create() => new(PlatformEcdsa.Create(ECCurve.NamedCurves.nistP256));

    /// <summary>Reads what <see cref="ExportPem"/> wrote.</summary>
    /// <param name="pem">A private key in PEM form (PKCS #8, or SEC 1).</param>
    /// <exception cref="FormatFaultException">The text is no private P-256 key.</exception>
    public static KeyPair Load(string pem)
    {
        ECDsa ecdsa = PlatformEcdsa.Create();
        try
        {
            ecdsa.ImportFromPem(pem);
            ECParameters parameters = ecdsa.ExportParameters(includePrivateParameters: true);
            bool otherCurve = parameters.Curve.Oid.Value is { } oid && oid != CurveOid;
            bool isValid = !otherCurve && ecdsa.KeySize == KeyBits && IsPair(parameters);
            CryptographicOperations.ZeroMemory(parameters.D);
            if (isValid)
            {
                return new KeyPair(ecdsa);
            }
        }
        catch (Exception fault)
            when (fault is ArgumentException or CryptographicException or PlatformNotSupportedException)
        {
            // The last is a key on a curve that the platform does not have.
        }

        ecdsa.Dispose();
        throw new FormatFaultException("the text is not a P-256 private key in PEM format");
    }

    /// <summary>The private key in PEM form (PKCS #8, not encrypted): whoever reads it can pay from the
    /// account.</summary>
    public string ExportPem()
    {
        lock (_lock)
        {
            return _ecdsa.ExportPkcs8PrivateKeyPem();
        }
    }

    /// <summary>A certificate with this key, for both ends of TLS: whoever sees it knows the key and reads nothing
    /// else.</summary>
    public X509Certificate2 Certificate
    {
        get
        {
            lock (_lock)
            {
                return _certificate ??= Certify();
            }
        }
    }

    /// <summary>Signs a SHA-256 digest.</summary>
    public Signature Sign(Hash digest)
    {
        Span<byte> input = stackalloc byte[Hash.Size];
        Span<byte> output = stackalloc byte[Signature.Size];
        digest.CopyTo(input);
        lock (_lock)
        {
            int length = _ecdsa.SignHash(input, output, DSASignatureFormat.IeeeP1363FixedFieldConcatenation);
            Invariant.Holds(length == Signature.Size, "a P-256 signature has 64 bytes");
        }

        return new Signature(output);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        // A connection that is still being set up may be creating the certificate.
        lock (_lock)
        {
            CryptographicOperations.ZeroMemory(_secret);
            _secret = null;
            _certificate?.Dispose();
            _ecdsa.Dispose();
        }
    }

    /// <summary>Whether big-endian bytes are a private key: from 1 to the curve's order less 1.</summary>
    public static bool IsSecret(ReadOnlySpan<byte> secret) =>
        secret.ContainsAnyExcept((byte)0) && secret.SequenceCompareTo(CurveOrder) < 0;

    public static KeyPair FromSecret(byte[] secret) =>
        new(PlatformEcdsa.Create(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, D = secret }));

    /// <summary>What <see cref="FromSecret"/> takes.</summary>
    public byte[] ExportSecret()
    {
        lock (_lock)
        {
            return _ecdsa.ExportParameters(includePrivateParameters: true).D!;
        }
    }

    /// <summary>Another private key, which says nothing about this one (HKDF-SHA-256, RFC 5869).</summary>
    internal byte[] DeriveSecret(byte[] context)
    {
        byte[] own;
        lock (_lock)
        {
            own = _secret ??= _ecdsa.ExportParameters(includePrivateParameters: true).D!;
        }

        for (byte attempt = 0; ; attempt++)
        {
            byte[] secret = HKDF.DeriveKey(HashAlgorithmName.SHA256, own, SecretBytes, info: [.. context, attempt]);
            if (IsSecret(secret))
            {
                return secret;
            }
        }
    }

    // An import does not compare the two halves, so a damaged key would sign without any signature being valid.
    private static bool IsPair(ECParameters key)
    {
        using ECDsa derived = PlatformEcdsa.Create(key with { Curve = ECCurve.NamedCurves.nistP256, Q = default });
        ECPoint point = derived.ExportParameters(includePrivateParameters: false).Q;
        return point.X.SequenceEqual(key.Q.X) && point.Y.SequenceEqual(key.Q.Y);
    }

    // Windows has TLS only with keys from a key store; a PFX file puts them there until the certificate is disposed of
    // (dotnet/runtime#23749).
    private X509Certificate2 Certify()
    {
        CertificateRequest request = new("CN=blockchain", _ecdsa, HashAlgorithmName.SHA256);
        using X509Certificate2 made = request.CreateSelfSigned(
            DateTimeOffset.UnixEpoch, new DateTimeOffset(9999, 12, 31, 0, 0, 0, TimeSpan.Zero));
        X509Certificate2 loaded = X509CertificateLoader.LoadPkcs12(made.Export(X509ContentType.Pfx), password: null);
        Certified?.Invoke(PublicKey, loaded);
        return loaded;
    }
}
