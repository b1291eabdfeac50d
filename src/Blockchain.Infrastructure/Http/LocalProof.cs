using System.Text;
using Blockchain.Core.Bytes;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Infrastructure.Http;

/// <summary>Takes the place of a client certificate on loopback without TLS. Caller and server share a clock there, so
/// the caller signs the time and needs no challenge. It also signs the port, so that a program that listens on
/// another one cannot pass the proof on.</summary>
public static class LocalProof
{
    public const string Header = "Blockchain-Local-Proof";

    /// <summary>Signed for an account's own bank. Its owner chose that address, and a tunnel or a load balancer may
    /// change the port on the way.</summary>
    public const int AnyPort = 0;

    /// <summary>A proof is accepted in its own period and in the next.</summary>
    public static long Period => TimeProvider.System.GetUtcNow().UtcTicks / TimeSpan.TicksPerMinute;

    // The empty pin, which no bank has, keeps a web listener from accepting it.
    public static string Sign(KeyPair keys, int port, long period) =>
        $"{KeyProof.Sign(Hash.Empty, ChallengeOf(port, period), keys)}";

    /// <param name="isBank">Only a bank accepts <see cref="AnyPort"/>.</param>
    /// <returns>The key that a header proves; null for none.</returns>
    public static PublicKey? Verify(string? header, int port, long period, bool isBank) =>
        header is not null && KeyProof.Read(header) is { } proof
        && (IsFor(proof, port, period) || (isBank && IsFor(proof, AnyPort, period)))
        && proof.IsSignedFor(Hash.Empty)
            ? proof.Key
            : null;

    private static bool IsFor(KeyProof proof, int port, long period) =>
        proof.Challenge == ChallengeOf(port, period) || proof.Challenge == ChallengeOf(port, period - 1);

    private static Hash ChallengeOf(int port, long period) => Hash.Of(Encoding.ASCII.GetBytes($"{port} {period}"));
}
