using System.Runtime.InteropServices;
using Blockchain.Open.Core.Proof;

namespace Blockchain.Open.NativeMiner;

/// <summary>The C interface of the miner library.</summary>
internal static unsafe class Exports
{
    /// <summary>Searches a range of nonces for a serialized header.</summary>
    /// <returns>The first nonce that meets the target, or -1.</returns>
    [UnmanagedCallersOnly(EntryPoint = "blockchain_miner_search")]
    public static long Search(byte* header, uint firstNonce, uint count) => Miner.Search(
        Header.Read(new ReadOnlySpan<byte>(header, Header.Size)), firstNonce, count, MinerPaths.Fastest) ?? -1L;
}
