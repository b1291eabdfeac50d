using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>What makes a transfer a withdrawal, a refund or a row of an atomic batch. Terms are part of the transfer's
/// bytes, so the payer's signature covers them. They require block format 3.</summary>
public abstract record TransferTerms
{
    /// <summary>The size of the longest encoding.</summary>
    public const int MaxBytes = 1 + 16 + 2;

    // Terms precede the idempotency key, whose length never starts with one of these bytes.
    private const byte WithdrawalTag = 0x81;
    private const byte RefundTag = 0x82;
    private const byte AtomicTag = 0x83;

    private TransferTerms()
    {
    }

    internal abstract int EncodedBytes { get; }

    internal abstract void Write(CanonicalWriter writer);

    /// <summary>Reads terms if they come next.</summary>
    internal static TransferTerms? Read(ref CanonicalReader reader)
    {
        CanonicalReader ahead = reader;
        return ahead.U8() < WithdrawalTag ? null : reader.U8() switch
        {
            WithdrawalTag => new Withdrawal(),
            RefundTag => new Refund(new TransferId(reader.U128())),
            AtomicTag => new Atomic(new TransferId(reader.U128()), reader.U16()),
            var tag => throw new FormatFaultException($"{tag} is not a tag of transfer terms"),
        };
    }

    /// <summary>The money leaves the ledger. The payee is <see cref="Limits.Bank"/>.</summary>
    public sealed record Withdrawal : TransferTerms
    {
        internal override int EncodedBytes => 1;

        internal override void Write(CanonicalWriter writer) => writer.U8(WithdrawalTag);
    }

    /// <summary>The payee of an earlier transfer returns some or all of it.</summary>
    public sealed record Refund(TransferId Original) : TransferTerms
    {
        internal override int EncodedBytes => 1 + 16;

        internal override void Write(CanonicalWriter writer)
        {
            writer.U8(RefundTag);
            writer.U128(Original.Value);
        }
    }

    /// <summary>The transfer succeeds only if its whole batch does.</summary>
    /// <param name="Batch">The id of the batch's first transfer.</param>
    /// <param name="Size">The number of transfers in the batch.</param>
    public sealed record Atomic(TransferId Batch, int Size) : TransferTerms
    {
        internal override int EncodedBytes => MaxBytes;

        internal override void Write(CanonicalWriter writer)
        {
            writer.U8(AtomicTag);
            writer.U128(Batch.Value);
            writer.U16(checked((ushort)Size));
        }
    }
}
