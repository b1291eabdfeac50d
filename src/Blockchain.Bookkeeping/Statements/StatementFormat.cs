using System.Globalization;
using System.Text.Json;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Bookkeeping.Statements;

/// <summary>A way to write a statement or a report.</summary>
public sealed class StatementFormat
{
    private static readonly StatementFormat[] All =
    [
        new("text", "txt", "text/plain", StatementTable.WriteText, ReportTable.WriteText),
        new("csv", "csv", "text/csv", StatementTable.WriteCsv, ReportTable.WriteCsv),
        new("json", "json", "application/json", WriteJson, WriteJson),
        new("hledger", "journal", "text/plain", Journal.Write, Journal.Write),
        new("hledger-strict", "journal", "text/plain",
            static (statement, writer) => Journal.WriteStrict(statement, writer, Journal.Write),
            static (report, writer) => Journal.WriteStrict(report, writer, Journal.Write)),
    ];

    private readonly string _name;
    private readonly Action<Statement, TextWriter> _statement;
    private readonly Action<Report, TextWriter> _report;

    private StatementFormat(
        string name, string extension, string mediaType, Action<Statement, TextWriter> statement,
        Action<Report, TextWriter> report)
    {
        (_name, Extension, ContentType) = (name, extension, $"{mediaType}; charset=utf-8");
        (_statement, _report) = (statement, report);
    }

    /// <summary>Its HTTP content type.</summary>
    public string ContentType { get; }

    /// <summary>Its file extension, without the dot.</summary>
    public string Extension { get; }

    /// <summary>Finds a format by name.</summary>
    /// <exception cref="FormatException">There is none.</exception>
    public static StatementFormat Parse(string name) =>
        Array.Find(All, format => format._name.Equals(name, StringComparison.OrdinalIgnoreCase))
            ?? throw new FormatException("the format must be text, csv, json, hledger or hledger-strict.");

    /// <summary>The statement as lines that end with LF.</summary>
    public string Render(Statement statement) => Render(statement, _statement);

    /// <summary>The report as lines that end with LF.</summary>
    public string Render(Report report) => Render(report, _report);

    private static string Render<T>(T document, Action<T, TextWriter> write)
    {
        using StringWriter writer = new(CultureInfo.InvariantCulture) { NewLine = "\n" };
        write(document, writer);
        return writer.ToString();
    }

    private static void WriteJson(Statement statement, TextWriter writer) =>
        writer.WriteLine(JsonSerializer.Serialize(statement, WireJson.Default.Statement));

    private static void WriteJson(Report report, TextWriter writer) =>
        writer.WriteLine(JsonSerializer.Serialize(report, WireJson.Default.Report));
}
