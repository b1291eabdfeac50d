namespace Blockchain.Core.Ledger;

/// <summary>A successful transfer, and how much of it has not been refunded.</summary>
public readonly record struct Refundable(int Payer, int Payee, Money Remaining)
{
    internal Refundable Less(Money refund) => this with { Remaining = new Money(Remaining.Minor - refund.Minor) };
}
