namespace Blockchain.Bank.Service;

/// <summary>The bank cannot answer now, and the caller may try again later.</summary>
public sealed class BankBusyException : Exception
{
    /// <summary>The bank is stopping or overloaded.</summary>
    public BankBusyException()
        : base("the bank is stopping or overloaded; try again later")
    {
    }

    private BankBusyException(string message)
        : base(message)
    {
    }

    /// <summary>Whether an order is known not to have reached the ledger.</summary>
    internal bool IsNotApplied { get; set; }

    /// <summary>The bank cannot show that it still holds the ledger.</summary>
    internal static BankBusyException WaitingForStore() =>
        new("the bank is waiting for its database; try again later");

    /// <summary>An order has reached the ledger, but is not known to be durable.</summary>
    internal static BankBusyException Unconfirmed() => new(
        "the outcome is unknown: the bank has accepted the order, but cannot confirm that it is stored. Repeat a "
            + "deposit only if it had an idempotency key");

    /// <summary>The cause is left to the log, because it may name the database or a path.</summary>
    internal static BankBusyException StoreFailed() =>
        new("the bank cannot access its data; its log has the cause");
}
