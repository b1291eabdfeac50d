using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>What makes a transfer more than a plain payment. Terms are part of the transfer's bytes, so the signature
/// of its request covers them.</summary>
public abstract record TransferTerms
{
    /// <summary>The size of the longest encoding, which is that of a display name.</summary>
    public const int MaxBytes = 1 + 2 + (4 * Limits.DisplayNameCharacters);

    // Terms precede the idempotency key, whose length never starts with one of these bytes.
    private const byte WithdrawalTag = 0x81;
    private const byte RefundTag = 0x82;
    private const byte AtomicTag = 0x83;
    private const byte CollectionTag = 0x84;
    private const byte CorrectionTag = 0x85;
    private const byte ClaimPaymentTag = 0x8b;

    private protected TransferTerms()
    {
    }

    /// <summary>The first block format that has these terms.</summary>
    public virtual byte Format => Block.BookkeepingFormat;

    /// <summary>The tag, and the <see cref="Transfer.Operation"/>.</summary>
    internal abstract (byte Tag, string Name) Kind { get; }

    internal int EncodedBytes
    {
        get
        {
            CanonicalWriter writer = CanonicalWriter.Take();
            Write(writer);
            return writer.Finish().Length;
        }
    }

    internal void Write(CanonicalWriter writer)
    {
        writer.U8(Kind.Tag);
        WriteFields(writer);
    }

    internal virtual void WriteFields(CanonicalWriter writer)
    {
    }

    /// <summary>Reads terms if they come next.</summary>
    internal static TransferTerms? Read(ref CanonicalReader reader)
    {
        CanonicalReader ahead = reader;
        return ahead.U8() < WithdrawalTag ? null : reader.U8() switch
        {
            WithdrawalTag => new Withdrawal(),
            RefundTag => new Refund(new TransferId(reader.U128())),
            AtomicTag => new Atomic(new TransferId(reader.U128()), reader.U16()),
            CollectionTag => new Collection(),
            CorrectionTag => new Correction(new TransferId(reader.U128()), reader.U32()),
            ClaimPaymentTag => new ClaimPayment(reader.Text(Limits.PaymentKeyCharacters)),
            var tag => Setting.Read(ref reader, tag),
        };
    }

    /// <summary>The money leaves the ledger. The payee is <see cref="Limits.Bank"/>.</summary>
    public sealed record Withdrawal : TransferTerms
    {
        internal override (byte Tag, string Name) Kind => (WithdrawalTag, "WITHDRAWAL");
    }

    /// <summary>The payee of an earlier transfer returns some or all of it.</summary>
    public sealed record Refund(TransferId Original) : TransferTerms
    {
        internal override (byte Tag, string Name) Kind => (RefundTag, "REFUND");

        internal override void WriteFields(CanonicalWriter writer) => writer.U128(Original.Value);
    }

    /// <summary>The transfer succeeds only if its whole batch does.</summary>
    /// <param name="Batch">The id of the batch's first transfer.</param>
    /// <param name="Size">The number of transfers in the batch.</param>
    public sealed record Atomic(TransferId Batch, int Size) : TransferTerms
    {
        internal override (byte Tag, string Name) Kind => (AtomicTag, "TRANSFER");

        internal override void WriteFields(CanonicalWriter writer)
        {
            writer.U128(Batch.Value);
            writer.U16(checked((ushort)Size));
        }
    }

    /// <summary>The payee signs the transfer, within an allowance that the payer has granted.</summary>
    public sealed record Collection : TransferTerms
    {
        /// <inheritdoc/>
        public override byte Format => Block.MandateFormat;

        internal override (byte Tag, string Name) Kind => (CollectionTag, "COLLECTION");
    }

    /// <summary>The payer pays what the payee has failed to collect.</summary>
    /// <param name="Claim">The idempotency key of that collection.</param>
    public sealed record ClaimPayment(string Claim) : TransferTerms
    {
        /// <inheritdoc/>
        public override byte Format => Block.ClaimFormat;

        internal override (byte Tag, string Name) Kind => (ClaimPaymentTag, "CLAIM_PAYMENT");

        internal override void WriteFields(CanonicalWriter writer) => writer.Text(Claim);
    }

    /// <summary>Reverses some or all of a deposit. The payee is <see cref="Limits.Bank"/>.</summary>
    /// <param name="Signer">The account's owner, or a guardian once enough of them have approved.</param>
    public sealed record Correction(TransferId Deposit, int Signer) : TransferTerms
    {
        /// <inheritdoc/>
        public override byte Format => Block.MandateFormat;

        internal override (byte Tag, string Name) Kind => (CorrectionTag, "CORRECTION");

        internal override void WriteFields(CanonicalWriter writer)
        {
            writer.U128(Deposit.Value);
            writer.U32(Signer);
        }
    }
}
