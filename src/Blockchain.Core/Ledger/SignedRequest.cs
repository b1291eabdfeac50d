using System.Buffers;
using System.Text;
using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>
/// Up to 8,190 transfers of one client under one token, signed by the client over the ledger, the epoch, the token and
/// the digest of every transfer. It is what the bank applies, all in one database transaction.
/// </summary>
/// <param name="Token">The place in the order that the members granted.</param>
/// <param name="Transfers">What to apply, in this order.</param>
/// <param name="Signature">The client's signature over <see cref="Digest(Hash)"/>.</param>
public sealed record SignedRequest(int Epoch, Token Token, IReadOnlyList<Transfer> Transfers, Signature Signature)
{
    private static readonly byte[] Domain = Encoding.ASCII.GetBytes("blockchain/request/2");

    /// <summary>The format of its blocks. Only a request that was read from a ledger can have format 1.</summary>
    public byte Format { get; init; } = Block.FormatVersion;

    /// <summary>SHA-256 of what the client signs (FORMAT.md, "Signed request").</summary>
    /// <param name="ledger">Hash of the ledger's first block: a request for one ledger is worthless on another.</param>
    public Hash Digest(Hash ledger) => Format == 1 ? DigestFormat1(ledger) : Digest(ledger, Epoch, Token, Transfers);

    /// <summary>The request that blocks record.</summary>
    /// <param name="blocks">All blocks of one request, in order.</param>
    public static SignedRequest Of(IReadOnlyList<Block.Payment> blocks) => new(
        blocks[0].Epoch, blocks[0].Key.Token, [.. blocks.Select(static block => block.Transfer)],
        blocks[0].Owner!.Value.Signature)
    {
        Format = blocks[0].Format,
    };

    /// <summary>SHA-256 of what a client signs for a request that has no signature yet. Digests of the transfers are
    /// signed and not the transfers, so that one of them can be shown without the others.</summary>
    public static Hash Digest(Hash ledger, int epoch, Token token, IReadOnlyList<Transfer> transfers) =>
        Digest(ledger, epoch, token, transfers.Count, i => transfers[i].Digest());

    /// <summary>The same where only the transfers' digests are known.</summary>
    public static Hash Digest(Hash ledger, int epoch, Token token, IReadOnlyList<Hash> transfers) =>
        Digest(ledger, epoch, token, transfers.Count, i => transfers[i]);

    private static Hash Digest(Hash ledger, int epoch, Token token, int count, Func<int, Hash> digestAt) =>
        WriteSigned(ledger, epoch, token, count, digestAt).FinishHash();

    /// <summary>The bytes that a client signs, in a writer that the caller finishes.</summary>
    internal static CanonicalWriter WriteSigned(
        Hash ledger, int epoch, Token token, int count, Func<int, Hash> digestAt)
    {
        // All digests come first: computing one uses the thread's spare writer.
        Hash[] digests = ArrayPool<Hash>.Shared.Rent(count);
        for (int i = 0; i < count; i++)
        {
            digests[i] = digestAt(i);
        }

        CanonicalWriter writer = CanonicalWriter.Take();
        writer.Raw(Domain);
        writer.Hash(ledger);
        writer.U32(epoch);
        writer.U64(token.Clock);
        writer.U32(token.Client);
        writer.U16((ushort)count);
        foreach (Hash digest in digests.AsSpan(0, count))
        {
            writer.Hash(digest);
        }

        ArrayPool<Hash>.Shared.Return(digests);
        return writer;
    }

    /// <summary>Appends the count of the transfers (2 bytes) and each of them.</summary>
    public static void WriteTransfers(CanonicalWriter writer, IReadOnlyList<Transfer> transfers)
    {
        Invariant.Holds(transfers.Count is > 0 and <= Limits.RequestTransfers, "a request has 1 to 8,190 transfers");
        writer.U16((ushort)transfers.Count);
        foreach (Transfer transfer in transfers)
        {
            transfer.Write(writer);
        }
    }

    /// <summary>Bytes that the transfers take.</summary>
    public static int BytesOf(IReadOnlyList<Transfer> transfers) => transfers.Sum(transfer => transfer.EncodedBytes);

    /// <summary>Reads what <see cref="WriteTransfers"/> wrote.</summary>
    /// <exception cref="FormatFaultException">The bytes are no such list, or the count is 0 or above the
    /// limit.</exception>
    public static IReadOnlyList<Transfer> ReadTransfers(ref CanonicalReader reader)
    {
        int count = reader.U16();
        if (count is 0 or > Limits.RequestTransfers || count * Transfer.FixedBytes > reader.Remaining)
        {
            throw new FormatFaultException(
                $"a request says it has {count} transfers; 1 to {Limits.RequestTransfers} are allowed, and all must be "
                    + "present");
        }

        Transfer[] transfers = new Transfer[count];
        for (int i = 0; i < count; i++)
        {
            transfers[i] = Transfer.Read(ref reader);
        }

        return transfers;
    }

    private Hash DigestFormat1(Hash ledger)
    {
        CanonicalWriter writer = CanonicalWriter.Take();
        writer.Raw("blockchain/request/1"u8);
        writer.Hash(ledger);
        writer.U32(Epoch);
        writer.U64(Token.Clock);
        writer.U32(Token.Client);
        writer.U16((ushort)Transfers.Count);
        foreach (Transfer transfer in Transfers)
        {
            transfer.WriteFormat1(writer);
        }

        return writer.FinishHash();
    }
}

/// <summary>The bank's word that its ledger reaches a block: it can never sign another hash for the same
/// index.</summary>
/// <param name="Index">Index of the last block, from 0.</param>
/// <param name="Signature">The bank's signature over <see cref="Digest(Hash, long, Hash)"/>.</param>
public sealed record Checkpoint(long Index, Hash Hash, Signature Signature)
{
    private static readonly byte[] Domain = Encoding.ASCII.GetBytes("blockchain/checkpoint/1");

    /// <summary>SHA-256 of what the bank signs (FORMAT.md, "Checkpoint").</summary>
    public static Hash Digest(Hash ledger, long index, Hash hash)
    {
        CanonicalWriter writer = CanonicalWriter.Take();
        writer.Raw(Domain);
        writer.Hash(ledger);
        writer.U64(index);
        writer.Hash(hash);
        return writer.FinishHash();
    }

    /// <summary>Whether the bank of this ledger signed it.</summary>
    public bool IsSignedBy(PublicKey bank, Hash ledger, ISignatureScheme signatures) =>
        signatures.Verify(bank, Digest(ledger, Index, Hash), Signature);

    /// <summary>Appends the canonical form.</summary>
    public void Write(CanonicalWriter writer)
    {
        writer.U64(Index);
        writer.Hash(Hash);
        writer.Signature(Signature);
    }

    /// <summary>Reads the canonical form.</summary>
    /// <exception cref="FormatFaultException">The bytes are no checkpoint.</exception>
    public static Checkpoint Read(ref CanonicalReader reader) => new(reader.U64(), reader.Hash(), reader.Signature());
}
