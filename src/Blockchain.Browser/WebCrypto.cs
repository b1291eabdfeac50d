using System.Runtime.InteropServices.JavaScript;
using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;

namespace Blockchain.Browser;

/// <summary>Verifies a batch of signatures through <c>tab/signatures.js</c>, about ten times as fast as
/// <see cref="ManagedEcdsa"/>.</summary>
internal static partial class WebCrypto
{
    public static async Task<bool[]> VerifyAsync(IReadOnlyList<SignedMessage> messages)
    {
        CanonicalWriter batch = new();
        foreach (SignedMessage message in messages)
        {
            batch.Key(message.Key);
            batch.Signature(message.Signature);
            batch.Prefixed(message.Bytes);
        }

        return [.. (await VerifyBatchAsync(batch.ToArray())).Select(result => result == '1')];
    }

    [JSImport("isAvailable", "signatures")]
    public static partial bool IsAvailable();

    [JSImport("verify", "signatures")]
    private static partial Task<string> VerifyBatchAsync(byte[] batch);
}
