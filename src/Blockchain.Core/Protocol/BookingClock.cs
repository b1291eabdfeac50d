using Blockchain.Core.Ledger;

namespace Blockchain.Core.Protocol;

/// <summary>
/// Rule 17: chooses the time of the bank's next block. Booking times never go backwards, so one block from a clock that
/// is ahead would misdate every block until real time catches up.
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
    private const long WarnEveryMs = 1_000;
    private const string Refused = "Deposits, limits and closings are refused";
    private const string Remedy =
        "until you correct the clock, or confirm it with 'admin confirm-date' and today's date.";

    // Wall clocks are kept as offsets from the monotonic clock, so they advance between reports.
    private readonly Dictionary<int, long> _clients = [];
    private readonly HashSet<int> _outdated = [];
    private long? _trusted;
    private bool _isVouchedFor;
    private long _nowMs;
    private long _nextWarningMs;
    private string[] _seen = [];
    private string[] _told = [];

    /// <summary>The bank's own wall clock.</summary>
    public long WallMs { get; private set; }

    /// <summary>The time to book.</summary>
    public long UnixMs { get; private set; }

    /// <summary>Whether the clock is in doubt and no connected client supplies a time instead, so that the operator
    /// must confirm it before giving orders.</summary>
    public bool IsUnconfirmed => IsBehindPayers || (UnixMs < WallMs && !Witnesses.Any(each => isConnected(each.Key)));

    /// <summary>Before format 3, a bank time caps the dates of the transfers before it for good. Unless somebody agrees
    /// with the bank, it is not known whether a payer's clock was ahead or the bank's is behind.</summary>
    private bool IsBehindPayers => ledger.Bookings.LatestPayerMs > WallMs + ToleranceMs && !_isVouchedFor
        && !_clients.Values.Any(offset => Math.Abs(offset + _nowMs - WallMs) <= ToleranceMs);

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

    /// <summary>Takes a transfer's time, which is all that a client before 0.5.0 reports. The transfer may be old, so
    /// it can advance the time but not dispute it.</summary>
    public void Paid(long unixMs)
    {
        Vouch(unixMs);
        if (UnixMs < WallMs && unixMs > UnixMs && unixMs - UnixMs <= MaxUnconfirmedMs && IsUnconfirmed)
        {
            (_trusted, UnixMs) = (unixMs - _nowMs, unixMs);
        }
    }

    /// <summary>What is wrong with the clocks now, each with a key that stays the same while it lasts.</summary>
    public IEnumerable<(string Key, string Text)> Warnings(Wording names)
    {
        long ledgerAheadMs = ledger.Bookings.LatestMs - WallMs;
        if (ledgerAheadMs > ToleranceMs)
        {
            yield return ("ledger", $"the ledger is {Span(ledgerAheadMs)} ahead of the bank's clock. Booking times "
                + "never go backwards, so new entries get the ledger's time. Check this machine's clock.");
        }

        if (IsBehindPayers)
        {
            yield return ("payers", $"the bank's clock is {Span(ledger.Bookings.LatestPayerMs - WallMs)} behind a "
                + $"payer's, and no client agrees with it. {Refused} {Remedy}");
        }

        if (UnixMs < WallMs)
        {
            string basis = IsUnconfirmed
                ? $"the last trusted time, and no client has confirmed it. {Refused}"
                : "every client's. Entries get the earlier time";
            yield return (
                $"leap {IsUnconfirmed}", $"the bank's clock is {Span(WallMs - UnixMs)} ahead of {basis} {Remedy}");
            yield break;
        }

        foreach ((int client, long offset) in _clients.Where(each => each.Key != LedgerRecovery.UnknownClient))
        {
            long skewMs = offset + _nowMs - WallMs;
            if (Math.Abs(skewMs) > ToleranceMs)
            {
                yield return ($"client {client}", $"the clock of {names.Client(client)} is {Span(Math.Abs(skewMs))} "
                    + $"{(skewMs > 0 ? "ahead of" : "behind")} the bank's. Check both clocks.");
            }
        }
    }

    /// <summary>The warnings to announce: each once, after it has outlasted a reconnect.</summary>
    public string[] TakeNewWarnings()
    {
        if (_nowMs < _nextWarningMs)
        {
            return [];
        }

        _nextWarningMs = _nowMs + WarnEveryMs;
        (string Key, string Text)[] current = [.. Warnings(Wording.With(ledger))];
        (string Key, string Text)[] lasting = Array.FindAll(current, each => _seen.Contains(each.Key));
        string[] fresh = [.. lasting.Where(each => !_told.Contains(each.Key)).Select(each => each.Text)];
        (_seen, _told) = ([.. current.Select(each => each.Key)], [.. lasting.Select(each => each.Key)]);
        return fresh;
    }

    private static string Span(long ms) => ms switch
    {
        >= 2 * DayMs => $"{(ms + (DayMs / 2)) / DayMs} days",
        >= 2 * 3_600_000 => $"{(ms + 1_800_000) / 3_600_000} hours",
        _ => $"{(ms + 30_000) / 60_000} minutes",
    };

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
