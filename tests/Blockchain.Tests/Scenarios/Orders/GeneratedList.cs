using System.Globalization;
using System.Text;

namespace Blockchain.Tests.Scenarios.Orders;

/// <summary>What is wrong with a generated list, apart from its harmless oddities.</summary>
internal enum Hazard
{
    None,
    Returned,
    MovedColumn,
    CutOff,
    SplitAmount,
    BlankAmount,
    Canceled,
    OtherCodePage,
    UnsignedDebit,
    UnreadDates,
    EnteredByHand,
}

internal sealed record Entry(string Account, decimal Amount, DateOnly Date, string Memo, string Key)
{
    public string Figure => Amount.ToString("0.00", CultureInfo.InvariantCulture);

    public override string ToString() => $"{Account} {Figure} {Memo}";
}

/// <summary>A file as a bank or a spreadsheet writes it, and the entries that its author means.</summary>
/// <param name="Columns">The choices of a job that was set up for an ordinary file.</param>
internal sealed record GeneratedList(byte[] Bytes, string[] Columns, Entry[] Intended)
{
    public bool HasDebits { get; private init; }

    /// <summary>Two entries for each day, which may be equal. No other entries share an amount.</summary>
    public static Entry[] Entries(Random random, int seed) =>
    [
        .. Enumerable.Range(0, random.Next(5, 9)).Select(i => new Entry(
            random.Next(2) == 0 ? "ann" : "bob", (10 * seed) + (i & ~1) + random.Next(1, 3) + 0.55m,
            new DateOnly(2020, 1, 1).AddDays((5 * seed) + (i / 2)), $"składka {seed}", $"k{seed}-{i}")),
    ];

    /// <param name="isDownload">Whether its rows have dates, in place of keys.</param>
    public static GeneratedList Of(Random random, Entry[] entries, Hazard hazard, bool isDownload)
    {
        List<Entry> intended = [.. entries];
        int odd = random.Next(entries.Length);
        string dates = hazard == Hazard.UnreadDates ? "Buchungstag" : "date";
        List<List<string>> rows = [[isDownload ? dates : "key", "to", "amount", "memo"], .. entries.Select(CellsOf)];
        string[] columns = ["to=to"];
        switch (hazard)
        {
            case Hazard.Returned:
                rows.Add(CellsOf(entries[odd] with { Amount = -entries[odd].Amount, Key = "back" }));
                intended.RemoveAt(odd);
                break;
            case Hazard.MovedColumn:
                Insert(2, "Balance", line => $"{1000 + line}.00");
                columns = ["to=to", "amount=#3"];
                break;
            case Hazard.CutOff:
                rows.ForEach(row => (row[2], row[3]) = (row[3], row[2]));
                break;
            case Hazard.SplitAmount:
                (rows[odd + 1][2], rows[odd + 1][3]) = (entries[odd].Figure[..^3], entries[odd].Figure[^2..]);
                break;
            case Hazard.BlankAmount:
                rows[odd + 1][2] = "";

                // A download is read with --sign, which leaves out the rows whose amounts are in a column of debits.
                intended.RemoveRange(odd, isDownload ? 1 : 0);
                break;
            case Hazard.Canceled or Hazard.UnsignedDebit:
                string[] words = hazard == Hazard.Canceled ? ["canceled", "done"] : ["Obciążenie", "Uznanie"];
                Insert(0, "Info", line => words[line == odd ? 0 : 1]);
                intended.RemoveAt(odd);
                break;
        }

        return new(Save(random, rows, hazard, entries.Sum(each => each.Amount)), columns, [.. intended])
        {
            HasDebits = hazard == Hazard.Returned,
        };

        List<string> CellsOf(Entry entry) =>
            [isDownload ? $"{entry.Date:O}" : entry.Key, entry.Account, entry.Figure, entry.Memo];

        void Insert(int column, string heading, Func<int, string> cell)
        {
            foreach ((int index, List<string> row) in rows.Index())
            {
                row.Insert(column, index == 0 ? heading : cell(index - 1));
            }
        }
    }

    private static byte[] Save(Random random, List<List<string>> rows, Hazard hazard, decimal total)
    {
        char delimiter = hazard == Hazard.SplitAmount ? ',' : ",;\t"[random.Next(3)];
        bool quotes = Sometimes() && hazard is not (Hazard.SplitAmount or Hazard.CutOff);
        (int amount, int memo) = (rows[0].IndexOf("amount"), rows[0].IndexOf("memo"));
        foreach (List<string> row in rows.Skip(1))
        {
            row[memo] = quotes && Sometimes() ? row[memo].Replace(" ", "\n") : row[memo];
            row[amount] = delimiter == ';' ? row[amount].Replace('.', ',') : row[amount];
        }

        if (hazard == Hazard.None && Sometimes())
        {
            rows.Add(["", "Total", total.ToString("0.00", CultureInfo.InvariantCulture), ""]);
        }

        if (hazard == Hazard.None && Sometimes())
        {
            rows.Index().ToList().ForEach(row => row.Item.Add(row.Index == 0 ? "Phone" : $"555-01{row.Index:00}"));
        }

        List<string> lines = rows.ConvertAll(row => string.Join(delimiter, row.Select(c => quotes ? $"\"{c}\"" : c)));
        lines.InsertRange(1, Sometimes() ? [""] : []);
        lines.InsertRange(0, Sometimes() ? ["Garden Club"] : []);
        string ending = Sometimes() ? "\r\n" : "\n";
        string text = string.Join(ending, lines);
        text = hazard == Hazard.CutOff ? text[..^random.Next(1, 8)] : Sometimes() ? text : text + ending;
        Encoding encoding = hazard == Hazard.OtherCodePage
            ? CodePagesEncodingProvider.Instance.GetEncoding(1250)!
            : new[] { new UTF8Encoding(false), Encoding.UTF8, Encoding.Unicode }[random.Next(3)];
        return [.. encoding.Preamble, .. encoding.GetBytes(text)];

        bool Sometimes() => random.Next(3) == 0;
    }
}
