using Blockchain.Simulator.Worlds;

namespace Blockchain.Lab.Schedules;

/// <summary>Which client can send to which, at the snapshot levels.</summary>
/// <param name="outgoing">For each client, the clients that it has a link to, ascending.</param>
internal sealed class Links(int[][] outgoing)
{
    /// <summary>For each client, the clients that it has a link to.</summary>
    public int[][] Outgoing => outgoing;

    /// <summary>Whether every client can reach every other, directly or not.</summary>
    public bool IsConnected => Clients.All(client => Reachable(client) == outgoing.Length);

    private IEnumerable<int> Clients => Enumerable.Range(1, outgoing.Length);

    /// <summary>The links of a level's exhaustive search: all, or a ring that runs one way.</summary>
    public static Links Of(Level level, int clients) =>
        Where(clients, (from, to) => !level.IsDirected || to == (from % clients) + 1);

    /// <summary>Removes random links, but none that is needed to reach a client.</summary>
    public static Links Random(Prng prng, int clients)
    {
        Links links = Where(clients, (_, _) => true);
        for (int tries = prng.Between(0, 2 * clients * clients); tries > 0; tries--)
        {
            (int, int) removed = (prng.Between(1, clients), prng.Between(1, clients));
            Links fewer = Where(clients, (from, to) => links.Has(from, to) && (from, to) != removed);
            links = fewer.IsConnected ? fewer : links;
        }

        return links;
    }

    /// <summary>Whether one client can send to another.</summary>
    public bool Has(int from, int to) => outgoing[from - 1].Contains(to);

    /// <summary>The clients that one can send to.</summary>
    public int[] Out(int client) => outgoing[client - 1];

    /// <summary>The clients that can send to one.</summary>
    public IEnumerable<int> In(int client) => Clients.Where(from => Has(from, client));

    /// <summary>The links among the other clients, which are numbered anew.</summary>
    public Links Without(int client) => Where(
        outgoing.Length - 1, (from, to) => Has(from < client ? from : from + 1, to < client ? to : to + 1));

    /// <summary>For example, "1→2, 2→1".</summary>
    public override string ToString() =>
        string.Join(", ", Clients.SelectMany(from => Out(from).Select(to => $"{from}→{to}")));

    private static Links Where(int clients, Func<int, int, bool> has) => new(
    [
        .. Enumerable.Range(1, clients)
            .Select(from => Enumerable.Range(1, clients).Where(to => to != from && has(from, to)).ToArray()),
    ]);

    private int Reachable(int client)
    {
        List<int> found = [client];
        for (int index = 0; index < found.Count; index++)
        {
            found.AddRange([.. Out(found[index]).Except(found)]);
        }

        return found.Count;
    }
}
