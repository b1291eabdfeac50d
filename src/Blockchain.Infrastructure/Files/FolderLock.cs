using System.Globalization;

namespace Blockchain.Infrastructure.Files;

/// <summary>
/// Keeps a data folder to one process at a time. The operating system drops the lock when the process ends, however it
/// ends, so a lock file that was left behind means nothing.
/// </summary>
public sealed class FolderLock : IDisposable
{
    private const string FileName = "lock";
    private const string HolderName = "lock.pid";
    private readonly FileStream _file;

    private FolderLock(FileStream file) => _file = file;

    /// <summary>Creates the folder if need be, makes it private and locks it.</summary>
    /// <exception cref="StoreFaultException">Another process has it, or it cannot be written.</exception>
    public static FolderLock Take(string folder)
    {
        try
        {
            FolderOwner.CreateFolder(folder);
            string path = Path.Combine(folder, FileName);
            FolderLock taken =
                new(FolderOwner.Open(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None));
            Name(Path.Combine(folder, HolderName));
            MakePrivate(folder);
            return taken;
        }
        catch (IOException fault) when (IsTaken(folder, fault))
        {
            throw new StoreFaultException(
                $"{Path.GetFileName(folder)} is still running{Holder(folder)}: the data folder {folder} is in use by "
                    + "another process. Stop that process, or specify another folder.",
                fault);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw StoreFaults.From(fault, folder);
        }
    }

    /// <summary>Whether a process has the folder. Changes nothing in it.</summary>
    public static bool IsHeld(string folder)
    {
        try
        {
            string path = Path.Combine(folder, FileName);
            if (File.Exists(path))
            {
                new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.None).Dispose();
            }

            return false;
        }
        catch (UnauthorizedAccessException)
        {
            // A folder that only its owner may lock can still be read; what is read is checked anyway.
            return false;
        }
        catch (IOException)
        {
            return true;
        }
    }

    /// <summary>Whether a given process holds the folder.</summary>
    public static bool IsHeldBy(string folder, int process) =>
        Holder(folder) == $" (process {process})" && IsHeld(folder);

    /// <summary>Whether <see cref="Take"/> failed because another process held the folder.</summary>
    public static bool IsConflict(string folder, StoreFaultException error) =>
        error.InnerException is IOException cause && IsTaken(folder, cause);

    /// <inheritdoc/>
    public void Dispose() => _file.Dispose();

    // For a folder that was copied or unpacked, or made by an earlier release.
    private static void MakePrivate(string folder)
    {
        try
        {
            FolderOwner.Restrict(folder);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            // Another user shares it on purpose, or its file system has no permissions.
        }
    }

    // The lock itself cannot be read while it is held. What stands here means something only then.
    private static void Name(string path)
    {
        try
        {
            FolderOwner.WriteText(path, Environment.ProcessId.ToString(CultureInfo.InvariantCulture));
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            // A full disk is for those to tell who have something to write.
        }
    }

    private static string Holder(string folder)
    {
        try
        {
            return $" (process {File.ReadAllText(Path.Combine(folder, HolderName))})";
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return string.Empty;
        }
    }

    // .NET reports a lock that is held as a sharing violation on Windows and as "would block" elsewhere.
    private static bool IsTaken(string folder, IOException fault)
    {
        const int SharingViolation = unchecked((int)0x80070020);
        const int WouldBlockLinux = 11;
        const int WouldBlockMac = 35;
        return Directory.Exists(folder)
            && fault.HResult is SharingViolation or WouldBlockLinux or WouldBlockMac;
    }
}
