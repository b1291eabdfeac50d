using System.Globalization;
using System.Text.Json;
using Blockchain.Core.Protocol;
using Blockchain.Host.Http;
using Blockchain.Host.Terminal;
using CsvHelper;
using CsvHelper.Configuration;

namespace Blockchain.Host.Statements;

/// <summary>A way to write a statement. Other parties choose the memos, so each format keeps them as text.</summary>
public sealed class StatementFormat
{
    private static readonly StatementFormat[] All =
    [
        new("text", "text/plain", WriteText),
        new("csv", "text/csv", WriteCsv),
        new("json", "application/json", WriteJson),
        new("hledger", "text/plain", WriteJournal),
    ];

    private readonly string _name;
    private readonly Action<Statement, TextWriter> _write;

    private StatementFormat(string name, string mediaType, Action<Statement, TextWriter> write) =>
        (_name, ContentType, _write) = (name, $"{mediaType}; charset=utf-8", write);

    /// <summary>Its HTTP content type.</summary>
    public string ContentType { get; }

    /// <summary>Finds a format by name.</summary>
    /// <exception cref="FormatException">There is none.</exception>
    public static StatementFormat Parse(string name) =>
        Array.Find(All, format => format._name.Equals(name, StringComparison.OrdinalIgnoreCase))
            ?? throw new FormatException("the format must be text, csv, json or hledger.");

    /// <summary>The statement as lines that end with LF.</summary>
    public string Render(Statement statement)
    {
        using StringWriter writer = new(CultureInfo.InvariantCulture) { NewLine = "\n" };
        _write(statement, writer);
        return writer.ToString();
    }

    private static string Day(DateTime time) => $"{DateOnly.FromDateTime(time):O}";

    private static string Title(Statement statement) =>
        $"Statement of {statement.Name} (account {statement.Account})"
            + (statement.From is null ? string.Empty : $" from {statement.From:O}")
            + (statement.To is null ? string.Empty : $" to {statement.To:O}") + ", dates in UTC"
            + (statement.Note is null ? string.Empty : $" ({statement.Note})");

    private static IEnumerable<string[]> Rows(Statement statement, string closingMemo = "") => statement.Entries
        .Select(entry => new[]
        {
            Day(entry.Time), $"{entry.Block}", entry.Operation, entry.Counterparty ?? "", entry.Amount, entry.Balance,
            Wording.Plain(entry.Memo),
        })
        .Prepend([$"{statement.From:O}", "", "opening balance", "", "", statement.OpeningBalance, ""])
        .Append([$"{statement.To:O}", "", "closing balance", "", "", statement.ClosingBalance, closingMemo]);

    private static void WriteText(Statement statement, TextWriter writer)
    {
        TextTable table = new("date", ">block", "operation", "counterparty", ">amount", ">balance", "memo");
        foreach (string[] row in Rows(statement))
        {
            table.Add(row);
        }

        foreach (string line in table.Lines().Prepend(Title(statement)))
        {
            writer.WriteLine(line);
        }
    }

    private static void WriteJson(Statement statement, TextWriter writer) =>
        writer.WriteLine(JsonSerializer.Serialize(statement, WireJson.Default.Statement));

    private static void WriteCsv(Statement statement, TextWriter writer)
    {
        writer.WriteLine("date,block,operation,counterparty,amount,balance,memo");
        using CsvWriter csv = new(writer, new CsvConfiguration(CultureInfo.InvariantCulture) { NewLine = "\n" }, true);
        foreach (string[] row in Rows(statement, closingMemo: statement.Note ?? ""))
        {
            Array.ForEach(row[..^1], csv.WriteField);

            // CsvHelper's own escaping would also turn negative amounts into text. A spreadsheet that expects
            // semicolons starts a new cell after each one, whatever the quotes say.
            csv.WriteField(string.Join(';', row[^1].Split(';').Select(
                part => part.TrimStart().TrimStart('"') is ['=' or '+' or '-' or '@', ..] ? $"'{part}" : part)));
            csv.NextRecord();
        }
    }

    private static void WriteJournal(Statement statement, TextWriter writer)
    {
        string account = $"assets:ledger:{statement.Name}";
        writer.WriteLine($"; {Title(statement)}\n; ledger {statement.Ledger}");

        // Without this, books that use a decimal comma read the point as a thousands separator.
        writer.WriteLine("decimal-mark .");
        if (statement.From is { } from)
        {
            // An assignment posts nothing when the previous period's journal comes before it.
            writer.WriteLine(
                $"\n{from:O} * opening balance\n    {account}  = {statement.OpeningBalance}\n    equity:opening");
        }

        foreach (StatementEntry entry in statement.Entries)
        {
            string operation = entry.Operation.ToLowerInvariant();
            bool isExpense = entry.Amount.StartsWith('-') != (operation == "refund");
            string other = entry.Counterparty is { } name
                ? $"{(isExpense ? "expenses" : "income")}:{name}"
                : $"equity:{operation}";

            // A semicolon would start a comment, in which hledger reads tags. Journals have no escape for it.
            string note = entry.Memo.Length == 0 ? "" : $" | {Wording.Plain(entry.Memo).Replace(';', '\uff1b')}";
            writer.WriteLine($"\n{Day(entry.Time)} * ({entry.Block}) {entry.Counterparty ?? operation}{note}");
            writer.WriteLine($"    {account}  {entry.Amount} = {entry.Balance}\n    {other}");
        }

        if (statement.To is { } to)
        {
            writer.WriteLine($"\n{to:O} * closing balance\n    {account}  0.00 = {statement.ClosingBalance}");
        }
    }
}
