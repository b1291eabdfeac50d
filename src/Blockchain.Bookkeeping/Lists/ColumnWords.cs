using System.Text.RegularExpressions;

namespace Blockchain.Bookkeeping.Lists;

/// <summary>What a whole heading says that its column holds.</summary>
public enum Topic
{
    None,

    /// <summary>Nothing but debits and credits.</summary>
    Side,

    /// <summary>A direction, of money or of something else.</summary>
    Direction,
    Kind,
    BalanceKind,
    Status,
    Unit,
    Currency,
    ClosingBalance,

    /// <summary>A balance that is later than an opening balance.</summary>
    LaterBalance,
}

/// <summary>What the value of a cell indicates.</summary>
[Flags]
public enum Sense
{
    None = 0,
    Outgoing = 1 << 0,
    Incoming = 1 << 1,
    Failed = 1 << 2,
    Unsettled = 1 << 3,

    /// <summary>The value needs no heading to be understood.</summary>
    Unmistakable = 1 << 4,
}

/// <summary>The headings and values that show an unused column to matter.</summary>
public static partial class ColumnWords
{
    private static readonly (Topic Topic, string Headings)[] HeadingTable =
    [
        (Topic.Side, "dc,drcr,crdr,cdtdbtind,credit debit indicator,debit credit indicator"),
        (Topic.Direction, "direction,sign,flow"),
        (Topic.Kind, "type,side,indicator,transaction,transaction type"),
        (Topic.BalanceKind, "balance type"),
        (Topic.Status, "status,state,transaction status,transfer status,payment status,order status"),
        (Topic.Unit, "unit,units,scale,denomination"),
        (Topic.Currency, "currency,ccy,currency code"),
        (Topic.ClosingBalance, "closing balance,ending balance"),
        (Topic.LaterBalance, "current balance,new balance,final balance"),
    ];

    private static readonly string[][] Pairs =
    [
        .. ("debit credit,débit crédit,debet credit,debet kredit,debito credito,débito crédito,dr cr,db cr,d c,d k,"
            + "soll haben,s h,af bij,dare avere,debe haber,out in,outgoing incoming,withdrawal deposit,- +")
            .Split(',').Select(pair => pair.Split(' ')),
    ];

    private static readonly (Sense Sense, string Values)[] ValueTable =
    [
        (Sense.Unmistakable, "cents"),
        (Sense.Outgoing | Sense.Unmistakable, "debit débit dbit soll outgoing outflow withdrawal"),
        (Sense.Incoming | Sense.Unmistakable, "credit crédit crdt haben incoming inflow deposit"),
        (Sense.Outgoing, "debits dr db d s out sent expense payable - af debet debito débito dare debe"),
        (Sense.Incoming, "credits cr c h in income receivable received +"),
        (Sense.Failed | Sense.Unmistakable, "denied rejected canceled cancelled reversed void refunded"),
        (Sense.Failed | Sense.Unmistakable, "storniert annulé annulée geannuleerd annullato cancelado anulado"),
        (Sense.Failed, "declined returned"),
        (Sense.Failed | Sense.Unsettled, "failed"),
        (Sense.Unsettled, "pending"),
    ];

    private static readonly Dictionary<string, Topic> Topics = HeadingTable
        .SelectMany(row => row.Headings.Split(','), (row, heading) => (heading, row.Topic))
        .ToDictionary(StringComparer.OrdinalIgnoreCase);

    private static readonly Dictionary<string, Sense> Senses = ValueTable
        .SelectMany(row => row.Values.Split(' '), (row, value) => (value, row.Sense))
        .ToDictionary(StringComparer.OrdinalIgnoreCase);

    public static Sense Of(string value) => Senses.GetValueOrDefault(value.TrimEnd('.'));

    /// <summary>Disregards case and punctuation.</summary>
    public static Topic TopicOf(string heading)
    {
        string[] words = Split(heading);
        return HasPair(words) ? Topic.Side : Topics.GetValueOrDefault(string.Join(' ', words));
    }

    public static bool HasPair(string[] words) =>
        Array.Exists(Pairs, pair => !pair.Except(words, StringComparer.OrdinalIgnoreCase).Any());

    public static string[] Split(string heading) => [.. Word().Matches(heading).Select(word => word.Value)];

    [GeneratedRegex(@"[\p{L}\p{M}\p{N}]+|(?<=^|/)[+-](?=/|\z)")]
    private static partial Regex Word();
}
