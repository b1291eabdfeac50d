using Blockchain.Bank.Admin;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Bank.Treasurer.Sheets;

/// <summary>A list from the treasurer's page, read only as far as its columns.</summary>
internal sealed class UploadedSheet
{
    private readonly string _text;
    private readonly SheetColumns _columns;

    /// <exception cref="InvalidDataException">The text is empty, or the choices are malformed.</exception>
    public UploadedSheet(string text, ListLayout layout, ColumnChoices choices)
    {
        bool isDownload = layout == ListLayout.Deposits;
        if (choices is not { OutSign: null or "+" or "-", DecimalMark: null or "." or ",", Delimiter: null or [_] }
            || !HeaderSearch.Delimiters.Contains(choices.Delimiter ?? ""))
        {
            throw new InvalidDataException("its format is not one of those under Columns.");
        }

        (_text, Choices) = (text, choices);
        string[] ignored = [.. choices.Ignore, .. new[] { choices.Outgoing, choices.Credit?.Heading }.OfType<string>()];
        Options = new ListOptions(choices.Columns, choices.Where, ignored)
        {
            // With any prefix, the list needs no column of keys.
            KeyPrefix = isDownload ? "download" : null,
            DateOrder = choices.DateOrder,
            IsFromPage = true,
            Delimiter = choices.Delimiter?[0],
            HeadingLine = choices.ByPosition ? null : choices.HeadingLine,
        };
        _columns = new SheetColumns(text, layout, Options, choices.ByPosition);
        if (_columns.Header is { Key: >= 0 } keyed)
        {
            Options = Options with { Ignore = [.. ignored, keyed.ReferenceTo(keyed.Key)] };
            _columns = new SheetColumns(text, layout, Options, choices.ByPosition);
        }

        Missing = isDownload && _columns.Header.Date < 0 ? [.. _columns.Missing, "date"] : _columns.Missing;
    }

    public ColumnChoices Choices { get; }

    public ListOptions Options { get; }

    public string[] Missing { get; }

    public ListHeader Header => _columns.Header;

    /// <inheritdoc cref="SheetColumns.Records"/>
    public CsvRecord[] Records => _columns.Records;

    /// <summary>The records above the headings.</summary>
    public CsvRecord[] Titles =>
        [.. CsvRecords.Read(_text, Header.Delimiter).TakeWhile(record => record.Line < Header.Record.Line)];

    /// <summary>Whether its rows can be checked.</summary>
    public bool IsReadable => Missing is [] && Error is null;

    private string? Error => Missing is not [] ? null
        : _columns.HeadingError ?? (Header.Layout == ListLayout.Deposits ? Header.Check(takesOptions: false) : null);

    /// <summary>Equal for files with the same heading row.</summary>
    public string Headings => string.Join('\n', _columns.Header.Record.Cells.Select(ListHeader.Fold));

    /// <summary>Reads a download in no known format. A name is not proposed as the payer beside an IBAN.</summary>
    public static UploadedSheet Propose(string text)
    {
        UploadedSheet sheet = new(text, ListLayout.Deposits, ColumnChoices.None);
        ListHeader header = sheet.Header;
        return header.Party >= 0 && sheet.Headings.Contains("iban", StringComparison.Ordinal)
            ? new(text, ListLayout.Deposits, ColumnChoices.None with { Ignore = [header.ReferenceTo(header.Party)] })
            : sheet;
    }

    /// <summary>Decodes a file, and reads its columns.</summary>
    /// <exception cref="ApiException">It is too large, or is not a list.</exception>
    public static UploadedSheet Read(byte[] file, Func<string, UploadedSheet> read)
    {
        if (file.Length > ListFile.MaxBytes)
        {
            throw OrderRunner.Conflict(
                "refused", $"the file is larger than {ListFile.MaxBytes >> 20} MiB. Split it.");
        }

        try
        {
            return read(ListText.Decode(file));
        }
        catch (InvalidDataException error)
        {
            throw OrderRunner.Conflict("refused", $"this file cannot be used: {error.Message}");
        }
    }

    /// <returns>-1 for no heading.</returns>
    public int Find(string? heading) => heading is null ? -1 : Header.Named.FirstOrDefault(
        column => ListHeader.Fold(Header.ReferenceTo(column)) == ListHeader.Fold(heading)
            || ListHeader.PositionOf(column) == heading,
        -1);

    /// <summary>Checks the rows, if the columns are known. A file that cannot be used still gets its column menus,
    /// which may be the remedy.</summary>
    public async Task<(SheetAnswer Sheet, T? Review)> ReviewAsync<T>(Func<Task<T>> review)
        where T : class
    {
        SheetColumn[] columns = [];
        try
        {
            columns = _columns.Describe();
            return (Answer(Error), IsReadable ? await review() : null);
        }
        catch (Exception error)
            when (error is InvalidDataException or ApiException { Type: ProblemTypes.Prefix + "refused" })
        {
            return (Answer(error.Message), null);
        }

        SheetAnswer Answer(string? error) => new(columns, Choices, Missing, error, Header.IsInFile ? Header.Line : 0);
    }
}

/// <param name="Missing">The roles for which the treasurer must choose a column.</param>
/// <param name="Error">Why the file cannot be read with these choices.</param>
/// <param name="HeadingLine">0 if there is no heading row.</param>
internal sealed record SheetAnswer(
    SheetColumn[] Columns, ColumnChoices Choices, string[] Missing, string? Error, int HeadingLine)
{
    /// <summary>What else the treasurer must say about a download's format.</summary>
    public string[] Questions { get; init; } = [];
}
