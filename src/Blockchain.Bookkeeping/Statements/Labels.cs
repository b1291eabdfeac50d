using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Bookkeeping.Statements;

/// <summary>The wording that tables and journals share.</summary>
internal static class Labels
{
    public static string Title(Statement statement) => Title(
        $"Statement of {Name(statement.Name, statement.DisplayName)} (account {statement.Account})", statement.From,
        statement.To, statement.TimeZone ?? "UTC", statement.Note);

    public static string Title(Report report) =>
        Title("Report of all accounts", report.From, report.To, report.TimeZone, report.Note);

    /// <summary>The booking date in the statement's time zone.</summary>
    public static string Day(StatementEntry entry) => $"{entry.Date ?? DateOnly.FromDateTime(entry.Time):O}";

    /// <summary>An account's name, then its display name if it has one.</summary>
    public static string Name(string name, string? displayName) =>
        displayName is null ? name : $"{name} ({Wording.Plain(displayName)})";

    /// <summary>The other account, or the deposit that is corrected; null for neither.</summary>
    public static string? Other(StatementEntry entry) =>
        entry.Counterparty is { } name ? Name(name, entry.CounterpartyDisplayName)
        : entry.CorrectsBlock is { } block ? $"deposit in block {block}"
        : null;

    public static string Of(ReportFlow flow) =>
        flow.Operation == "OPEN" ? "new accounts" : $"{flow.Operation.ToLowerInvariant()}s";

    private static string Title(string subject, DateOnly? from, DateOnly? to, string zone, string? note) =>
        $"{subject}{(from is null ? "" : $" from {from:O}")}{(to is null ? "" : $" to {to:O}")}, dates in {zone}"
            + (note is null ? "" : $" ({note})");
}
