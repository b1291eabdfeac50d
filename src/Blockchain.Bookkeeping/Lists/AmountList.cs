using Blockchain.Core;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>A CSV file of transfers or deposits, as spreadsheets save it and people type it.</summary>
/// <param name="Rows">Every data row, valid or not, except totals that are right and rows that are skipped.
/// </param>
/// <param name="Notes">Which parts of the file are ignored.</param>
public sealed record AmountList(IReadOnlyList<ListRow> Rows, IReadOnlyList<string> Notes)
{
    /// <summary>The questions about the whole list, such as why it may be incomplete.</summary>
    public IReadOnlyList<(int Line, string Text)> Questions { get; private init; } = [];

    /// <summary>The payments that another row may take back.</summary>
    public IReadOnlyList<RowHold> Returned { get; private init; } = [];

    /// <summary>Its conflicts are also among the rows, as errors of the heading row.</summary>
    public UnusedColumns Columns { get; private init; } = new();

    /// <inheritdoc cref="RowFilter.SumLeftOut"/>
    public IEnumerable<string> LeftOut { get; private init; } = [];

    /// <summary>The headings, and the derived key of each line; null only for a list that was not read from a file.
    /// </summary>
    public (ListHeader Header, Dictionary<int, string> Keys)? Source { get; private init; }

    /// <summary>Reads a file.</summary>
    /// <exception cref="InvalidDataException">The file as a whole is unusable; the message says why.</exception>
    public static AmountList Parse(byte[] content, ListLayout layout) =>
        Parse(content, layout, ListOptions.None, ListLedger.Empty);

    public static AmountList Parse(
        byte[] content, ListLayout layout, ListOptions options, ListLedger ledger, bool allowSimilar = false)
    {
        string text = ListText.Decode(content);
        ListHeader header = HeaderSearch.Find(text, layout, options);
        (List<CsvRecord> titles, List<CsvRecord> all, List<CsvRecord> totals) = Split(text, header);
        RequireHeadings(header, titles, ledger);
        if (layout == ListLayout.Deposits)
        {
            DecimalMarks.Resolve(all, header.Amount);
        }

        RowReader reader = new(header, ledger, all);
        List<CsvRecord> kept = RowFilter.Apply(header, all, reader.IsDamaged);
        List<CsvRecord> opposite = RowFilter.Opposite(header, all);
        bool checksTotals = kept.Count + opposite.Count >= all.Count;
        ILookup<bool, CsvRecord> byIsSkipped = kept.ToLookup(reader.HasNothingToPay);
        ILookup<bool, CsvRecord> byIsBlank = byIsSkipped[true].ToLookup(row => row[header.Amount].Trim() == "");
        ILookup<bool, CsvRecord> byIsMisplaced = titles.ToLookup(title => reader.CountTransferLines(title) > 0);
        List<CsvRecord> transfers = [.. byIsSkipped[false]];
        var returns = ReturnedRows.Find(header, reader, ledger, transfers, opposite, RowFilter.Debits(header, all));
        bool hasDebits = returns.HasOpposite || all.Exists(row => MemberCells.ValueOf(row[header.Amount]) < 0);
        UnusedColumns columns = UnusedColumns.Of(header, transfers, hasDebits);
        EqualRows equal = new(header, reader, all, kept, ledger);
        List<ListRow> rows = transfers.ConvertAll(reader.Read).ConvertAll(row => equal.Mark(reader.Review(row)));
        ListRow[] damagedTotals = [.. CheckTotalsAreIntact(header, reader, ledger, totals)];
        (ListRow[] wrongTotals, (int, string)[] oddTotals) = damagedTotals is [] && checksTotals
            ? TotalRows.Check(header, totals, rows, opposite)
            : (damagedTotals, []);
        bool areTotalsPlain = !totals.Exists(total => TotalRows.MayBePayment(header, total, transfers));
        bool endsInSum = checksTotals && oddTotals is [] && totals is [var sum] && transfers is [_, .., var last]
            && last.Line < sum.Line && sum[header.Date].Trim() == "";
        var unmatched = RowFilter.FindUnmatched(header, all);
        ListRow[] results =
        [
            .. byIsMisplaced[true].Select(title =>
                new ListRow(title.Line, null, "this looks like a transfer, but it is above the headings.")),
            .. FindMissedHeadings(header, transfers),
            .. columns.Conflicts.Select(conflict => new ListRow(header.Line, null, conflict.ToString())),
            .. header.Key < 0
                ? DerivedKeys.Check(rows, reader.AmountsByKey(), ledger, allowSimilar, header.Terms)
                : rows,
            .. wrongTotals,
        ];
        string?[] notes =
        [
            RowFilter.Note("ignored lines above the headings", byIsMisplaced[false]),
            header is { IsInferred: true, IsInFile: true } ? $"line {header.Line} is read as the headings." : null,
            header.DescribeIgnored(),
            RowFilter.Note("lines read as totals, and not paid", totals),
            .. areTotalsPlain ? Findings.Of(oddTotals).Lines : [],
            RowFilter.Describe(header, all, kept, skipsTotals: totals.Count > 0 && !checksTotals),
            RowFilter.Note("skipped lines whose amount is zero", byIsBlank[false]),
            equal.Note, returns.Note, .. unmatched.Notes,
        ];
        return new([.. results.OrderBy(row => row.Line)], [.. notes.OfType<string>()])
        {
            Columns = columns,
            Source = (header, reader.Keys),
            LeftOut = RowFilter.SumLeftOut(header, all),
            Returned = returns.Holds,
            Questions = all.Count == 0 ? CheckEmpty(header, titles, ledger) :
            [
                .. areTotalsPlain ? [] : oddTotals, .. unmatched.Questions, .. FindMoved(header, all, ledger),
                .. FindGaps(header, all, totals, endsInSum), .. FindRowQuestions(rows, [.. byIsBlank[true]]),
                // A deposit's memo and date identify it in later lists.
                .. layout == ListLayout.Deposits ? UnusedColumns.FindMisnamed(header, transfers) : [],
            ],
        };
    }

