namespace Blockchain.Core.Protocol.Bank;

/// <summary>The clients that the bank has heard of since it started.</summary>
internal sealed class Roster(BankContext context)
{
    private readonly Dictionary<int, Presence> _clients = [];

    public FailureDetector Detector { get; } = new(context.State.LeaseMs);

    public IEnumerable<int> Known => _clients.Keys;

    /// <summary>The clients that have a link.</summary>
    public IEnumerable<int> Connected => _clients.Keys.Where(IsConnected);

    /// <summary>The connected clients that hear of every commit and view at once.</summary>
    public IEnumerable<int> Active => _clients
        .Where(each => !IsFollowing(each.Key, each.Value) && IsConnected(each.Key)).Select(each => each.Key);

    public Presence this[int client] => _clients.TryGetValue(client, out Presence? presence)
        ? presence
        : _clients[client] = new Presence(context.Ledger.IsMember(client), context.State.MaxLag);

    public bool IsConnected(int client) => Detector.IsConnected(client);

    public ProgramVersion? VersionOf(int client) => _clients.GetValueOrDefault(client)?.Version;

    /// <summary>Whether a client has had a link since the start.</summary>
    public bool HasConnected(int client) => VersionOf(client) is not null;

    /// <summary>Whether a client is connected as a follower outside the view.</summary>
    public bool IsFollowing(int client) =>
        _clients.TryGetValue(client, out Presence? presence) && IsFollowing(client, presence) && IsConnected(client);

    private bool IsFollowing(int client, Presence presence) =>
        presence.Standing.IsPaced && !context.Ledger.IsMember(client);
}
