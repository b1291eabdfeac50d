using System.Runtime.InteropServices.JavaScript;

namespace Blockchain.Browser;

/// <summary>Hashes through <c>tab/sha256.js</c>, which the browser compiles to machine code.</summary>
internal static partial class ScriptSha256
{
    public static unsafe void HashData(ReadOnlySpan<byte> data, Span<byte> digest)
    {
        fixed (byte* source = data, target = digest)
        {
            Compute((int)source, data.Length, (int)target);
        }
    }

    [JSImport("compute", "sha256")]
    private static partial void Compute(int source, int length, int target);
}
