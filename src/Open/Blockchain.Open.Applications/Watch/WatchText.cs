using System.Globalization;
using Blockchain.Infrastructure.Text;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node.Http;

namespace Blockchain.Open.Applications.Watch;

/// <summary>What <c>watch</c> shows: one line per event, in columns that stay in place while lines arrive.</summary>
internal static class WatchText
{
    private const int HashDigits = 16;
    private const int MostCharacters = 70;
    private const string Unreached = "a node without a reachable address";

    /// <summary>The names of the columns.</summary>
    public const string Heading = "time      event           height  hash              what";

    /// <summary>Which network is watched, and where it stands.</summary>
    public static string Banner(Uri node, NodeInfoDto info) => PlainText.Line(string.Create(
        CultureInfo.InvariantCulture,
        $"network {info.Name} at {node.GetLeftPart(UriPartial.Authority)}: height {info.Height}, "
            + $"tip {Short(info.Tip)}, {Count(info.Peers, "peer")}, mempool: {info.Pending}"));

    /// <summary>An event in one line.</summary>
    /// <param name="time">When it arrived here.</param>
    public static string Line(DateTimeOffset time, NodeEventDto happened) => Row(
        time,
        happened.Event,
        happened.Height?.ToString(CultureInfo.InvariantCulture) ?? string.Empty,
        Short(happened.Hash ?? happened.Txid ?? string.Empty),
        What(happened));

    /// <summary>What a transaction does, in words.</summary>
    public static string Describe(TransactionDto transaction) => PlainText.Line(transaction.Kind switch
    {
        "coinbase" => $"{Amounts.Text(transaction.Value ?? 0)} to {Receivers(transaction)}",
        "payment" => $"{Paid(transaction)}, fee {Amounts.Text(transaction.Fee ?? 0)}",
        "message" => $"\"{transaction.Text}\"",
        "election" => transaction.Election ?? string.Empty,
        "record" => Cut(transaction.Text ?? string.Empty),
        "ballot" => $"{transaction.Voter} in {transaction.Election}: {transaction.Choice}",
        _ => string.Empty,
    });

    /// <summary>The first digits of a hash that tell it from others, behind the zeros that are its work.</summary>
    public static string Short(string hash)
    {
        int zeros = hash.Length - hash.TrimStart('0').Length;
        int from = Math.Max(0, Math.Min(zeros - 2, hash.Length - HashDigits));
        return from == 0 ? hash[..Math.Min(HashDigits, hash.Length)] : $"..{hash[(from + 2)..][..(HashDigits - 2)]}";
    }

    /// <summary>"1 block", "2 blocks".</summary>
    public static string Count(long number, string noun) =>
        string.Create(CultureInfo.InvariantCulture, $"{number} {noun}{(number == 1 ? string.Empty : "s")}");

    /// <summary>Anything else in the same columns.</summary>
    public static string Row(DateTimeOffset time, string name, string height, string hash, string what) =>
        PlainText.Line(string.Create(
            CultureInfo.InvariantCulture,
            $"{time:HH:mm:ss}  {name,-14}  {height,6}  {hash,-HashDigits}  {what}")).TrimEnd();

    /// <summary>What there is to say of an event beside its columns.</summary>
    public static string What(NodeEventDto happened) => happened.Event switch
    {
        "block" => $"{(happened.Own == true ? "mined locally: " : string.Empty)}"
            + $"{Count(happened.Transactions ?? 0, "transaction")}, reward {Amounts.Text(happened.Reward ?? 0)}",
        "fork" when happened.Own == true => "mined locally, but another block came first",
        "fork" => "side branch",
        "reorganization" => $"{Count(happened.Disconnected ?? 0, "block")} disconnected and "
            + $"{happened.Connected ?? 0} connected after block {happened.CommonHeight}",
        "transaction" when happened.Transaction is { } transaction => $"{happened.Kind} {Describe(transaction)}",
        "transaction" => happened.Kind ?? string.Empty,
        "peer" => $"connected to {happened.Address ?? Unreached}",
        "gone" => $"{happened.Address ?? Unreached}: {happened.Reason}",
        "refused" => Enum.GetNames<Refusal>().Contains(happened.Reason)
            ? Enum.Parse<Refusal>(happened.Reason!).Describe()
            : happened.Reason ?? string.Empty,
        "returned" => "back in the mempool after a reorganization",
        "dropped" => happened.Reason ?? string.Empty,
        "stale" => $"was in this node's stale block; {happened.Reason}",
        _ => string.Empty,
    };

    /// <summary>The start of a long text.</summary>
    public static string Cut(string text)
    {
        string start = string.Concat(text.EnumerateRunes().Take(MostCharacters));
        return start.Length < text.Length ? start + "..." : text;
    }

    /// <summary>Who gets how much; what the payer takes back as change is no payment to anybody.</summary>
    private static string Paid(TransactionDto payment)
    {
        HashSet<string> payers = [.. (payment.Inputs ?? []).Select(static input => input.Address)];
        OutputDto[] outputs = payment.Outputs ?? [];
        OutputDto[] others = [.. outputs.Where(output => !payers.Contains(output.Address))];
        return string.Join(
            ", ",
            (others.Length > 0 ? others : outputs)
                .Select(static output => $"{Amounts.Text(output.Value)} to {output.Address}"));
    }

    private static string Receivers(TransactionDto transaction) => transaction.Outputs is { Length: > 0 } outputs
        ? string.Join(", ", outputs.Select(output => output.Address).Distinct())
        : "nobody";
}
