using System.Globalization;
using Blockchain.Core.Ledger;

namespace Blockchain.Bank.Admin;

/// <summary>Whether the bank has a current backup, for <c>status</c> and the metrics. Any thread may read it. A report
/// expires, so a backup that hangs is flagged too.</summary>
/// <param name="folder">The folder of <c>--backup</c>; null without that option.</param>
public sealed class BackupMonitor(LedgerState ledger, string? folder, TimeProvider time)
{
    private readonly long _blocksAtStart = ledger.Count;
    private volatile Report _last = new("the first one since the start has not finished.", 0, TimeSpan.Zero);

    /// <summary>When the newest backup of this run was taken; null for none.</summary>
    public string? Newest { get; private set; }

    /// <summary>The newest backup that the folder had at the start; null for none.</summary>
    public EarlierBackup? Earlier { get; set; }

    /// <summary>Its path, if the bank started with fewer blocks. Members can bring those back, but not the settings.
    /// </summary>
    public string? Newer => Earlier is { } earlier && earlier.Blocks > _blocksAtStart ? earlier.Path : null;

    /// <summary>Why there is no current backup; null if there is one, or if none is needed.</summary>
    public string? Warning => FindProblem() is { } problem ? $"there is no current backup: {problem}" : null;

    /// <summary>The backup of that time has everything that the bank had at the last check.</summary>
    /// <param name="lifetime">When the next report is overdue.</param>
    public void Confirm(DateTimeOffset taken, TimeSpan lifetime)
    {
        Newest = taken.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);
        _last = new(null, time.GetTimestamp(), lifetime);
    }

    /// <returns>Whether the problem is a new one.</returns>
    public bool Fail(string problem) => Interlocked.Exchange(ref _last, new(problem, 0, default)).Problem != problem;

    private string? FindProblem()
    {
        if (folder is null)
        {
            return ledger.KeepsRealBooks ? "these are real books, so start the bank with --backup DIR." : null;
        }

        Report last = _last;
        return last.Problem ?? (time.GetElapsedTime(last.At) > last.Lifetime
            ? $"the next one is overdue. Check the disk of {folder}."
            : null);
    }

    public sealed record EarlierBackup(string Path, long Blocks);

    private sealed record Report(string? Problem, long At, TimeSpan Lifetime);
}
