using System.Text.RegularExpressions;

namespace Blockchain.Host.Csv;

/// <summary>What a word in a heading or a cell indicates.</summary>
[Flags]
internal enum Sense
{
    None = 0,
    Direction = 1 << 0,
    Kind = 1 << 1,
    Status = 1 << 2,
    Unit = 1 << 3,
    Currency = 1 << 4,
    Debt = 1 << 5,
    Closing = 1 << 6,
    Outgoing = 1 << 7,
    Incoming = 1 << 8,
    Failed = 1 << 9,
    Unsettled = 1 << 10,

    /// <summary>The value needs no heading to be understood.</summary>
    Unmistakable = 1 << 11,
}

/// <summary>The words that make an unused column a conflict. Do not add languages: a remark shows the user any column
/// that divides the rows, without a vocabulary.</summary>
internal static partial class ColumnWords
{
    private static readonly (Sense Sense, string Words)[] Table =
    [
        (Sense.Direction, "direction sign flow dc drcr crdr cdtdbtind"),
        (Sense.Kind, "type side indicator transaction"),
        (Sense.Status, "status state"),
        (Sense.Unit, "unit units scale denomination"),
        (Sense.Unit | Sense.Currency, "currency ccy"),
        (Sense.Unit | Sense.Unmistakable, "cents"),
        (Sense.Debt, "owes owed owing debt due arrears"),
        (Sense.Closing, "closing ending"),
        (Sense.Outgoing | Sense.Unmistakable, "debit débit dbit soll outgoing outflow withdrawal"),
        (Sense.Incoming | Sense.Unmistakable, "credit crédit crdt haben incoming inflow deposit"),
        (Sense.Outgoing, "debits dr db d s out sent expense payable -"),
        (Sense.Incoming, "credits cr c h in received income receivable +"),
        (Sense.Failed, "denied declined rejected canceled cancelled reversed void"),
        (Sense.Failed | Sense.Unsettled, "failed"),
        (Sense.Unsettled, "pending refunded returned"),
    ];

    private static readonly Dictionary<string, Sense> Senses = Table
        .SelectMany(row => row.Words.Split(' '), (row, word) => (word, row.Sense))
        .ToDictionary(StringComparer.OrdinalIgnoreCase);

    public static Sense Of(string value) => Senses.GetValueOrDefault(value.TrimEnd('.'));

    /// <summary>All that the words of a heading indicate.</summary>
    public static Sense OfHeading(string heading) => Split(heading).Aggregate(Sense.None, (all, one) => all | Of(one));

    public static string[] Split(string heading) => [.. Word().Matches(heading).Select(word => word.Value)];

    [GeneratedRegex(@"[\p{L}\p{M}]+|(?<=^|/)[+-](?=/|\z)")]
    private static partial Regex Word();
}
