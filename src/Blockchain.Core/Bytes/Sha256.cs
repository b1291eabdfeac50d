using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace Blockchain.Core.Bytes;

/// <summary>
/// SHA-256 (FIPS 180-4) of something short, such as a block. With OpenSSL's own functions, where they are found, it
/// takes a third of the time: what the platform does around them takes longer than hashing 200 bytes.
/// </summary>
public static unsafe class Sha256
{
    // The collector cannot run meanwhile, so it must not take longer than a microsecond or two.
    private const int LongestHere = 1_024;

    // SHA256_CTX of openssl/sha.h has 28 words of four bytes.
    private const int ContextBytes = 112;

    // Elsewhere a bare name may be looked for in the working folder, too.
    private static readonly nint Library =
        OperatingSystem.IsLinux() && NativeLibrary.TryLoad("libcrypto.so.3", out nint library) ? library : 0;

    private static readonly delegate* unmanaged[Cdecl, SuppressGCTransition]<byte*, int> Init =
        (delegate* unmanaged[Cdecl, SuppressGCTransition]<byte*, int>)Find("SHA256_Init");

    private static readonly delegate* unmanaged[Cdecl, SuppressGCTransition]<byte*, byte*, nint, int> Update =
        (delegate* unmanaged[Cdecl, SuppressGCTransition]<byte*, byte*, nint, int>)Find("SHA256_Update");

    private static readonly delegate* unmanaged[Cdecl, SuppressGCTransition]<byte*, byte*, int> Final =
        (delegate* unmanaged[Cdecl, SuppressGCTransition]<byte*, byte*, int>)Find("SHA256_Final");

    // OpenSSL 3 calls these functions old, so a library may come without them.
    private static readonly bool IsFound = Init != null && Update != null && Final != null;

    /// <summary>A faster implementation for a platform without OpenSSL; null for the runtime's. A tab sets it.
    /// </summary>
    public static Action<ReadOnlySpan<byte>, Span<byte>>? Substitute { get; set; }

    /// <summary>Writes the 32 bytes of the digest to <paramref name="digest"/>.</summary>
    [SkipLocalsInit]
    public static void HashData(ReadOnlySpan<byte> data, Span<byte> digest)
    {
        Invariant.Holds(digest.Length >= Hash.Size, "a digest has 32 bytes");
        if (Substitute is { } substitute)
        {
            substitute(data, digest);
            return;
        }

        if (!IsFound || data.Length > LongestHere)
        {
            SHA256.HashData(data, digest);
            return;
        }

        byte* context = stackalloc byte[ContextBytes];
        fixed (byte* bytes = data, result = digest)
        {
            bool isDone = Init(context) == 1 && Update(context, bytes, data.Length) == 1 && Final(result, context) == 1;
            Invariant.Holds(isDone, "hashing bytes in memory does not fail");
        }
    }

    private static nint Find(string function) =>
        Library != 0 && NativeLibrary.TryGetExport(Library, function, out nint address) ? address : 0;
}
