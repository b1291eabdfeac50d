using System.Text.RegularExpressions;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;

namespace Blockchain.Client.Application;

/// <param name="Payer">An account's name.</param>
internal sealed record Share(string Payer, string Amount);

/// <summary>A split, a month's dues or a request link.</summary>
/// <param name="Count">How many accounts were asked, or have paid the link.</param>
internal sealed record Asked(string Name, string Memo, long UnixMs, int Count, int OwingCount, AskedShare[] Shares);

/// <param name="State">OWED, PAID, FORGIVE or MARK_PAID.</param>
/// <param name="Refunded">How much of its payment was given back; null for nothing.</param>
internal sealed record AskedShare(Party Party, string Amount, string State, string? Refunded);

/// <summary>Plans the shares of a bill or of a month's dues, and says who has paid those and request links. A share
/// is a collection with the key <c>NAME:PAYER</c>, so the chain is the only record of a split.</summary>
internal sealed partial class Splits(IClientSession session)
{
    private const string LinkPrefix = "request-";

    /// <summary>A bill's name is random. That of dues is their month, so that they are collected once.</summary>
    [GeneratedRegex(@"^(?:split-[0-9a-f]{16}|dues-[0-9]{4}-[0-9]{2})\z")]
    public static partial Regex Name { get; }

    public Task<BatchRow[]> PlanAsync(string name, string memo, Share[] shares) => session.ReadAsync(process =>
    {
        IdempotencyResolver keys = IdempotencyResolver.Of(session);
        keys.Refresh(process);
        return shares.Select(ToRow).ToArray();

        BatchRow ToRow(Share share, int index)
        {
            if (process.Ledger.FindNamed(share.Payer) is not { } payer)
            {
                return new(index + 1, null, Rejection.NoSuchAccount(share.Payer).Summary);
            }

            // A file whose list has this name has asked the payer under a numbered key.
            string key = $"{name}:{payer.Name}";
            key = keys.FindLatest($"{key}:1") is null ? key : $"{key}:1";
            if (!TransferOrder.TryCreate($"{payer.Id}", share.Amount, memo, key, out var order, out var invalid))
            {
                return new(index + 1, null, invalid.Summary);
            }

            // A share that was asked for before stands as it was, as when another device has collected the dues.
            Transfer? first = process.Ledger.Collections.FindClaim(process.Id, key)?.Transfer ?? keys.FindFirst(key);
            return new(index + 1, first is null
                ? order
                : order with { Amount = (first.Terms as Setting.EndClaim)?.Amount ?? first.Amount, Memo = first.Memo });
        }
    });

    /// <summary>The account's splits, and its request links that someone has paid, newest first.</summary>
    /// <param name="name">The only one to describe, with its shares; null for all, without them.</param>
    public Task<Asked[]> ReadAsync(string? name) =>
        session.ReadAsync(process => Describe(process.Ledger, process.LastKnownId, name));

    private static Asked[] Describe(LedgerState ledger, int own, string? name)
    {
        IEnumerable<Transfer> shares = (ledger.Find(own)?.KeyedTransfers ?? [])
            .Where(each => each.Terms is TransferTerms.Collection && Name.IsMatch(NameOf(each)))
            .Where(each => (ledger.Collections.FindClaim(own, each.PaymentKey)?.Transfer
                ?? ledger.FindPaid(own, each.PaymentKey)) is { } known && FailedCollection.IsMeant(each, known))
            .DistinctBy(each => each.PaymentKey);
        IEnumerable<Transfer> links = ledger.Accounts.SelectMany(account => account.KeyedTransfers)
            .Where(each => each.To == own && each.Terms is null
                && each.PaymentKey.StartsWith(LinkPrefix, StringComparison.Ordinal)
                && ledger.FindPaid(each.From, each.PaymentKey)?.Id == each.Id);
        bool isLink = name?.StartsWith(LinkPrefix, StringComparison.Ordinal) == true;
        return
        [
            .. from asked in name is null ? shares.Concat(links) : isLink ? links : shares
               where name is null || NameOf(asked) == name
               group asked by NameOf(asked) into one
               let first = one.MinBy(each => each.UnixMs)!
               let states = one.Select(each => StateOf(each, ledger)).ToArray()
               orderby first.UnixMs descending
               select new Asked(
                   one.Key, first.Memo, first.UnixMs, states.Length, states.Count(each => each.State == "OWED"),
                   name is null ? [] : states),
        ];
    }

    private static AskedShare StateOf(Transfer asked, LedgerState ledger)
    {
        Transfer? end = asked.Terms is null ? asked
            : ledger.FindPaid(asked.To, asked.PaymentKey)
                ?? ledger.Collections.FindClaim(asked.To, asked.PaymentKey)?.Payment;
        Money kept = (end is null ? null : ledger.FindRefundable(end.Id)?.Remaining) ?? asked.Amount;
        long refunded = asked.Amount.Minor - kept.Minor;
        return new AskedShare(
            Party.Of(ledger.Find(asked.From)!), $"{asked.Amount}",
            end is null ? "OWED" : end.Terms is Setting.EndClaim ? end.Operation : "PAID",
            refunded > 0 ? $"{new Money(refunded)}" : null);
    }

    private static string NameOf(Transfer asked) => asked.PaymentKey.Split(':')[0];
}
