using System.Collections.Concurrent;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Blockchain.Hosting.Http;

namespace Blockchain.Pages;

/// <summary>The access key of one run of a page's server. A new run has a new key, so whatever takes over the port
/// in between learns nothing from a tab that was left open.</summary>
public sealed class PageKey(TimeProvider time)
{
    private const string KeyFragment = "#key=";
    private static readonly TimeSpan TicketLifetime = TimeSpan.FromMinutes(5);
    private readonly ConcurrentDictionary<string, bool> _redeemed = new();

    public string Value { get; } = RandomNumberGenerator.GetHexString(32, lowercase: true);

    /// <summary>Replaces the key in a page's URL with a ticket that can be exchanged for it once. Other users of the
    /// machine can read the browser's command line.</summary>
    public static Uri WithTicket(Uri page, TimeProvider time) => new(
        page, $"/#ticket={TicketOf(page.Fragment[KeyFragment.Length..], time.GetUtcNow().ToUnixTimeMilliseconds())}");

    public Uri AddTo(Uri server) => new(server, $"/{KeyFragment}{Value}");

    /// <summary>How long this takes tells nothing about the key.</summary>
    public bool Matches(string? given) => PartyGuard.IsSame(given, Value);

    /// <summary>Whether a ticket is genuine, recent and presented for the first time.</summary>
    public bool Redeem(string? ticket) =>
        long.TryParse(ticket?.Split('-')[0], NumberStyles.None, CultureInfo.InvariantCulture, out long issuedMs)
        && PartyGuard.IsSame(ticket, TicketOf(Value, issuedMs))
        && time.GetUtcNow().ToUnixTimeMilliseconds() - issuedMs < TicketLifetime.TotalMilliseconds
        && _redeemed.TryAdd(ticket!, true);

    private static string TicketOf(string key, long issuedMs) => $"{issuedMs}-" + Convert.ToHexStringLower(
        HMACSHA256.HashData(Encoding.ASCII.GetBytes(key), Encoding.ASCII.GetBytes($"{issuedMs}")));
}