    private static IEnumerable<(int, string)> FindMoved(ListHeader header, List<CsvRecord> rows, ListLedger ledger) =>
        UnusedColumns.FindMoved(header, (column, chosen) => rows.Select(row => row[column].Trim())
            .Any(cell => chosen == header.Party ? ledger.NameOf(cell) is not null : cell.Length > 0));

    // Choosing columns by the cells of the first transfer would leave that one out.
    private static void RequireHeadings(ListHeader header, List<CsvRecord> titles, ListLedger ledger)
    {
        if (header.IsInferred && titles.Append(header.Record).FirstOrDefault(NamesAccount) is { } row)
        {
            throw new InvalidDataException(
                $"line {row.Line} names an account, but '{FieldText.Excerpt(row[header.Amount])}' is not an amount.");
        }

        if (MemberCells.ValueOf(header.Record[header.Amount]) is not null && NamesAccount(header.Record))
        {
            throw new InvalidDataException(
                $"line {header.Line} is a transfer. Add a heading row above it, or choose the columns by position. "
                    + "On the page, check \"The file has no heading row\".");
        }

        bool NamesAccount(CsvRecord record) => record.Raw.Length > 0
            && ledger.NameOf(ListHeader.OneLine(record[header.Party])) is not null;
    }

    // If the position of the amounts holds text, the last row is taken for the headings, and the others for titles.
    // That is certain only if they look like transfers. An empty statement can have a year or a balance there.
    private static (int, string)[] CheckEmpty(ListHeader header, List<CsvRecord> titles, ListLedger ledger)
    {
        if (header is not { IsInferred: true, IsInFile: true }
            || ListHeader.Fold(header.Record[header.Amount]) == header.Layout.Amount)
        {
            return [];
        }

        string message = $"no row has an amount in column {header.Amount + 1}; line {header.Line} has "
            + $"'{FieldText.Excerpt(header.Record[header.Amount])}' there. Check the positions.";
        bool endsInAmount = HasAmount(header.Record);
        bool hasTransfer = titles.Append(header.Record).Any(IsTransfer);
        if (endsInAmount && hasTransfer && titles.Count > 0)
        {
            throw new InvalidDataException(message);
        }

        return endsInAmount || hasTransfer ? [(header.Line, message)] : [];

        static bool HasAmount(CsvRecord record) => record.Cells.Any(HeaderSearch.IsAmount);

        bool IsTransfer(CsvRecord record) => HasAmount(record)
            && record.Cells.Any(cell => !ListLedger.IsNumber(cell) && ledger.NameOf(cell) is not null);
    }

