namespace Blockchain.IntegrationTests.Releases.Differences;

/// <summary>A random list and its meaning, which change together. It uses none of the product's code.</summary>
internal sealed class Sheet
{
    private static readonly string[] Memos = ["", "dues", "rent, May", "a \"b\"; c", "50 cents", "Debit", "Grüße"];

    private readonly string _id;
    private readonly InputKind _kind;
    private readonly Random _random;
    private readonly Booking[] _rows;
    private readonly OrderedDictionary<string, string[]> _columns = [];
    private bool _isDoubtful;

    public Sheet(string id, InputKind kind, Random random)
    {
        (_id, _kind, _random) = (id, kind, random);
        bool isImport = kind == InputKind.Import;
        bool hasMemos = !isImport && random.Next(2) == 0;
        string[] keys = [.. "abcde"[..random.Next(2, 6)].Select(row => $"{id}-{row}")];
        string[] members = isImport ? keys : random.GetItems(TrialBank.Members, keys.Length);
        _rows =
        [
            .. keys.Zip(members, (key, member) => Input.Book(kind, key, member, random.Next(1, 300_000) / 100m) with
            {
                Memo = hasMemos ? random.Pick(Memos) : "",
            }),
        ];
        string party = kind switch
        {
            InputKind.PayList => "to",
            InputKind.CollectList => "from",
            InputKind.DepositList => random.Pick(["to", "name"]),
            _ => "name",
        };
        With(party, members).Written(random.Pick(Notation.Bare));
        if (!isImport)
        {
            With("key", keys);
        }

        if (hasMemos)
        {
            With("memo", [.. _rows.Select(row => row.Memo)]);
        }
    }

    private string Amount => _kind == InputKind.Import ? "balance" : "amount";

    /// <summary>Sets a column, whose values repeat down the rows.</summary>
    public Sheet With(string heading, params string[] values)
    {
        _columns[heading] = [.. _rows.Select((_, row) => values[row % values.Length])];
        return this;
    }

    /// <summary>Writes what the rows now mean into the amount column.</summary>
    public Sheet Written(Notation notation) => With(Amount, [.. _rows.Select(row => notation.Write(row.Amount))]);

    public Sheet WithAmountsUnder(string heading)
    {
        _columns.Remove(Amount, out string[]? cells);
        return With(heading, cells!);
    }

    /// <summary>Multiplies what the rows mean, but not their cells. A row times 0 must not be booked.</summary>
    public Sheet Times(params decimal[] factors) =>
        Meaning(factors, (row, factor) => row with { Amount = row.Amount * factor });

    public Sheet Doubtful()
    {
        _isDoubtful = true;
        return this;
    }

    /// <summary>Sets the value dates that the rows mean.</summary>
    public Sheet Dated(params string[] dates) => Meaning(dates, (row, date) => row with { Date = date });

    /// <summary>Saves it with a random delimiter, line ending, quoting and order of columns.</summary>
    public Input Save()
    {
        char delimiter = _random.Pick([',', ',', ';', '\t', '|']);
        (string end, bool quotesAll) = (_random.Pick(["\n", "\r\n"]), _random.Next(5) == 0);
        string[] headings = [.. _columns.Keys];
        _random.Shuffle(headings);
        string csv = _random.Pick(["", "", "\ufeff", $"sep={delimiter}{end}", $"Garden club{end}{end}"])
            + Line(_random.Next(3) == 0 ? headings.Select(heading => heading.ToUpperInvariant()) : headings)
            + string.Concat(_rows.Select((_, row) => Line(headings.Select(heading => _columns[heading][row]))));
        string command = Input.CommandOf(_kind);
        return new Input(_id, _kind, [command, $"{_id}.csv"], [.. _rows.Where(row => row.Amount != 0)])
        {
            Csv = csv,
            IsDoubtful = _isDoubtful,
        };

        string Line(IEnumerable<string> cells) => string.Join(delimiter, cells.Select(Quote)) + end;

        string Quote(string cell) =>
            quotesAll || cell.Contains(delimiter) || cell.Contains('"') ? $"\"{cell.Replace("\"", "\"\"")}\"" : cell;
    }

    private Sheet Meaning<T>(T[] values, Func<Booking, T, Booking> change)
    {
        for (int row = 0; row < _rows.Length; row++)
        {
            _rows[row] = change(_rows[row], values[row % values.Length]);
        }

        return this;
    }
}
