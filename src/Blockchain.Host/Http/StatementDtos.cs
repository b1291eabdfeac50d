namespace Blockchain.Host.Http;

/// <summary>An account's postings in a period. Amounts have two decimals; dates and times are UTC.</summary>
/// <param name="Ledger">Hash of the ledger's first block.</param>
/// <param name="From">The first day; null for the start of the ledger.</param>
/// <param name="To">The last day; null for the end of the ledger.</param>
public sealed record Statement(
    string Ledger, int Account, string Name, DateOnly? From, DateOnly? To, string OpeningBalance,
    IReadOnlyList<StatementEntry> Entries, string ClosingBalance)
{
    /// <summary>"statement".</summary>
    public string Command => "statement";

    /// <summary>Whether no later block can fall into the period.</summary>
    public bool Final { get; init; }

    /// <summary>Says that the statement is not final, and how recent it is; null if it is final.</summary>
    public string? Note { get; init; }
}

/// <summary>One posting of a <see cref="Statement"/>.</summary>
/// <param name="Time">The booking time.</param>
/// <param name="Operation">OPEN, TRANSFER, DEPOSIT, WITHDRAWAL or REFUND.</param>
/// <param name="Counterparty">The other account's name; null for money that enters or leaves the ledger.</param>
/// <param name="Amount">Negative for a debit.</param>
/// <param name="Balance">The balance after it.</param>
public sealed record StatementEntry(
    DateTime Time, long Block, string Operation, string? Counterparty, string Memo, string Amount, string Balance);
