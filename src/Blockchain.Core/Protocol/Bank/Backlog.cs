namespace Blockchain.Core.Protocol.Bank;

/// <summary>
/// The catch-up-first rule: tells from a client's reports on one link whether it has a long download ahead. Every
/// transfer needs a reply from every member, so such a client stays out of the view.
/// </summary>
/// <remarks>The ledger may grow faster than any fixed limit per round trip, so progress is measured in laps. A lap ends
/// when the client reports every block that was durable at its start. After a quick one, the client keeps pace.
/// </remarks>
/// <param name="maxLag">How many blocks any client may lack.</param>
internal sealed class Backlog(int maxLag)
{
    // Several round trips on a slow network, and well below the timeout for installing a view.
    private const long QuickLapMs = 3_000;

    private Lap? _lap;
    private long _settled;
    private long _allowance;

    // A client that has been far behind may be on a slow link, where even maxLag blocks take long.
    private bool _isDownloading;

    public bool HasFinishedLap { get; private set; }

    /// <param name="blocks">The length of the ledger.</param>
    /// <param name="claimed">What its join shows it to hold. That counts only until its first report.</param>
    public bool IsLong(long blocks, long claimed = 0) =>
        _isDownloading || blocks - (_lap is null ? claimed : _settled) > maxLag + _allowance;

    /// <summary>Whether it lacks much more than any client that was rightly admitted a moment ago.</summary>
    public bool IsFarTooLong(long blocks) => blocks - _settled > 2 * (maxLag + _allowance);

    public void Report(long settled, long durable, long nowMs)
    {
        _settled = Math.Max(_settled, settled);
        if (_lap is { } lap && _settled >= lap.To)
        {
            bool isQuick = nowMs - lap.StartMs <= QuickLapMs;
            long gained = _settled - lap.From;
            _allowance = isQuick ? 2 * gained : 0;
            _isDownloading &= !isQuick && gained > maxLag;
            (_lap, HasFinishedLap) = (null, true);
        }

        _lap ??= new Lap(_settled, durable, nowMs);
        _isDownloading = IsLong(durable) && durable - _settled > maxLag / 8;
    }

    private sealed record Lap(long From, long To, long StartMs);
}
