using System.Text;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Core.Messages;

/// <summary>A client's question to another, relayed by the bank: what is your hash of this block?</summary>
/// <param name="Nonce">Unpredictable, so that the bank cannot collect answers in advance or replay them.</param>
/// <param name="Index">The challenger's last settled block.</param>
/// <param name="Checkpoint">The challenger's latest checkpoint, which proves a fork to the other client.</param>
public sealed record Challenge(Hash Nonce, long Index, Checkpoint Checkpoint)
{
    private static readonly byte[] Domain = Encoding.ASCII.GetBytes("blockchain/attestation/1");

    /// <summary>SHA-256 of what the other client signs if its block has this hash (FORMAT.md, "Attestation").</summary>
    public Hash Digest(Hash ledger, Hash hash)
    {
        CanonicalWriter writer = CanonicalWriter.Take();
        writer.Raw(Domain);
        writer.Hash(ledger);
        writer.Hash(Nonce);
        writer.U64(Index);
        writer.Hash(hash);
        return writer.FinishHash();
    }

    internal static Challenge Read(ref CanonicalReader reader) =>
        new(reader.Hash(), reader.U64(), Checkpoint.Read(ref reader));

    internal void Write(CanonicalWriter writer)
    {
        writer.Hash(Nonce);
        writer.U64(Index);
        Checkpoint.Write(writer);
    }
}

/// <summary>The signed answer to the <see cref="Challenge"/> with the same nonce.</summary>
public sealed record Attestation(Hash Nonce, Hash Hash, Signature Signature)
{
    internal static Attestation Read(ref CanonicalReader reader) =>
        new(reader.Hash(), reader.Hash(), reader.Signature());

    internal void Write(CanonicalWriter writer)
    {
        writer.Hash(Nonce);
        writer.Hash(Hash);
        writer.Signature(Signature);
    }
}
