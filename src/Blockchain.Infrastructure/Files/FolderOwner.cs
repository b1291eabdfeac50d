using System.Collections.Concurrent;

namespace Blockchain.Infrastructure.Files;

/// <summary>
/// Creates, changes and deletes the entries of data folders. When root does that in another user's folder on Linux, the
/// path is <i>guarded</i>: what this process creates goes to the owner of the containing folder, and no link is
/// followed, because that user is not trusted. Any other path gets the plain operation. The process stays root to reach
/// its own input and output files, and because systemd hides a dynamic user's folder under one that only root can
/// enter.
/// </summary>
public static class FolderOwner
{
    private const UnixFileMode AnyFile = (UnixFileMode)0b110_110_110, AnyFolder = (UnixFileMode)0b111_111_111;
    private const UnixFileMode PrivateFolder = (UnixFileMode)0b111_000_000;
    private const UnixFileMode SqliteFile = (UnixFileMode)0b110_100_100;
    private static readonly ConcurrentDictionary<string, bool> DataFolders = [];

    /// <summary>Declares a data folder, which may itself be a link.</summary>
    public static void Register(string folder)
    {
        if (PinnedEntry.IsSupported && Environment.IsPrivilegedProcess)
        {
            // Other arguments may name it by its real path, as every relative path inside it does.
            DataFolders[Full(folder)] = true;
            DataFolders[RealPath(folder)] = true;
        }
    }

    /// <summary>Whether the way from a data folder to the path leads through another user's folder.</summary>
    public static bool Guards(string path) =>
        OperatingSystem.IsLinux() && !DataFolders.IsEmpty && Path.GetDirectoryName(Full(path)) is { } parent
        && DataFolders.Keys.Any(data => $"{parent}/".StartsWith($"{data}/", StringComparison.Ordinal))
        && (Guards(parent) || UserOf(parent, followsLink: true) > 0);

    /// <summary>Opens an entry, and creates it as a file if the mode says so.</summary>
    /// <param name="open">Gets the path and the mode to use.</param>
    /// <param name="permissions">For a guarded file, which exists before <paramref name="open"/> is called.</param>
    public static T Open<T>(
        string path, FileMode mode, Func<string, FileMode, T> open, UnixFileMode permissions = AnyFile)
    {
        if (!Guards(path))
        {
            return open(path, mode);
        }

        path = Full(path);
        using PinnedEntry parent = OpenParent(path);
        using PinnedEntry? created = mode == FileMode.Open ? null : parent.CreateFile(path, permissions);
        if (created is not null)
        {
            HandOver(created, parent, path);
            return open(created.Path, FileMode.Open);
        }

        using PinnedEntry existing =
            OpenChild(parent, path) ?? throw new FileNotFoundException($"Could not find file '{path}'.");
        return mode == FileMode.CreateNew ? throw new IOException($"The file '{path}' already exists.")
            : open(existing.Path, mode);
    }

    public static FileStream Open(string path, FileMode mode, FileAccess access, FileShare share, int buffer = 4_096) =>
        Open(path, mode, (file, how) => new FileStream(file, how, access, share, buffer));

    public static FileStream Create(string path) => Open(path, FileMode.Create, FileAccess.ReadWrite, FileShare.None);

    public static void WriteText(string path, string text, FileMode mode = FileMode.Create)
    {
        using StreamWriter writer = new(Open(path, mode, FileAccess.Write, FileShare.Read));
        writer.Write(text);
    }

    /// <summary>Reads a file whose copy will go to the folder's owner, who must not get what a link leads to.</summary>
    public static byte[] ReadToCopy(string path) =>
        Open(path, FileMode.Open, static (file, _) => File.ReadAllBytes(file));

    /// <summary>The same, but follows a link to its folder, such as <c>backups/latest</c>, if that stays in the data
    /// folder and the file already belongs to the user who gets the copy.</summary>
    public static byte[] ReadToCopy(string path, string target)
    {
        string folder = Path.GetDirectoryName(Full(path))!, real = RealPath(folder);
        try
        {
            return ReadToCopy(path);
        }
        catch (UntrustedPathException) when (real != folder)
        {
            return Open(Path.Combine(real, Path.GetFileName(path)), FileMode.Open, (file, _) =>
                Guards(real) && UserOf(file, followsLink: true) == RecipientOf(Full(target))
                    ? File.ReadAllBytes(file)
                    : throw new UntrustedPathException(
                        $"{folder} is a link, which root follows only to the owner's files in the data folder. Run the "
                            + $"command as that user, or name {real} instead if that user may have its keys."));
        }
    }

    /// <summary>Creates a folder and its missing parents, for their owner only.</summary>
    /// <param name="isOutput">Whether the user has asked for it, so that it follows the umask instead.</param>
    public static DirectoryInfo CreateFolder(string path, bool isOutput = false)
    {
        path = Full(path);
        bool isGuarded = Guards(path);
        if (Path.GetDirectoryName(path) is { } above && (isGuarded || !Path.Exists(above)))
        {
            CreateFolder(above, isOutput);
        }

        UnixFileMode mode = isOutput ? AnyFolder : PrivateFolder;
        if (!isGuarded)
        {
            return OperatingSystem.IsWindows()
                ? Directory.CreateDirectory(path)
                : Directory.CreateDirectory(path, mode);
        }

        using PinnedEntry parent = OpenParent(path);
        bool isNew = parent.CreateFolder(path, mode);
        using PinnedEntry folder = OpenChild(parent, path) ?? throw NoFolder(path);
        if (!Directory.Exists(folder.Path))
        {
            throw new IOException($"The file '{path}' already exists.");
        }

        // mkdir returns no descriptor, so the owner may have swapped the folder. An empty one gives nothing away.
        if (isNew)
        {
            HandOver(folder, parent, path, isOurs: !Directory.EnumerateFileSystemEntries(folder.Path).Any());
        }

        return new DirectoryInfo(path);
    }

