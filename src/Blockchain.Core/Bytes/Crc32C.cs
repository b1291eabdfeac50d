using System.Buffers.Binary;
using System.Numerics;

namespace Blockchain.Core.Bytes;

/// <summary>CRC-32C (RFC 3720, appendix B.4).</summary>
public static class Crc32C
{
    /// <param name="previous">The checksum of the bytes before these, to continue it.</param>
    public static uint Of(ReadOnlySpan<byte> bytes, uint previous = 0)
    {
        uint crc = ~previous;
        for (; bytes.Length >= sizeof(ulong); bytes = bytes[sizeof(ulong)..])
        {
            crc = BitOperations.Crc32C(crc, BinaryPrimitives.ReadUInt64LittleEndian(bytes));
        }

        foreach (byte value in bytes)
        {
            crc = BitOperations.Crc32C(crc, value);
        }

        return ~crc;
    }
}
