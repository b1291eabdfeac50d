using System.Globalization;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Hosting.Sqlite;

/// <summary>A write-ahead log that has content but no database. After a crash it may hold every block, and SQLite would
/// delete it on opening the database.</summary>
public static class OrphanedLog
{
    // SQLite takes a file of one byte for empty.
    public static bool IsBeside(string database) => SizeOf($"{database}-wal") > 0 && SizeOf(database) <= 1;

    /// <summary>Renames it, if there is one, so that a new database can be created.</summary>
    public static void SetAside(string database)
    {
        if (!IsBeside(database))
        {
            return;
        }

        FolderOwner.PrepareDatabase(database, isWritten: true);
        string kept = string.Create(
            CultureInfo.InvariantCulture, $"{database}-wal.{TimeProvider.System.GetUtcNow():yyyyMMdd-HHmmss-fff}");
        SharingRetry.Default.Run(() => FolderOwner.Move($"{database}-wal", kept, overwrite: false));
        Console.Error.WriteLine(
            $"warning: {database} is missing or empty, so a new one is created. The old write-ahead log is kept as "
                + $"{kept}. The old database is complete only with that log beside it, under its original name.");
    }

    private static long SizeOf(string path) => new FileInfo(path) is { Exists: true } file ? file.Length : 0;
}
