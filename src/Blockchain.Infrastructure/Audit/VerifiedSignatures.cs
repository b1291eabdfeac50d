using System.Collections.Concurrent;
using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;

namespace Blockchain.Infrastructure.Audit;

/// <summary>Checks signatures as <see cref="EcdsaP256"/> does, but can verify many of them ahead, which is faster.
/// One thread at a time calls <see cref="Verify"/>.</summary>
/// <param name="single">Checks whatever no batch has verified.</param>
public sealed class VerifiedSignatures(ISignatureScheme? single = null) : ISignatureScheme
{
    /// <summary>A shorter page is not worth a batch.</summary>
    public const int MinPageBlocks = 32;

    // A list of deposits settles only as a whole. Signatures leave the set when they are checked.
    private const int MaxRemembered = 1 << 17;

    private readonly ConcurrentDictionary<Hash, (PublicKey, Signature)> _valid = [];
    private readonly ISignatureScheme _single = single ?? SharedKeyCache.Scheme;

    /// <summary>Says which of the signatures are valid. A tab sets it to WebCrypto, or to null where it has none.
    /// </summary>
    public static Func<IReadOnlyList<SignedMessage>, Task<bool[]>>? Platform { get; set; } =
        static messages => Task.Run(() => VerifyOnAllCores(messages));

    /// <summary>Verifies signatures that <see cref="Verify"/> will soon be asked about.</summary>
    public async Task VerifyAheadAsync(IReadOnlyList<SignedMessage> messages)
    {
        if (Platform is not { } verify || messages.Count == 0)
        {
            return;
        }

        bool[] isValid = await verify(messages).ConfigureAwait(false);
        if (_valid.Count + messages.Count > MaxRemembered)
        {
            _valid.Clear();
        }

        for (int i = 0; i < messages.Count; i++)
        {
            if (isValid[i])
            {
                _valid[messages[i].Digest] = (messages[i].Key, messages[i].Signature);
            }
        }
    }

    /// <inheritdoc/>
    public bool Verify(PublicKey key, Hash digest, Signature signature) =>
        (_valid.TryRemove(digest, out (PublicKey, Signature) valid) && valid == (key, signature))
        || _single.Verify(key, digest, signature);

    private static bool[] VerifyOnAllCores(IReadOnlyList<SignedMessage> messages)
    {
        bool[] isValid = new bool[messages.Count];
        Parallel.For(
            0, messages.Count, new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount },
            i => isValid[i] = IsValid(messages[i]));
        return isValid;
    }

    private static bool IsValid(SignedMessage message)
    {
        try
        {
            return SharedKeyCache.Scheme.Verify(message.Key, message.Digest, message.Signature);
        }
        catch (PlatformNotSupportedException)
        {
            // The single check reports it.
            return false;
        }
    }
}