    // A title such as "Balance;100.00" looks like the first row.
    private static IEnumerable<ListRow> FindMissedHeadings(ListHeader header, List<CsvRecord> transfers) => transfers
        .Where(record => header.IsInferred && record[header.Amount].Any(char.IsLetter)
            && MemberCells.ValueOf(record[header.Amount]) is null).Take(1)
        .Select(record => new ListRow(
            header.Line, null,
            $"line {record.Line} has no amount. If it holds the headings, choose one column by its heading."));

    private static (List<CsvRecord> Titles, List<CsvRecord> Transfers, List<CsvRecord> Totals) Split(
        string text, ListHeader header)
    {
        List<CsvRecord> titles = [], transfers = [], totals = [];
        foreach (CsvRecord record in CsvRecords.Read(text, header.Delimiter))
        {
            if (record.Line > header.Record.Line)
            {
                bool isTotal = TotalRows.IsOne(header, record)
                    && RowFilter.AdmitsTotal(header, record, !TotalRows.IsUnlabeled(header, record));
                (isTotal ? totals : transfers).Add(record);
            }
            else if (record.Line < header.Record.Line && HeaderSearch.DeclaredDelimiter(record.Raw) is null)
            {
                titles.Add(record);
            }

            if (transfers.Count + totals.Count > Limits.PendingTransfers)
            {
                throw new InvalidDataException($"it has more than {Limits.PendingTransfers:N0} rows. Split it.");
            }
        }

        return (titles, transfers, totals);
    }

    // Without a key column, nothing tells a total from a transfer to an account that is called like one.
    private static IEnumerable<ListRow> CheckTotalsAreIntact(
        ListHeader header, RowReader reader, ListLedger ledger, List<CsvRecord> totals) =>
        from total in totals
        let name = header.Key < 0 ? ledger.NameOf(total[header.Party].Trim()) : null
        let error = name is null
            ? reader.CheckCells(total)
            : $"this row could be a total or the account {name}. Remove it, or write the account's number."
        where error is not null
        select new ListRow(total.Line, null, error);

    // One question of each kind, because one for each row would bury the others.
    private static IEnumerable<(int Line, string Text)> FindRowQuestions(List<ListRow> rows, CsvRecord[] blank)
    {
        if (blank is [var first, .. var more])
        {
            yield return (first.Line, $"the row has no amount, and is skipped.{RowFilter.Note(" So are lines", more)}");
        }

        if (rows.FindAll(row => row.Entry?.DisplayName is not null) is [{ Entry: { } entry }, ..] named)
        {
            yield return (
                named[0].Line,
                $"'{FieldText.Excerpt(entry.DisplayName!)}' is the display name of {entry.Party}. Members choose their "
                    + $"own display names, so check the accounts in the plan ({RowFilter.Count(named.Count)}).");
        }
    }

    private static IEnumerable<(int Line, string Text)> FindGaps(
        ListHeader header, List<CsvRecord> transfers, List<CsvRecord> totals, bool endsInSum)
    {
        foreach (CsvRecord bare in totals.Where(record => !endsInSum && TotalRows.IsUnlabeled(header, record)))
        {
            yield return (bare.Line, "this row has only an amount, so it may be a total or an incomplete transfer.");
        }

        if (totals.TrueForAll(total => total.Line < transfers[^1].Line) && CutRow.Check(header, transfers) is { } cut)
        {
            yield return (transfers[^1].Line, cut);
        }
    }
}