    /// <summary>Sets an entry's permissions. On Windows, each secret gets its own access list when it is written.
    /// </summary>
    public static void Restrict(string path, UnixFileMode mode = PrivateFolder) => Open(path, FileMode.Open, (at, _) =>
    {
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(at, mode);
        }

        return true;
    });

    public static void Delete(string path) => InParent(path, File.Delete);

    public static void DeleteFolder(string path, bool recursive)
    {
        // Directory.Delete descends by path, so it would follow a link that replaces a folder meanwhile.
        bool descends = recursive && Guards(path);
        DirectoryInfo top = new(path);
        foreach (FileSystemInfo entry in descends && top.LinkTarget is null ? top.GetFileSystemInfos() : [])
        {
            if (entry is DirectoryInfo { LinkTarget: null })
            {
                DeleteFolder(entry.FullName, recursive: true);
            }
            else
            {
                Delete(entry.FullName);
            }
        }

        InParent(path, folder => Directory.Delete(folder, recursive && !descends));
    }

    public static void Move(string from, string to, bool overwrite) =>
        InParent(from, source => InParent(to, target => File.Move(source, target, overwrite)));

    public static void MoveFolder(string from, string to) =>
        InParent(from, source => InParent(to, target => Directory.Move(source, target)));

    /// <summary>Call this before SQLite opens a database. As root, SQLite gives the journals to the database's owner,
    /// even those that it did not create.</summary>
    public static void PrepareDatabase(string path, bool isWritten)
    {
        if (!Guards(path))
        {
            return;
        }

        if (isWritten)
        {
            Open(path, FileMode.OpenOrCreate, static (_, _) => true, SqliteFile);
        }

        foreach (string journal in (string[])[$"{path}-wal", $"{path}-shm", $"{path}-journal"])
        {
            if (UserOf(journal, followsLink: false) is { } user && user != UserOf(path, followsLink: true))
            {
                CheckForeignJournal(Full(journal), path);
            }
        }
    }

    // Where chown fails, root's own journal stays root's, and SQLite cannot give a planted file away either.
    private static void CheckForeignJournal(string journal, string database)
    {
        using PinnedEntry parent = OpenParent(journal);
        using PinnedEntry? entry = OpenChild(parent, journal);
        if (entry is not null && (entry is not { User: 0, IsHardLinked: false } || CanGiveAway(parent, database)))
        {
            throw new UntrustedPathException(
                $"{journal} has another owner than its database. It may hold the latest writes, so leave it in place. "
                    + "If it belongs to that database, correct its owner with chown.");
        }
    }

    private static bool CanGiveAway(PinnedEntry folder, string database)
    {
        string name = $"chown-probe-{Guid.NewGuid():N}";
        using PinnedEntry? owned = PinnedEntry.Open(database, followsLink: true);
        using PinnedEntry? probe = folder.CreateFile(name, UnixFileMode.None);
        bool canChown = owned is null || probe is null || probe.TryCopyOwner(owned) || probe.TryCopyOwner(folder);
        File.Delete(folder.Child(name));
        return canChown;
    }

    private static void InParent(string path, Action<string> change)
    {
        using PinnedEntry? parent = Guards(path) ? OpenParent(Full(path)) : null;
        change(parent?.Child(Full(path)) ?? path);
    }

    private static PinnedEntry OpenParent(string path)
    {
        string folder = Path.GetDirectoryName(path)!;
        using PinnedEntry? above = Guards(folder) ? OpenParent(folder) : null;
        return (above is null ? PinnedEntry.Open(folder, followsLink: true) : OpenChild(above, folder))
            ?? throw NoFolder(path);
    }

    private static PinnedEntry? OpenChild(PinnedEntry parent, string path)
    {
        // A hard link may be the second name of a file outside the folder.
        PinnedEntry? entry = PinnedEntry.Open(parent.Child(path), followsLink: false);
        if (entry is null || !(entry.IsSymbolicLink || (entry.IsHardLinked && entry.User != parent.User)))
        {
            return entry;
        }

        entry.Dispose();
        throw new UntrustedPathException(
            $"{path} is a link in another user's data folder, so root does not follow it. Run the command as that "
                + "user, or replace the link with a bind mount.");
    }

    private static void HandOver(PinnedEntry created, PinnedEntry parent, string path, bool isOurs = true)
    {
        if (created.User == 0 && parent.User != 0 && !(isOurs && created.TryCopyOwner(parent)))
        {
            Console.Error.WriteLine(
                $"warning: {path} could not be given to the data folder's owner. Use chown to do that.");
        }
    }

    private static uint? UserOf(string path, bool followsLink)
    {
        using PinnedEntry? entry = PinnedEntry.Open(path, followsLink);
        return entry?.User;
    }

    private static uint? RecipientOf(string path) => Path.GetDirectoryName(path) is { } folder
        ? UserOf(folder, followsLink: !Guards(folder)) ?? RecipientOf(folder)
        : null;

    private static string RealPath(string path)
    {
        using PinnedEntry? entry = PinnedEntry.Open(path, followsLink: true);
        return (entry is null ? null : new FileInfo(entry.Path).LinkTarget) ?? Full(path);
    }

    private static string Full(string path) => Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));

    private static DirectoryNotFoundException NoFolder(string path) =>
        new($"Could not find a part of the path '{path}'.");
}
