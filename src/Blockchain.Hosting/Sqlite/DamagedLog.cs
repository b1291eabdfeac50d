using System.Security.Cryptography;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Hosting.Sqlite;

/// <summary>
/// A write-ahead log with confirmed commits that SQLite would discard without a word. With synchronous=FULL, each
/// commit is flushed before the next is written, so a crash can tear only the last one. If recovery would discard two,
/// the first was complete on disk and has been damaged since.
/// </summary>
/// <param name="Path">The log.</param>
/// <param name="Commits">A lower bound on the commits that cannot be recovered.</param>
public sealed record DamagedLog(string Path, int Commits)
{
    /// <summary>The start of a message, without a final period.</summary>
    public string Description => $"{Path} is damaged, and at least its last {Commits} commits cannot be read";

    /// <summary>Checks a database's log. The caller must hold a lock that keeps writers out. SQLite may have the
    /// database open: it takes no lock on the log that opening or closing this file could disturb.</summary>
    /// <returns>Null if there is no log, or if a crash can explain its state.</returns>
    /// <exception cref="StoreFaultException">The log cannot be read.</exception>
    public static DamagedLog? Find(string database)
    {
        // SQLite does not follow a link in the log's place either.
        string path = OpenFileGuard.LogOf(database);
        if (new FileInfo(path) is not { Exists: true, Length: > 0, LinkTarget: null })
        {
            return null;
        }

        int commits = Read(path, () =>
        {
            using FileStream log = new(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
            return WalFormat.CountDiscardedCommits(log);
        });
        return commits > 1 ? new DamagedLog(path, commits) : null;
    }

    /// <summary>Copies the log and warns. Call it before SQLite opens the database for writing.</summary>
    /// <param name="consequence">What happens next, and what may be lost.</param>
    /// <exception cref="StoreFaultException">The copy cannot be made.</exception>
    public void KeepAndWarn(string consequence)
    {
        // The name depends on the content, so a start that keeps failing makes only one copy.
        byte[] bytes = Read(Path, () => FolderOwner.ReadToCopy(Path));
        string kept = $"{Path}.damaged-{Convert.ToHexStringLower(SHA256.HashData(bytes), 0, 6)}";
        DurableFile.Replace(kept, bytes);
        Console.Error.WriteLine($"warning: {Description}. A copy is kept as {kept}. {consequence}");
    }

    private static T Read<T>(string path, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw StoreFaults.From(fault, path);
        }
    }
}
