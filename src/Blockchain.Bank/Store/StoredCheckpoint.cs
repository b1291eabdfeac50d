using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Bank.Store;

/// <summary>A checkpoint as the stores keep it: its canonical bytes.</summary>
internal static class StoredCheckpoint
{
    /// <summary>Reads one.</summary>
    /// <exception cref="IntegrityException">It is none.</exception>
    public static Checkpoint Read(byte[]? stored)
    {
        try
        {
            CanonicalReader reader = new(stored);
            Checkpoint checkpoint = Checkpoint.Read(ref reader);
            reader.End();
            return checkpoint;
        }
        catch (FormatFaultException fault)
        {
            throw new IntegrityException(-1, $"the stored checkpoint is malformed: {fault.Message}");
        }
    }

    /// <summary>What <see cref="Read"/> takes.</summary>
    public static byte[] ToBytes(Checkpoint checkpoint)
    {
        CanonicalWriter writer = new();
        checkpoint.Write(writer);
        return writer.ToArray();
    }
}
