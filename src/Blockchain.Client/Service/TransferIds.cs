using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Blockchain.Core.Ledger;

namespace Blockchain.Client.Service;

/// <summary>Generates version 7 UUIDs (RFC 9562) in bulk. <see cref="Guid.CreateVersion7()"/> makes a system call for
/// each one.</summary>
internal static class TransferIds
{
    private const int TimeShift = 80;
    private static readonly UInt128 RandomBits = new(0x0FFF, 0x3FFF_FFFF_FFFF_FFFF);
    private static readonly UInt128 VersionAndVariant = new(0x7000, 0x8000_0000_0000_0000);

    /// <returns>The ids in ascending order, so that sorting transfers by id keeps the order of a batch.</returns>
    public static TransferId[] Create(long unixMs, int count)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(unixMs);
        TransferId[] ids = new TransferId[count];
        RandomNumberGenerator.Fill(MemoryMarshal.AsBytes(ids.AsSpan()));
        foreach (ref TransferId id in ids.AsSpan())
        {
            id = new TransferId(((UInt128)unixMs << TimeShift) | VersionAndVariant | (id.Value & RandomBits));
        }

        Array.Sort(ids);
        return ids;
    }
}
