using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Blockchain.Open.Core.Proof;

namespace Blockchain.Open.Node.Mining;

/// <summary>Runs <see cref="Miner"/> with the widest vector instructions that this processor has.</summary>
/// <remarks>
/// Native AOT fixes the instruction set at compile time, and the program must start on any processor. So the native
/// release includes Blockchain.Open.NativeMiner as a library, built once for AVX2 and once for AVX-512. Both are in
/// glibc-hwcaps folders, from which the dynamic loader picks the best one that the processor supports, if any.
/// </remarks>
public static unsafe class FastestMiner
{
    private static readonly delegate* unmanaged<byte*, uint, uint, long> LibrarySearch =
        !RuntimeFeature.IsDynamicCodeCompiled && OperatingSystem.IsLinux()
            && NativeLibrary.TryLoad("libblockchain-miner.so", out nint library)
            ? (delegate* unmanaged<byte*, uint, uint, long>)NativeLibrary.GetExport(library, "blockchain_miner_search")
            : null;

    /// <inheritdoc cref="Miner.Search"/>
    public static uint? Search(Header template, uint firstNonce, uint count)
    {
        if (LibrarySearch == null)
        {
            return Miner.Search(template, firstNonce, count, MinerPaths.Fastest);
        }

        byte* header = stackalloc byte[Header.Size];
        template.Write(new Span<byte>(header, Header.Size));
        return LibrarySearch(header, firstNonce, count) is >= 0 and var nonce ? (uint)nonce : null;
    }
}
