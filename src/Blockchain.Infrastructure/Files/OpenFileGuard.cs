namespace Blockchain.Infrastructure.Files;

/// <summary>
/// Detects that a path no longer names the file that this process has open. Writes to such a file still succeed, but
/// the next start does not read them. It cannot detect an overwrite in place, and does nothing where files have no
/// stable identity.
/// </summary>
/// <param name="advice">What the user should do after a mismatch.</param>
public sealed class OpenFileGuard(string advice)
{
    private readonly Dictionary<string, FileIdentity?> _files = [];
    private (string Path, Func<string, object?> Query, Func<bool> IsComplete)? _log;

    /// <summary>A database's write-ahead log, which SQLite puts beside the target of a link.</summary>
    public static string LogOf(string database) => $"{Resolve(Path.GetFullPath(database))}-wal";

    /// <summary>Remembers a file that has just been opened or reopened.</summary>
    public void Watch(string path)
    {
        path = Path.GetFullPath(path);
        if (FileIdentity.IsStableIn(Path.GetDirectoryName(Resolve(path))!))
        {
            _files[path] = FileIdentity.Of(path);
        }
    }

    /// <summary>Remembers a database's write-ahead log.</summary>
    /// <param name="query">Runs SQL, for a checkpoint if the log alone has vanished. Its confirmed commits then exist
    /// only in this process's descriptor, and the next start reads the database without any log.</param>
    /// <param name="isComplete">Whether the database and the log together still hold every commit.</param>
    public void WatchLogOf(string database, Func<string, object?> query, Func<bool> isComplete)
    {
        _log = (LogOf(database), query, isComplete);
        Watch(_log.Value.Path);
    }

    /// <summary>Call it after a write and before its confirmation, and before changing a file by its path.</summary>
    /// <exception cref="StoreFaultException">A file is no longer at its path. If that is only the write-ahead log, it
    /// is first saved in the database.</exception>
    public void Check()
    {
        if (FindLostPaths() is [_, ..] lost)
        {
            bool isSaved = TrySaveLog(lost);
            throw Explain(lost[0], isSaved);
        }
    }

    /// <summary>The paths that no longer name their open files.</summary>
    private string[] FindLostPaths() =>
        [.. _files.Where(file => FileIdentity.Of(file.Key) != file.Value).Select(file => file.Key)];

    private StoreFaultException Explain(string path, bool isSaved) =>
        new(isSaved
            ? $"{path} was deleted or moved while it was in use. Its contents have been saved in the database, so do "
                + "not put it back. Turn off any sync or cleanup tool for this folder, and start again."
            : $"{path} was deleted, moved or replaced while it was in use, or is no longer accessible. The "
                + "latest changes may be lost. Turn off any sync tool for this folder, and put back whatever "
                + $"was moved. {advice}");

    /// <summary>Checkpoints the write-ahead log if it alone has vanished and the database is intact.</summary>
    private bool TrySaveLog(string[] lost)
    {
        if (_log is not { } log || lost is not [var path] || log.Path != path || Path.Exists(path))
        {
            return false;
        }

        try
        {
            // Whoever deleted the log may also have overwritten the database in place, which the cache would hide.
            log.Query("PRAGMA shrink_memory");
            if (log.Query("PRAGMA integrity_check(1)") is not "ok" || !log.IsComplete())
            {
                return false;
            }

            object? busy = log.Query("PRAGMA wal_checkpoint(TRUNCATE)");
            return busy is 0L;
        }
        catch (Exception fault) when (fault is StoreFaultException or IntegrityException)
        {
            return false;
        }
    }

    private static string Resolve(string path) => new FileInfo(path) is { LinkTarget: not null } link
        ? link.ResolveLinkTarget(returnFinalTarget: true)!.FullName
        : path;
}
