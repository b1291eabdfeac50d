namespace Blockchain.Core.Protocol.Bank;

/// <summary>Makes clients that arrive together share a view, because each view makes every member fetch blocks and
/// repeat its request. A client that arrives alone is never delayed.</summary>
internal sealed class JoinCoalescer
{
    private const long ArrivalTimeoutMs = 10_000;
    private const long QuietMs = 500;

    private readonly Pacing _pacing = Pacing.ForJoins();
    private readonly Dictionary<int, long> _expected = [];
    private (int Waiting, long SinceMs) _crowd;

    /// <summary>A client has been given an account, and will ask to join again once it has a link.</summary>
    public void Expect(int client, long nowMs) => _expected[client] = nowMs;

    public void Arrived(int client) => _expected.Remove(client);

    /// <summary>Whether a view may be made now for the waiting joins.</summary>
    public bool TryAdmit(int members, int waiting, long nowMs, long graceMs)
    {
        foreach ((int client, long sinceMs) in _expected)
        {
            if (nowMs - sinceMs > ArrivalTimeoutMs + graceMs)
            {
                _expected.Remove(client);
            }
        }

        int arriving = waiting + _expected.Count;
        _crowd = waiting == _crowd.Waiting && _expected.Count == 0 ? _crowd : (waiting, nowMs);

        // Once a crowd has stopped growing, there is nobody left to share the view with.
        bool isDue = arriving <= 1 || _pacing.TryReserve(members + arriving, nowMs)
            || nowMs - _crowd.SinceMs >= QuietMs + graceMs;
        _crowd = isDue ? default : _crowd;
        return isDue;
    }
}
