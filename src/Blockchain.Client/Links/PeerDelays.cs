using System.Globalization;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Links;

/// <summary>How long messages from each peer are held back.</summary>
/// <param name="All">The delay of peers that are not listed; null if it was not given.</param>
/// <param name="Peers">Names or account numbers. If several entries mean the same peer, the last one counts.</param>
public sealed record PeerDelays(TimeSpan? All, IReadOnlyList<(string Peer, TimeSpan Delay)> Peers)
{
    public static readonly TimeSpan Limit = TimeSpan.FromMinutes(1);
    public static readonly PeerDelays None = new(null, []);

    public TimeSpan Longest => Peers.Select(each => each.Delay).Append(All.GetValueOrDefault()).Max();

    /// <summary>Reads <c>2s</c>, <c>bob=5s</c>, or several of these separated by commas. <c>off</c> means 0s.</summary>
    /// <exception cref="FormatException">The text is malformed or contradicts itself.</exception>
    public static PeerDelays Parse(string text)
    {
        const string Everyone = "all";
        Dictionary<string, TimeSpan> delays = new(StringComparer.OrdinalIgnoreCase);
        foreach (string part in text.Split(','))
        {
            (string peer, string duration) = part.Split('=', StringSplitOptions.TrimEntries) switch
            {
                [var only] => (Everyone, only),
                [var name, var value] when ClientName.IsValid(name) => (name, value),
                _ => throw new FormatException("expected a duration or CLIENT=DURATION, such as 2s or bob=5s"),
            };
            if (delays.Count > 0 && !part.Contains('='))
            {
                // "bob=1,5s" probably has a decimal comma.
                throw new FormatException("use a decimal point, and put a delay for all peers first: 1.5s,bob=5s");
            }

            if (!delays.TryAdd(peer, ParseDuration(duration)))
            {
                throw new FormatException($"{peer} is given twice");
            }
        }

        TimeSpan? all = delays.Remove(Everyone, out TimeSpan common) ? common : null;
        return new PeerDelays(all, [.. delays.Select(each => (each.Key, each.Value))]);
    }

    /// <summary>Applies a change. A delay for all peers also replaces the earlier ones of single peers.</summary>
    public PeerDelays With(PeerDelays change, LedgerState ledger) => change.All is not null
        ? change
        : new(All,
        [
            .. Peers.ExceptBy(change.Peers.Select(each => NameOf(each.Peer, ledger)), each => NameOf(each.Peer, ledger),
                StringComparer.OrdinalIgnoreCase),
            .. change.Peers.Where(each => each.Delay != All.GetValueOrDefault()),
        ]);

    public TimeSpan Of(int peer, LedgerState ledger)
    {
        for (int i = Peers.Count - 1; i >= 0; i--)
        {
            if (Find(Peers[i].Peer, ledger)?.Id == peer)
            {
                return Peers[i].Delay;
            }
        }

        return All.GetValueOrDefault();
    }

    public string Describe(LedgerState ledger)
    {
        List<string> parts =
        [
            .. Peers.Select(each =>
                Part(Find(each.Peer, ledger)?.Name ?? $"{each.Peer} (no such client yet)", each.Delay)),
        ];
        if (All > TimeSpan.Zero)
        {
            parts.Add(Part(parts.Count == 0 ? "all peers" : "the others", All.Value));
        }

        return Longest == TimeSpan.Zero ? "no messages are delayed" : $"delaying messages {string.Join(", ", parts)}";

        static string Part(string from, TimeSpan delay) =>
            string.Create(CultureInfo.InvariantCulture, $"from {from} by {delay.TotalSeconds:0.###}s");
    }

    private static Account? Find(string peer, LedgerState ledger) =>
        int.TryParse(peer, NumberStyles.None, CultureInfo.InvariantCulture, out int id)
            ? ledger.Find(id)
            : ledger.FindNamed(peer);

    private static string NameOf(string peer, LedgerState ledger) => Find(peer, ledger)?.Name ?? peer;

    private static TimeSpan ParseDuration(string text)
    {
        string rule = $"expected a duration from 0s to {Limit.TotalSeconds:0}s, such as 500ms or 5s, or off";
        try
        {
            TimeSpan delay =
                text.Equals("off", StringComparison.OrdinalIgnoreCase) ? TimeSpan.Zero : DurationText.Parse(text);
            return delay <= Limit ? delay : throw new FormatException();
        }
        catch (FormatException error)
        {
            throw new FormatException(rule, error);
        }
    }
}
