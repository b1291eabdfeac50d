using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Bookkeeping.Statements;

/// <summary>A statement or a report as an hledger journal, whose balance assertions let hledger check it.</summary>
internal static class Journal
{
    private const string Clearing = "equity:clearing";

    public static void Write(Statement statement, TextWriter writer)
    {
        string account = Asset(statement.Name);
        WriteHeader(writer, Labels.Title(statement), statement.Ledger);
        WriteOpening(writer, statement.From, statement.Name, statement.OpeningBalance);
        foreach (StatementEntry entry in statement.Entries)
        {
            string operation = entry.Operation.ToLowerInvariant();
            bool isExpense = entry.Amount.StartsWith('-') != (operation == "refund");
            string other = entry.Counterparty is { } name
                ? $"{(isExpense ? "expenses" : "income")}:{name}"
                : Equity(entry.Operation);
            string note = entry.Memo.Length == 0 ? "" : $" | {AsText(entry.Memo)}";
            string dates = Labels.Day(entry) + (entry.ValueDate is { } value ? $"={value:O}" : "");
            string payee = (entry.CorrectsBlock is null ? "" : "correction of ") + (Labels.Other(entry) ?? operation);
            writer.WriteLine($"\n{dates} * ({entry.Block}) {AsPayee(payee)}{note}");
            writer.WriteLine($"    {account}  {entry.Amount} = {entry.Balance}\n    {other}");
        }

        if (statement.To is { } to)
        {
            writer.WriteLine($"\n{to:O} * closing balance\n    {account}  0.00 = {statement.ClosingBalance}");
        }
    }

    /// <summary>Each account's turnover goes through a clearing account, which the money that entered and left the
    /// ledger must bring back to zero.</summary>
    public static void Write(Report report, TextWriter writer)
    {
        WriteHeader(writer, Labels.Title(report), report.Ledger);
        foreach (ReportLine line in report.Accounts)
        {
            string account = Asset(line.Name);
            WriteOpening(writer, report.From, line.Name, line.OpeningBalance);
            string payee = AsPayee(Labels.Name(line.Name, line.DisplayName));
            writer.WriteLine($"\n{report.ClosingDay:O} * {payee} | money in and out");
            writer.WriteLine($"    {account}  {line.MoneyIn}");
            writer.WriteLine($"    {account}  {Negate(line.MoneyOut)} = {line.ClosingBalance}\n    {Clearing}");
        }

        foreach (ReportFlow flow in report.Flows.Where(flow => flow.Operation != "TRANSFER" && flow.Net != "0.00"))
        {
            writer.WriteLine($"\n{report.ClosingDay:O} * {Labels.Of(flow)}");
            writer.WriteLine($"    {Clearing}  {flow.Net}\n    {Equity(flow.Operation)}");
        }

        writer.WriteLine($"\n{report.ClosingDay:O} * reconciliation\n    {Clearing}  0.00 = 0.00");
    }

    /// <summary>Adds the declarations that <c>hledger check --strict</c> requires. They are optional because they also
    /// apply to any books that include the journal: they reorder accounts, and make a later "12,50" mean 1250.
    /// </summary>
    public static void WriteStrict<T>(T document, TextWriter writer, Action<T, TextWriter> write)
    {
        using StringWriter journal = new(writer.FormatProvider) { NewLine = "\n" };
        write(document, journal);
        IEnumerable<string> accounts = journal.ToString().Split('\n')
            .Where(line => line.StartsWith(' ')).Select(posting => posting.TrimStart().Split("  ")[0]);
        writer.WriteLine($"{journal}\ncommodity 1000.00");

        // hledger orders each level by its declarations, so these must be sorted to keep the alphabetical order.
        foreach (string account in accounts.Distinct().Order(StringComparer.Ordinal))
        {
            writer.WriteLine($"account {account}");
        }
    }

    // Without the decimal mark, books that use a decimal comma read the point as a thousands separator.
    private static void WriteHeader(TextWriter writer, string title, string ledger) =>
        writer.WriteLine($"; {title}\n; ledger {ledger}\ndecimal-mark .");

    // An assignment posts nothing when the previous period's journal comes before it.
    private static void WriteOpening(TextWriter writer, DateOnly? day, string name, string balance)
    {
        if (day is not null)
        {
            writer.WriteLine($"\n{day:O} * opening balance\n    {Asset(name)}  = {balance}\n    equity:opening");
        }
    }

    private static string Asset(string name) => $"assets:ledger:{name}";

    private static string Equity(string operation) =>
        $"equity:{(operation == "CORRECTION" ? "deposit" : operation.ToLowerInvariant())}";

    private static string Negate(string unsigned) => unsigned == "0.00" ? unsigned : $"-{unsigned}";

    // A semicolon would start a comment, in which hledger reads tags. Journals have no escape for it.
    private static string AsText(string text) => Wording.Plain(text).Replace(';', '\uff1b');

    // A vertical bar would end the payee and start the note.
    private static string AsPayee(string text) => AsText(text).Replace('|', '\uff5c');
}
