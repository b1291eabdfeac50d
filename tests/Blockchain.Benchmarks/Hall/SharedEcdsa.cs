using System.Collections.Concurrent;
using System.Security.Cryptography;

namespace Blockchain.Benchmarks.Hall;

/// <summary>Lets the phones of one process import each public key and verify each signature once between them. In a
/// hall, each phone has its own processor for that work, which grows with the square of the class.</summary>
internal sealed class SharedEcdsa : ECDsa
{
    private static readonly ConcurrentDictionary<string, ECDsa> PublicKeys = new();
    private static readonly ConcurrentDictionary<(ECDsa Key, string Signed), bool> Verdicts = new();

    private ECDsa _key = null!;

    public SharedEcdsa() => KeySizeValue = 256;

    public override void GenerateKey(ECCurve curve) => _key = Create(curve);

    public override void ImportParameters(ECParameters parameters) => _key = parameters.D is null
        ? PublicKeys.GetOrAdd(Convert.ToHexString([.. parameters.Q.X!, .. parameters.Q.Y!]), _ => Create(parameters))
        : Create(parameters);

    public override ECParameters ExportParameters(bool includePrivateParameters) =>
        _key.ExportParameters(includePrivateParameters);

    public override byte[] SignHash(byte[] hash) => _key.SignHash(hash);

    public override bool VerifyHash(byte[] hash, byte[] signature) =>
        Verdicts.GetOrAdd((_key, Convert.ToHexString([.. hash, .. signature])), _ =>
        {
            lock (_key)
            {
                return _key.VerifyHash(hash, signature);
            }
        });
}
