using System.Security.Cryptography;
using System.Text;
using Blockchain.Host.Csv;
using Blockchain.Host.Http;

namespace Blockchain.Cli.Treasurer;

/// <summary>A list from the treasurer's page, read only as far as its columns. The bank checks its rows.</summary>
internal sealed class UploadedSheet
{
    private readonly SheetColumns _columns;

    /// <exception cref="InvalidDataException">The text is empty, or the choices are malformed.</exception>
    public UploadedSheet(string text, ListLayout layout, ColumnChoices choices)
    {
        bool isDownload = layout == ListLayout.Deposits;
        Choices = choices;
        string[] ignored = choices.Outgoing is { } outgoing ? [.. choices.Ignore, outgoing] : choices.Ignore;
        Options = new ListOptions(choices.Columns, choices.Where, ignored)
        {
            // The bank replaces the prefix. With any, the list needs no column of keys.
            KeyPrefix = isDownload ? "download" : null,
            DateOrder = choices.DateOrder,
            IsFromPage = true,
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

    /// <summary>Whether the bank can be asked about its rows.</summary>
    public bool IsReadable => Missing is [] && _columns.HeadingError is null;

    /// <summary>Equal for files with the same heading row.</summary>
    public string Headings => string.Join('\n', _columns.Header.Record.Cells.Select(ListHeader.Fold));

    /// <summary>Decodes a file, and reads its columns.</summary>
    /// <exception cref="ApiException">It is too large, or is not a list.</exception>
    public static UploadedSheet Read(byte[] file, Func<string, UploadedSheet> read)
    {
        if (file.Length > ListFile.MaxBytes)
        {
            throw AdminLink.Refuse($"the file is larger than {ListFile.MaxBytes >> 20} MiB. Split it.");
        }

        try
        {
            return read(ListText.Decode(file));
        }
        catch (InvalidDataException error)
        {
            throw AdminLink.Refuse($"this file cannot be used: {error.Message}");
        }
    }

    /// <summary>Identifies the rows that would be booked, and what the treasurer was told about them.</summary>
    /// <returns>Null if nothing can be booked.</returns>
    public static string? DigestOf(ListFindings findings, IReadOnlyCollection<(int Line, string Terms)> rows)
    {
        if (rows.Count == 0 || findings is not { Conflicts: [], Errors: [] })
        {
            return null;
        }

        HashSet<int> lines = [.. rows.Select(row => row.Line)];
        IEnumerable<string> parts = findings.Warnings.Concat(findings.Notes.Where(note => lines.Contains(note.Line)))
            .Select(each => (each.Line, each.Text)).Concat(rows).Select(each => $"{each}");
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\0', parts))));
    }

    /// <summary>Has the bank check the rows, if the columns are known. A file that it cannot use still gets its column
    /// menus, which may be the remedy.</summary>
    public async Task<(SheetAnswer Sheet, T? Review)> ReviewAsync<T>(Func<Task<T>> review)
        where T : class
    {
        SheetColumn[] columns = [];
        try
        {
            columns = _columns.Describe();
            return (Answer(Missing is [] ? _columns.HeadingError : null), IsReadable ? await review() : null);
        }
        catch (Exception error)
            when (error is InvalidDataException or ApiException { Type: ProblemTypes.Prefix + "refused" })
        {
            return (Answer(error.Message), null);
        }

        SheetAnswer Answer(string? error) => new(columns, Choices, Missing, error);
    }
}
