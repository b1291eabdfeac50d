using System.Text;
using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>What a user asked for: one payment from the sender's own account.</summary>
/// <param name="From">The paying account.</param>
/// <param name="Memo">A note for people, at most 70 characters.</param>
/// <param name="UnixMs">The sender's wall clock in milliseconds since 1970; information only, nothing is decided by
/// it.</param>
/// <param name="PaymentKey">The payer's own name for the payment, at most 64 characters: under one name an account pays
/// once at most. Empty for none.</param>
public sealed record Transfer(
    TransferId Id, int From, int To, Money Amount, string Memo, long UnixMs, string PaymentKey = "")
{
    /// <summary>Bytes that a transfer takes without its memo and payment key.</summary>
    public const int FixedBytes = 16 + 4 + 4 + 8 + 8 + 2 + 2;

    /// <summary>Null for a plain transfer.</summary>
    public TransferTerms? Terms { get; init; }

    /// <summary>The transfer that this one refunds, or the deposit that it corrects.</summary>
    public TransferId? RefundOf =>
        (Terms as TransferTerms.Refund)?.Original ?? (Terms as TransferTerms.Correction)?.Deposit;

    /// <summary>The account that signs it and owns its idempotency key. That is the payer, except in a collection and
    /// in a guardian's correction.</summary>
    public int Signer => Terms switch
    {
        TransferTerms.Collection => To,
        TransferTerms.Correction correction => correction.Signer,
        _ => From,
    };

    /// <summary>Whether <see cref="To"/> must be an account. Otherwise it must be <see cref="Limits.Bank"/>.</summary>
    public bool HasPayee => Terms is not (TransferTerms.Withdrawal or TransferTerms.Correction or Setting);

    /// <summary>TRANSFER, DEPOSIT, WITHDRAWAL, REFUND, COLLECTION, CORRECTION, or the name of a setting.</summary>
    public string Operation => Terms?.Kind.Name ?? (From == Limits.Bank ? "DEPOSIT" : "TRANSFER");

    /// <summary>Bytes that this transfer takes.</summary>
    public int EncodedBytes => FixedBytes + Encoding.UTF8.GetByteCount(Memo) + Encoding.UTF8.GetByteCount(PaymentKey)
        + (Terms?.EncodedBytes ?? 0);

    /// <summary>SHA-256 of the canonical form: what the payer signs of it.</summary>
    public Hash Digest()
    {
        CanonicalWriter writer = CanonicalWriter.Take();
        Write(writer);
        return writer.FinishHash();
    }

    /// <summary>Appends the canonical form (FORMAT.md, "Transfer").</summary>
    public void Write(CanonicalWriter writer)
    {
        WriteFormat1(writer);
        Terms?.Write(writer);
        writer.Text(PaymentKey);
    }

    /// <summary>Appends the form of format 1, which has no idempotency key.</summary>
    public void WriteFormat1(CanonicalWriter writer)
    {
        writer.U128(Id.Value);
        writer.U32(From);
        writer.U32(To);
        writer.U64(Amount.Minor);
        writer.U64(UnixMs);
        writer.Text(Memo);
    }

    /// <summary>Reads the canonical form. The amount's limits are not checked here: the bank records such a transfer
    /// as aborted, so that even a dishonest request leaves its trace.</summary>
    /// <exception cref="FormatFaultException">The bytes are no transfer.</exception>
    public static Transfer Read(ref CanonicalReader reader) => Read(ref reader, hasKey: true);

    /// <summary>Reads the form of format 1.</summary>
    /// <exception cref="FormatFaultException">The bytes are not a transfer.</exception>
    public static Transfer ReadFormat1(ref CanonicalReader reader) => Read(ref reader, hasKey: false);

    private static Transfer Read(ref CanonicalReader reader, bool hasKey)
    {
        TransferId id = new(reader.U128());
        int from = reader.U32();
        int to = reader.U32();
        Money amount = new(reader.U64());
        long unixMs = reader.U64();
        string memo = reader.Text(Limits.MemoCharacters);
        TransferTerms? terms = hasKey ? TransferTerms.Read(ref reader) : null;
        string key = hasKey ? reader.Text(Limits.PaymentKeyCharacters) : string.Empty;
        return new Transfer(id, from, to, amount, memo, unixMs, key) { Terms = terms };
    }
}
