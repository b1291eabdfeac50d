using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Bookkeeping.Statements;

/// <summary>A statement as text or CSV. The columns of block format 4 appear only if an entry needs them.</summary>
internal static class StatementTable
{
    private static readonly string[] Headings =
        ["date", "block", "operation", "counterparty", "amount", "balance", "memo"];

    private static readonly string[] Format4Headings = ["value_date", "corrects_block", "counterparty_display_name"];

    public static void WriteText(Statement statement, TextWriter writer)
    {
        bool hasValueDates = statement.Entries.Any(entry => entry.ValueDate is not null);
        Tables.WriteText(
            writer, Labels.Title(statement),
            Fit(["date", "value date", ">block", "operation", "counterparty", ">amount", ">balance", "memo"]),
            statement.Entries.Select(TextRow)
                .Prepend([$"{statement.From:O}", "", "", "opening balance", "", "", statement.OpeningBalance, ""])
                .Append([$"{statement.To:O}", "", "", "closing balance", "", "", statement.ClosingBalance, ""])
                .Select(Fit));

        string[] Fit(string[] row) => hasValueDates ? row : [row[0], .. row[2..]];
    }

    public static void WriteCsv(Statement statement, TextWriter writer)
    {
        bool isWide = statement.Entries.SelectMany(Format4Cells).Any(cell => cell.Length > 0);
        Tables.WriteCsv(
            writer, [.. Headings, .. isWide ? Format4Headings : []], ["memo", "counterparty_display_name"],
            statement.Entries.Select(CsvRow)
                .Prepend([$"{statement.From:O}", "", "opening balance", "", "", statement.OpeningBalance])
                .Append(
                    [$"{statement.To:O}", "", "closing balance", "", "", statement.ClosingBalance, statement.Note]));
    }

    private static string[] TextRow(StatementEntry entry) =>
    [
        Labels.Day(entry), $"{entry.ValueDate:O}", $"{entry.Block}", entry.Operation, Labels.Other(entry) ?? "",
        entry.Amount, entry.Balance, Wording.Plain(entry.Memo),
    ];

    private static string?[] CsvRow(StatementEntry entry) =>
    [
        Labels.Day(entry), $"{entry.Block}", entry.Operation, entry.Counterparty, entry.Amount, entry.Balance,
        entry.Memo, .. Format4Cells(entry),
    ];

    private static string[] Format4Cells(StatementEntry entry) =>
        [$"{entry.ValueDate:O}", $"{entry.CorrectsBlock}", entry.CounterpartyDisplayName ?? ""];
}
