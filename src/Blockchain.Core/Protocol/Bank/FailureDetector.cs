namespace Blockchain.Core.Protocol.Bank;

/// <summary>Decides when the bank considers a member failed (the silence rule). Its timeouts grow while heartbeats from
/// several clients arrive late, which indicates overload rather than failure. Sleep is not overload: it is a single
/// silence, during which the others are on time.</summary>
internal sealed class FailureDetector(int leaseMs)
{
    /// <summary>How long a broken link may take to come back. Clients try several times within it.</summary>
    public const long ReconnectMs = 1_000;

    // One or two slow clients must not be able to extend their own leases.
    private const int Witnesses = 3;

    private readonly Dictionary<int, Contact> _contacts = [];
    private readonly HashSet<int> _awaited = [];
    private long _nowMs;

    /// <summary>The time that recent delays would add to a timeout; zero on a quiet system.</summary>
    public long GraceMs { get; private set; }

    private int PeriodMs => BankMonitor.HeartbeatPeriodMs(leaseMs);

    public void Tick(long nowMs)
    {
        _nowMs = nowMs;
        GraceMs = _contacts.Values.Select(GraceFrom).Where(grace => grace > 0)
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
        if (IsLate(contact))
        {
            OnLate(contact, silenceMs: _nowMs - contact.HeardMs);
        }

        Renew(client);
    }

    /// <summary>Starts a new lease.</summary>
    public void Renew(int client) => Of(client).HeardMs = _nowMs;

    /// <summary>Whether a client has missed a whole heartbeat.</summary>
    public bool IsSilent(int client) => _nowMs - Of(client).HeardMs > 2 * PeriodMs;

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
    public string? Suspect(int member, IReadOnlyList<int> members)
    {
        Contact contact = Of(member);
        string? cause = FindTimeout(contact, graceMs: 0);
        return cause is not null && AreOthersLate(member, members) ? FindTimeout(contact, GraceMs) : cause;
    }

    // A client that has slept is on time before and after, while an overloaded one is late again and again. A first
    // delay therefore counts only for a lease, and not at all if it was long enough to be a failure.
    private void OnLate(Contact contact, long silenceMs)
    {
        long delayMs = silenceMs - PeriodMs;
        bool isAgain = contact.HeardMs - contact.LateMs <= leaseMs;
        if (isAgain)
        {
            contact.Delay.Observe(Math.Max(delayMs, contact.LastDelayMs), _nowMs);
        }

        (contact.LateMs, contact.LastDelayMs) = (_nowMs, isAgain || silenceMs <= leaseMs + GraceMs ? delayMs : 0);
    }

    private long GraceFrom(Contact contact) => Math.Max(
        contact.Delay.GraceMs(_nowMs),
        _nowMs - contact.LateMs < leaseMs ? DelayEstimate.GraceFor(contact.LastDelayMs) : 0);

    private string? FindTimeout(Contact contact, long graceMs)
    {
        if (!contact.IsConnected && _nowMs - contact.LostMs >= ReconnectMs + graceMs)
        {
            return ViewCauses.Disconnected;
        }

        return _nowMs - contact.HeardMs > leaseMs + graceMs ? ViewCauses.TimedOut : null;
    }

    // Earlier delays excuse a member's silence only if the overload has gone on during that silence.
    private bool AreOthersLate(int member, IReadOnlyList<int> members)
    {
        long sinceMs = Of(member).HeardMs;
        int late = _contacts.Count(other => other.Key != member
            && ((other.Value.LateMs > sinceMs && other.Value.LastDelayMs > 0)
                || (IsLate(other.Value) && members.Contains(other.Key))));
        return late >= Witnesses - 1;
    }

    private bool IsLate(Contact contact) => _nowMs - contact.HeardMs > PeriodMs + DelayEstimate.IgnoredMs;

    private void Reset(int client) => Of(client).HeardMs = Of(client).LostMs = _nowMs;

    private Contact Of(int client) => _contacts.TryGetValue(client, out Contact? contact)
        ? contact
        : _contacts[client] = new Contact { HeardMs = _nowMs, LostMs = _nowMs };

    private sealed class Contact
    {
        public bool IsConnected { get; set; }

        public long HeardMs { get; set; }

        public long LostMs { get; set; }

        /// <summary>When a late message last arrived.</summary>
        public long? LateMs { get; set; }

        /// <summary>How late that message was; zero if the client had evidently slept.</summary>
        public long LastDelayMs { get; set; }

        public DelayEstimate Delay { get; } = new();
    }
}
