using Blockchain.Client.Service;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Client.Application;

/// <summary>Follows the download of missing blocks for a command or a prompt, and reports its progress.</summary>
public sealed class DownloadWatch(IClientSession session, TimeProvider time, Action<string>? notice)
{
    // Every client of a busy ledger is behind for a moment, again and again.
    private static readonly TimeSpan MinLag = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ReportEvery = TimeSpan.FromSeconds(5);

    // A high-water mark of blocks received plus blocks settled, so that fetching the same page again is no progress.
    private long _furthest = -1;
    private long? _behindSince;
    private long? _reportedAt;
    private long? _unreported;

    /// <summary>Whether the client has been behind for more than a moment.</summary>
    public bool IsCatchingUp { get; private set; }

    /// <summary>When the download last advanced; at first, when the wait began.</summary>
    public long AdvancedAt { get; private set; } = time.GetTimestamp();

    public static string Describe(ClientProcess process) => Describe(process, process.Chain.ContiguousCount);

    /// <param name="isDownloading">True for a download before the join, which the protocol does not know of.</param>
    public async Task PollAsync(bool isDownloading = false)
    {
        (bool isBehind, long blocks, long settled) = await session.ReadAsync(
            process => (process.IsBehind, process.Chain.ContiguousCount, process.Chain.SettledCount));
        bool wasCatchingUp = IsCatchingUp;
        _behindSince = isBehind || isDownloading ? _behindSince ?? time.GetTimestamp() : null;
        IsCatchingUp = _behindSince is { } since && time.GetElapsedTime(since) >= MinLag;

        long position = Math.Max(blocks, session.PageReached);
        if (position + settled > _furthest)
        {
            (_furthest, _unreported) = (position + settled, position);
            AdvancedAt = IsCatchingUp || wasCatchingUp ? time.GetTimestamp() : AdvancedAt;
        }

        if (_unreported is { } reached && IsCatchingUp
            && (_reportedAt is not { } last || time.GetElapsedTime(last) >= ReportEvery))
        {
            (_reportedAt, _unreported) = (time.GetTimestamp(), null);
            notice?.Invoke(await session.ReadAsync(process => Describe(process, reached)));
        }
    }

    private static string Describe(ClientProcess process, long blocks) => process.KnownCount > blocks
        ? $"catching up with the ledger: {blocks} of {process.KnownCount} blocks"
        : $"catching up with the ledger: {blocks} blocks so far";
}
