using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Client.Receipts;

/// <summary>For readers that stop at the first damaged block.</summary>
public static class RawBlocks
{
    /// <summary>The block of a record.</summary>
    public static Block Decode(RawBlock raw)
    {
        try
        {
            return Block.Decode(raw.Canonical.Span);
        }
        catch (FormatFaultException fault) when (fault is not NewerFormatException)
        {
            throw new IntegrityException(raw.Index, $"its bytes are not a valid block: {fault.Message}");
        }
    }

    /// <summary>Ends the reading of a damaged ledger.</summary>
    public static void Refuse(AuditFault fault) => throw new IntegrityException(fault.Index, fault.Explanation);
}
