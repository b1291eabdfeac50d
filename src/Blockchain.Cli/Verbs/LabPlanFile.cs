using System.Text;
using System.Text.RegularExpressions;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Lab.Exams;
using Blockchain.Lab.Submissions;

namespace Blockchain.Cli.Verbs;

/// <summary>The table of <c>lab grade --dry-run</c> as a CSV file, which a teacher corrects and passes back.</summary>
internal static partial class LabPlanFile
{
    // A submission can cause thousands of notes, and the reader limits the length of a row.
    private const int MaxNoteBytes = 4_000;

    private static readonly string[] Columns = ["submission", "name", "id", "program", "build", "node", "skip"];

    private static readonly ListLayout Layout = new(
        Columns, [], $"Keep the columns that --write-plan wrote: {string.Join(", ", Columns)}.");

    /// <summary>Writes a new file.</summary>
    public static void Write(string path, IEnumerable<Submission> submissions)
    {
        // The byte order mark makes Excel read names as UTF-8.
        using SheetWriter sheet = new(new StreamWriter(new FileStream(path, FileMode.CreateNew), Encoding.UTF8));
        sheet.WriteRow([.. Columns, "notes"]);
        foreach (Submission one in submissions)
        {
            string notes = string.Join(' ', one.NoteLines.Prepend(Reasons.NotGraded(one) ?? one.Summary));
            string[] cells =
            [
                one.Name, one.Student, one.Id, one.MainFile, one.Given.Build ?? "", one.Given.Run ?? "", "",
                FileKinds.Shorten(notes, MaxNoteBytes),
            ];
            sheet.WriteRow([.. cells.Select(Guard)]);
        }
    }

    /// <summary>Reads exactly one row for each submission.</summary>
    /// <param name="labels">The submissions of the download.</param>
    /// <exception cref="InvalidDataException">The file is unusable, or does not match the download.</exception>
    public static Dictionary<string, PlanRow> Read(string path, IReadOnlyList<string> labels)
    {
        string text = ListText.Decode(ListFile.Read(path));
        ListHeader header = HeaderSearch.Find(text, Layout);
        Dictionary<string, PlanRow> rows = [];
        foreach (CsvRecord record in CsvRecords.Read(text, header.Delimiter)
            .Where(record => record.Line > header.Record.Line))
        {
            PlanRow row = ReadRow(header, record);
            string label = FindLabel(header, record, labels);
            if (!rows.TryAdd(label, row))
            {
                throw Fault(record, $"'{label}' is also on line {rows[label].Line}. Keep one row.");
            }
        }

        if (labels.Except(rows.Keys).ToArray() is [_, ..] missing)
        {
            throw new InvalidDataException($"it has no row for '{string.Join("', '", missing)}'. Every submission "
                + "needs one; to leave it out, put yes under skip.");
        }

        return rows.Values.All(row => row.IsSkipped) ? throw new InvalidDataException("every row is skipped.") : rows;
    }

    private static PlanRow ReadRow(ListHeader header, CsvRecord record)
    {
        if (header.CheckCells(record) is { } fault)
        {
            throw Fault(record, fault);
        }

        bool isSkipped = Text("skip")?.Trim().ToLowerInvariant() switch
        {
            "yes" => true,
            "no" or null => false,
            _ => throw Fault(record, $"skip is '{Text("skip")}'. Write yes, or leave it empty."),
        };
        if (Text("program") is not null && Text("node") is not null)
        {
            throw Fault(record, "both program and node say what to run. Clear one of them.");
        }

        return new PlanRow(
            record.Line, Text("name"), Text("id"), Text("program"), new(Text("node"), Text("build")), isSkipped);

        string? Text(string column) =>
            Cell(header, record, column) is var cell && string.IsNullOrWhiteSpace(cell) ? null : cell;
    }

    private static string FindLabel(ListHeader header, CsvRecord record, IReadOnlyList<string> labels)
    {
        string label = Cell(header, record, "submission");
        if (labels.Contains(label))
        {
            return label;
        }

        // A name that is typed or saved again may differ in spaces, case or the encoding of its accents.
        return labels.Where(other => ListHeader.Fold(other) == ListHeader.Fold(label)).ToArray() is [var only]
            ? only
            : throw Fault(record, $"the download has no submission '{label}'. Restore that cell, or delete the row.");
    }

    // Each part between semicolons is guarded here, so that the sheet's writer adds no apostrophe that would stay.
    private static string Guard(string cell) =>
        string.Join(';', cell.Split(';').Select(part => NeedsGuard().IsMatch(part) ? $"'{part}" : part));

    private static string Cell(ListHeader header, CsvRecord record, string column) => string.Join(
        ';', record[header.At(column)].Split(';')
            .Select(part => part is ['\'', .. var rest] && NeedsGuard().IsMatch(rest) ? rest : part));

    private static InvalidDataException Fault(CsvRecord record, string text) => new($"line {record.Line}: {text}");

    // What a spreadsheet would evaluate or rewrite: a formula, or a number or date other than a short integer. The same
    // text after apostrophes is guarded too, so that removing one apostrophe always restores the original.
    [GeneratedRegex(@"^['""\s]*(?:[-=+@]|(?![1-9][0-9]{0,10}\z)[0-9][-0-9.,:/eE ]*\z)")]
    private static partial Regex NeedsGuard();
}
