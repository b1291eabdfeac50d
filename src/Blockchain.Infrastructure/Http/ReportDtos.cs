using System.Text.Json.Serialization;

namespace Blockchain.Infrastructure.Http;

/// <summary>Every account's balances and turnover in a period, and their totals. Amounts have two decimals.</summary>
/// <param name="Ledger">Hash of the ledger's first block.</param>
/// <param name="From">The first day; null for the start of the ledger.</param>
/// <param name="To">The last day; null for the end of the ledger.</param>
/// <param name="Flows">The total money in and out, by operation.</param>
/// <param name="Final">Whether no later block can fall into the period.</param>
/// <param name="Note">Says that the report is not final, or what the bank has not signed; null for neither.</param>
public sealed record Report(
    string Ledger, DateOnly? From, DateOnly? To, string TimeZone, IReadOnlyList<ReportLine> Accounts,
    string OpeningBalance, string MoneyIn, string MoneyOut, string ClosingBalance, IReadOnlyList<ReportFlow> Flows,
    bool Final, string? Note)
{
    /// <summary>"report".</summary>
    public string Command => "report";

    /// <summary>The collections that were still unpaid at the period's end. No balance includes them.</summary>
    public IReadOnlyList<ReportClaim> Unpaid { get; init; } = [];

    /// <summary>The day of the closing balances, also for a period without an end.</summary>
    [JsonIgnore]
    public DateOnly ClosingDay { get; init; }
}

/// <summary>One account in a <see cref="Report"/>.</summary>
/// <param name="DisplayName">Its display name at the end of the period; null for none.</param>
/// <param name="MoneyOut">The sum of its debits, without a sign.</param>
public sealed record ReportLine(
    int Account, string Name, string? DisplayName, string OpeningBalance, string MoneyIn, string MoneyOut,
    string ClosingBalance);

/// <summary>An unpaid collection in a <see cref="Report"/>.</summary>
/// <param name="Block">The block of its first failure.</param>
public sealed record ReportClaim(long Block, string Payer, string Collector, string Amount, string Memo);

/// <summary>The part of a <see cref="Report"/>'s totals that one operation accounts for.</summary>
/// <param name="Operation">OPEN, DEPOSIT, CORRECTION, WITHDRAWAL, or TRANSFER for all payments between
/// accounts.</param>
/// <param name="Net">Money in minus money out.</param>
public sealed record ReportFlow(string Operation, string MoneyIn, string MoneyOut, string Net);
