using System.Text.Json.Serialization;

namespace Blockchain.Infrastructure.Http;

/// <summary>An account's postings in a period. Amounts have two decimals; times are UTC.</summary>
/// <param name="Ledger">Hash of the ledger's first block.</param>
/// <param name="From">The first day; null for the start of the ledger.</param>
/// <param name="To">The last day; null for the end of the ledger.</param>
public sealed record Statement(
    string Ledger, int Account, string Name, DateOnly? From, DateOnly? To, string OpeningBalance,
    IReadOnlyList<StatementEntry> Entries, string ClosingBalance) : CopyAnswer
{
    /// <summary>"statement".</summary>
    public string Command => "statement";

    /// <summary>Whether no later block can fall into the period.</summary>
    public bool Final { get; init; }

    /// <summary>Says that the statement is not final, or what the bank has not signed; null for neither.</summary>
    public string? Note { get; init; }

    /// <summary>The time zone of the dates; absent for UTC.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? TimeZone { get; init; }

    /// <summary>The display name at the end of the period; absent for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? DisplayName { get; init; }
}

/// <summary>One posting of a <see cref="Statement"/>.</summary>
/// <param name="Time">The booking time.</param>
/// <param name="Operation">OPEN, TRANSFER, DEPOSIT, WITHDRAWAL, REFUND, COLLECTION, CORRECTION or CLAIM_PAYMENT; or
/// FORGIVE or MARK_PAID, with an amount of 0.00.</param>
/// <param name="Counterparty">The other account's name; null for money that enters or leaves the ledger.</param>
/// <param name="Amount">Negative for a debit.</param>
/// <param name="Balance">The balance after it.</param>
public sealed record StatementEntry(
    DateTime Time, long Block, string Operation, string? Counterparty, string Memo, string Amount, string Balance)
{
    /// <summary>The booking date in the statement's time zone; absent for UTC.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateOnly? Date { get; init; }

    /// <summary>The day on which a deposit arrived; absent if it was not stated.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateOnly? ValueDate { get; init; }

    /// <summary>For a correction, the block of the deposit.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? CorrectsBlock { get; init; }

    /// <summary>The other account's display name at the end of the period; absent for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? CounterpartyDisplayName { get; init; }
}
