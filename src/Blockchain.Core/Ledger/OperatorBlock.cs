using System.Collections.Immutable;
using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>An <see cref="OperatorOrder"/> signed by the bank: kind DEPOSIT, LIMIT or CLOSE.</summary>
public sealed class OperatorBlock : Block
{
    private PreparedDigest? _prepared;

    /// <summary>Creates the block, in the first format that has its order.</summary>
    public OperatorBlock(int epoch, BlockKey key, long unixMs, OperatorOrder order, Signature signature)
        : base(epoch, key)
    {
        (UnixMs, Order, Signature) = (unixMs, order, signature);
        Format = order.Format;
    }

    /// <summary>What the operator ordered.</summary>
    public OperatorOrder Order { get; }

    /// <summary>The bank's signature over <see cref="Digest"/>.</summary>
    public Signature Signature { get; }

    /// <inheritdoc/>
    public override long UnixMs { get; }

    /// <inheritdoc/>
    public override string Kind => Order.Kind.Name;

    /// <inheritdoc/>
    public override string Memo => (Order as OperatorOrder.Deposit)?.Memo ?? string.Empty;

    /// <inheritdoc/>
    public override ImmutableArray<Posting> Postings => Order.Postings;

    /// <inheritdoc/>
    public override ImmutableArray<int> AffectedAccounts => [Order.Account];

    /// <inheritdoc/>
    public override (Transfer Transfer, Outcome Outcome)? Movement => Order is OperatorOrder.Deposit made
        ? (new Transfer(made.Id, Limits.Bank, made.Account, made.Amount, made.Memo, UnixMs, made.Key), Outcome.Success)
        : null;

    private protected override byte KindCode => Order.Kind.Code;

    /// <summary>What the bank signs: the ledger's id and every byte of the block before the signature.</summary>
    public Hash Digest(Hash ledger) => _prepared?.Find(ledger, [this]) ?? WriteSigned(ledger).FinishHash();

    /// <summary>The bytes that the bank signs, and their digest, which <see cref="Digest"/> then reuses.</summary>
    internal (byte[] Bytes, Hash Digest) PrepareSigned(Hash ledger)
    {
        byte[] bytes = WriteSigned(ledger).Finish();
        _prepared = new PreparedDigest(ledger, [this], Hash.Of(bytes));
        return (bytes, _prepared.Digest);
    }

    /// <summary>The same block with a new signature.</summary>
    public OperatorBlock Signed(Hash ledger, Func<Hash, Signature> sign) =>
        new(Epoch, Key, UnixMs, Order, sign(Digest(ledger))) { Format = Format };

    /// <inheritdoc/>
    public override int? Signer => Limits.Bank;

    /// <inheritdoc/>
    public override RequiredSignature GetRequiredSignature(Hash ledger, IReadOnlyList<Block> group) =>
        new(Digest(ledger), Signature);

    private protected override void WriteBody(CanonicalWriter writer)
    {
        writer.U64(UnixMs);
        Order.Write(writer);
        writer.Signature(Signature);
    }

    private CanonicalWriter WriteSigned(Hash ledger)
    {
        CanonicalWriter writer = CanonicalWriter.Take();
        writer.Raw("blockchain/order/1"u8);
        writer.Hash(ledger);
        writer.Raw(Canonical.Span[..^Signature.Size]);
        return writer;
    }
}
