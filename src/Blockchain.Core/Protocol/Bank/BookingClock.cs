using Blockchain.Core.Ledger;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>
/// The booking-time rule: chooses the time of the bank's next block. Booking times never go backwards, so one block
/// from a clock that is ahead would misdate every block until real time catches up.
/// </summary>
/// <remarks>A <em>leap</em> is wall-clock time that the bank did not see pass: since the ledger's last time at a start,
/// or a jump while it runs. One client that agrees confirms a leap. Clients can never move the time past the bank's own
/// clock, and a disputed leap delays no transfer.</remarks>
internal sealed class BookingClock(LedgerState ledger, Func<int, bool> isConnected)
{
    /// <summary>The longest leap that is booked with no client to confirm it. It allows for a bank that runs once a
    /// quarter, and catches a wrong year.</summary>
    public const long MaxUnconfirmedMs = 180 * DayMs;

    private const long DayMs = 86_400_000;
    private const long ToleranceMs = BookingIndex.ClockToleranceMs;
    private const long MaxUnixMs = long.MaxValue / 4;

    // Wall clocks are kept as offsets from the monotonic clock, so they advance between reports.
    private readonly Dictionary<int, long> _clients = [];
    private readonly HashSet<int> _outdated = [];
    private long? _trusted;
    private bool _isVouchedFor;
    private long _nowMs;

    /// <summary>The bank's own wall clock.</summary>
    public long WallMs { get; private set; }

    /// <summary>The time to book.</summary>
    public long UnixMs { get; private set; }

    /// <summary>Whether the clock is in doubt and no connected client supplies a time instead, so that the operator
    /// must confirm it before giving orders.</summary>
    public bool IsUnconfirmed => IsBehindPayers || (UnixMs < WallMs && !Witnesses.Any(each => isConnected(each.Key)));

    /// <summary>Before format 3, a bank time caps the dates of the transfers before it for good. Unless somebody agrees
    /// with the bank, it is not known whether a payer's clock was ahead or the bank's is behind.</summary>
    public bool IsBehindPayers => ledger.Bookings.LatestPayerMs > WallMs + ToleranceMs && !_isVouchedFor
        && !_clients.Values.Any(offset => Math.Abs(offset + _nowMs - WallMs) <= ToleranceMs);

    /// <summary>How far each client's clock is ahead of the bank's.</summary>
    public IEnumerable<(int Client, long SkewMs)> Skews =>
        _clients.Select(each => (each.Key, each.Value + _nowMs - WallMs));

    // A clock that is behind the ledger says nothing about the time since.
    private IEnumerable<KeyValuePair<int, long>> Witnesses =>
        _clients.Where(each => each.Value + _nowMs >= ledger.Bookings.LatestMs - ToleranceMs);

    public void Tick(long nowMs, long wallMs)
    {
        if (Math.Abs(wallMs - WallMs - (nowMs - _nowMs)) > ToleranceMs)
        {
            // The machine may have been suspended, which outdates all reports. Live clients will report again.
            _isVouchedFor = false;
            _outdated.UnionWith(_clients.Keys);
        }

        _outdated.RemoveWhere(client => !isConnected(client) && _clients.Remove(client));
        (_nowMs, WallMs) = (nowMs, wallMs);
        _trusted ??= (ledger.Count == 0 ? wallMs : LedgerMs()) - nowMs;
        Decide();
    }

    /// <summary>The time for a view. Before format 3, one that is earlier than the ledger's counts as no bank time.
    /// </summary>
    /// <param name="isAttended">False if no client is there that could have disputed a leap, so none is booked.
    /// </param>
    public long ForView(bool isAttended) =>
        IsBehindPayers ? Math.Max(0, Math.Min(UnixMs, ledger.Bookings.LatestMs - 1))
        : isAttended ? UnixMs
        : Math.Min(UnixMs, Math.Max(LedgerMs(), _trusted!.Value + _nowMs));

    /// <summary>Records a client's wall clock.</summary>
    public void Report(int client, long unixMs)
    {
        _clients[client] = Math.Min(unixMs, MaxUnixMs) - _nowMs;
        _outdated.Remove(client);
        Decide();
    }

    /// <summary>Trusts the bank's clock if it is not ahead of a time that has certainly been reached.</summary>
    public void Confirm(long reachedMs)
    {
        if (reachedMs >= WallMs - ToleranceMs)
        {
            (_trusted, UnixMs) = (WallMs - _nowMs, WallMs);
        }
    }

    /// <summary>The operator or a payer says what time it is. That counts only if the bank's clock agrees.</summary>
    public void Vouch(long unixMs)
    {
        _isVouchedFor |= Math.Abs(unixMs - WallMs) <= ToleranceMs;
        Confirm(unixMs);
    }

    /// <summary>Takes a transfer's time. The transfer may be old, so it can advance the time but not dispute it.
    /// </summary>
    public void Paid(long unixMs)
    {
        Vouch(unixMs);
        if (UnixMs < WallMs && unixMs > UnixMs && unixMs - UnixMs <= MaxUnconfirmedMs && IsUnconfirmed)
        {
            (_trusted, UnixMs) = (unixMs - _nowMs, unixMs);
        }
    }

    // Before format 3, the next block of the bank caps the dates of the transfers before it, so it must not be earlier.
    private long LedgerMs() => ledger.Bookings is var times && times.LatestPayerMs <= WallMs + ToleranceMs
        ? Math.Max(times.LatestMs, times.LatestPayerMs)
        : times.LatestMs;

    private void Decide()
    {
        long reachedMs = Math.Max(LedgerMs(), _trusted!.Value + _nowMs);
        long? witnessedMs = reachedMs < WallMs - ToleranceMs ? Witnesses.Max(each => (long?)each.Value) + _nowMs : null;
        reachedMs = Math.Max(reachedMs, witnessedMs ?? 0);

        // A leap that nobody disputes is not trusted before it is booked: the clients may be about to connect.
        UnixMs = witnessedMs is null && WallMs - reachedMs <= MaxUnconfirmedMs ? WallMs : reachedMs;
        Confirm(reachedMs);
    }
}
