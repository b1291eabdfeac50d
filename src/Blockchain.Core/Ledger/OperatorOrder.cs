using System.Collections.Immutable;
using System.Globalization;
using Blockchain.Core.Bytes;

namespace Blockchain.Core.Ledger;

/// <summary>What the bank's operator can do to an account. No order debits it or changes its key.</summary>
public abstract record OperatorOrder
{
    private const byte DepositCode = 5;
    private const byte LimitCode = 6;
    private const byte CloseCode = 7;
    private const byte DatedDepositCode = 8;

    private OperatorOrder(int account) => Account = account;

    /// <summary>The account's number.</summary>
    public int Account { get; }

    /// <summary>The first block format that has this order.</summary>
    public byte Format => Kind.Code == DatedDepositCode ? Block.MandateFormat : Block.BookkeepingFormat;

    internal abstract (byte Code, string Name) Kind { get; }

    internal virtual ImmutableArray<Posting> Postings => [];

    internal static bool IsKind(byte code, byte format) => code == DatedDepositCode
        ? format >= Block.MandateFormat
        : format >= Block.BookkeepingFormat && code is >= DepositCode and <= CloseCode;

    internal static OperatorOrder Read(ref CanonicalReader reader, byte code) => code switch
    {
        DepositCode or DatedDepositCode => new Deposit(
            reader.U32(), new Money(reader.U64()), new TransferId(reader.U128()), reader.Text(Limits.MemoCharacters),
            reader.Text(Limits.PaymentKeyCharacters))
        { ValueDate = code == DatedDepositCode ? ReadDate(reader.U32()) : null },
        LimitCode => new Limit(reader.U32(), new Money(reader.U64())),
        _ => new Close(reader.U32()),
    };

    internal virtual void Write(CanonicalWriter writer) => writer.U32(Account);

    private static DateOnly ReadDate(int digits) =>
        DateOnly.TryParseExact($"{digits:D8}", "yyyyMMdd", CultureInfo.InvariantCulture, default, out DateOnly date)
            ? date
            : throw new FormatFaultException($"{digits} is not a date");

    /// <summary>Credits an account with money from outside the ledger.</summary>
    /// <param name="Key">The idempotency key, unique among all deposits; empty for none.</param>
    public sealed record Deposit(int Account, Money Amount, TransferId Id, string Memo, string Key)
        : OperatorOrder(Account)
    {
        /// <summary>The day on which the money arrived, for information; null if it is not stated.</summary>
        public DateOnly? ValueDate { get; init; }

        internal override (byte Code, string Name) Kind =>
            (ValueDate is null ? DepositCode : DatedDepositCode, "DEPOSIT");

        internal override ImmutableArray<Posting> Postings => [new(Account, Amount, Limits.Bank)];

        internal override void Write(CanonicalWriter writer)
        {
            base.Write(writer);
            writer.U64(Amount.Minor);
            writer.U128(Id.Value);
            writer.Text(Memo);
            writer.Text(Key);
            if (ValueDate is { } date)
            {
                writer.U32((date.Year * 10_000) + (date.Month * 100) + date.Day);
            }
        }
    }

    /// <summary>Lets an account spend until its balance is minus this amount.</summary>
    public sealed record Limit(int Account, Money Amount) : OperatorOrder(Account)
    {
        internal override (byte Code, string Name) Kind => (LimitCode, "LIMIT");

        internal override void Write(CanonicalWriter writer)
        {
            base.Write(writer);
            writer.U64(Amount.Minor);
        }
    }

    /// <summary>Permanently closes an account whose balance is zero.</summary>
    public sealed record Close(int Account) : OperatorOrder(Account)
    {
        internal override (byte Code, string Name) Kind => (CloseCode, "CLOSE");
    }
}
