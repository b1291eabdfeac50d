using Blockchain.Core.Ledger;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Cli.Operations;

/// <summary>The folder of <c>bank --backup</c>. Backups are written and deleted under one scratch name, so after a
/// crash at any point every numbered folder is complete, and <c>latest</c> leads to one.</summary>
internal sealed class BackupSeries(string folder)
{
    private const int Days = 32;

    // Whoever has begun to read the previous backup can finish.
    private const int AlwaysKept = 2;

    private string Scratch => Path.Combine(folder, "unfinished.tmp");

    private string Latest => Path.Combine(folder, "latest");

    // Locking makes a folder private, and the operator may have named one that others use.
    private string LockFolder => Path.Combine(folder, "lock");

    // Here the relative link leads nowhere. .NET would not move a link to a folder over another.
    private string NextLink => Path.Combine(LockFolder, "latest");

    /// <summary>Adds a backup, and then deletes those that are no longer needed.</summary>
    /// <param name="isContinued">Whether the new backup has every block of one that ends there.</param>
    /// <param name="write">Creates and verifies the backup in the given folder.</param>
    /// <returns>The new backup's folder.</returns>
    public async Task<string> AddAsync(
        DateTimeOffset time, Func<Checkpoint, bool> isContinued, Func<string, Task> write)
    {
        using FolderLock held = FolderLock.Take(LockFolder);
        BackupEntry[] earlier = BackupEntry.List(folder);
        if (earlier.FirstOrDefault(each => each.End is not null) is { } newest && !isContinued(newest.End!))
        {
            throw new CliException(
                ExitCode.Failed,
                $"{newest.Path} has blocks that this bank lacks, so it is a newer backup or one of another ledger. "
                    + "Check that the bank runs on the right ledger. If it does, move the numbered folders into a "
                    + "subfolder, and a new series begins.");
        }

        DeleteScratch();
        string name = BackupEntry.NameOf((earlier.FirstOrDefault()?.Number ?? 0) + 1, time);
        string path = Path.Combine(folder, name);
        PrepareLink(name);
        await write(Scratch);
        SharingRetry.Default.Run(() => FolderOwner.MoveFolder(Scratch, path));
        DurableFile.FlushFolder(folder);
        SwitchLink();
        foreach (BackupEntry old in FindSurplus(BackupEntry.List(folder)).Where(each => isContinued(each.End!)))
        {
            SharingRetry.Default.Run(() => FolderOwner.MoveFolder(old.Path, Scratch));
            DurableFile.FlushFolder(folder);
            DeleteScratch();
        }

        return path;
    }

    // Days are counted, not subtracted, so a wrong clock costs one of them at most. A backup whose settings the next
    // one lacks stays too: after a restore from an older one, it may have the only record of a suspension.
    private static IEnumerable<BackupEntry> FindSurplus(BackupEntry[] all)
    {
        BackupEntry[] readable = [.. all.Where(each => each.End is not null)];
        string[] days = [.. readable.Select(each => each.Day).Distinct().Take(Days)];
        return readable.Where((each, at) => at >= AlwaysKept && (!days.Contains(each.Day)
            || (readable[at - 1].Day == each.Day && readable[at - 1].Settings == each.Settings)));
    }

    private void DeleteScratch()
    {
        if (Directory.Exists(Scratch))
        {
            FolderOwner.DeleteFolder(Scratch, recursive: true);
        }
    }

    // This comes first, so that a folder that cannot have the link does not fill up with backups. On Windows, links
    // need a privilege.
    private void PrepareLink(string name)
    {
        if (OperatingSystem.IsWindows())
        {
            return;
        }

        if (Path.Exists(Latest) && new FileInfo(Latest).LinkTarget is null)
        {
            throw new CliException(ExitCode.Failed, $"{Latest} is not a link. Move it out of {folder}.");
        }

        FolderOwner.Delete(NextLink);
        Directory.CreateSymbolicLink(NextLink, name);
    }

    private void SwitchLink()
    {
        if (!OperatingSystem.IsWindows())
        {
            SharingRetry.Default.Run(() => FolderOwner.Move(NextLink, Latest, overwrite: true));
            DurableFile.FlushFolder(folder);
        }
    }
}
