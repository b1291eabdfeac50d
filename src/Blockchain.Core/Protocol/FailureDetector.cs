namespace Blockchain.Core.Protocol;

/// <summary>Decides when the bank considers a member failed (rule 12). Its timeouts grow while heartbeats from several
/// clients arrive late, which indicates overload rather than failure.</summary>
internal sealed class FailureDetector(int leaseMs)
{
    /// <summary>How long a broken link may take to come back. Clients try several times within it.</summary>
    public const long ReconnectMs = 1_000;

    // One or two slow clients must not be able to extend their own leases.
    private const int Witnesses = 3;

    private readonly Dictionary<int, Contact> _contacts = [];
    private readonly HashSet<int> _awaited = [];
    private long _nowMs;

    /// <summary>The time currently added to each timeout; zero on a quiet system.</summary>
    public long GraceMs { get; private set; }

    public void Tick(long nowMs)
    {
        _nowMs = nowMs;
        GraceMs = _contacts.Values.Select(contact => contact.Delay.GraceMs(nowMs)).Where(grace => grace > 0)
            .OrderDescending().ElementAtOrDefault(Witnesses - 1);
    }

    public bool IsConnected(int client) => _contacts.GetValueOrDefault(client) is { IsConnected: true };

    public void Connected(int client)
    {
        Of(client).IsConnected = true;
        Renew(client);

        // A large group's handshakes queue up at a restarted bank. While that queue moves, nobody in it has failed.
        if (_awaited.Remove(client) && _contacts.Count > Pacing.SmallGroup)
        {
            foreach (int other in _awaited)
            {
                Reset(other);
            }
        }
    }

    public void Disconnected(int client)
    {
        Of(client).IsConnected = false;
        Of(client).LostMs = _nowMs;
    }

    /// <summary>Records a message on the client's link.</summary>
    public void Heard(int client)
    {
        Contact contact = Of(client);
        contact.Delay.Observe(_nowMs - contact.HeardMs - BankMonitor.HeartbeatPeriodMs(leaseMs), _nowMs);
        contact.HeardMs = _nowMs;
    }

    /// <summary>Starts a new lease.</summary>
    public void Renew(int client) => Of(client).HeardMs = _nowMs;

    /// <summary>Restarts both timeouts of a member that must reconnect after the bank has started.</summary>
    public void Await(int member)
    {
        Reset(member);
        if (!IsConnected(member))
        {
            _awaited.Add(member);
        }
    }

    /// <returns>Why the member must be removed; null if it is considered alive.</returns>
    public string? Suspect(int member)
    {
        Contact contact = Of(member);
        return !contact.IsConnected && _nowMs - contact.LostMs >= ReconnectMs + GraceMs ? "has no link"
            : _nowMs - contact.HeardMs > leaseMs + GraceMs ? "silent for a lease"
            : null;
    }

    private void Reset(int client) => Of(client).HeardMs = Of(client).LostMs = _nowMs;

    private Contact Of(int client) => _contacts.TryGetValue(client, out Contact? contact)
        ? contact
        : _contacts[client] = new Contact { HeardMs = _nowMs, LostMs = _nowMs };

    private sealed class Contact
    {
        public bool IsConnected { get; set; }

        public long HeardMs { get; set; }

        public long LostMs { get; set; }

        public DelayEstimate Delay { get; } = new();
    }
}
