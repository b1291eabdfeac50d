using Blockchain.Core.Bytes;

namespace Blockchain.Tests;

/// <summary>Takes every signature for a good one, where a test is about something else.</summary>
internal sealed class EverythingSigned : ISignatureScheme
{
    public bool Verify(PublicKey key, Hash digest, Signature signature) => true;
}
