using Blockchain.Lab.Programs;

namespace Blockchain.Lab.Submissions;

/// <summary>A copy of one student's files, in which builds and programs may write.</summary>
/// <param name="root">A folder that does not exist yet.</param>
/// <param name="keepsGit">Whether to copy Git's history, which only a teacher's own commands can need.</param>
internal sealed class WorkFolder(string root, bool keepsGit, CancellationToken cancel)
{
    /// <summary>The most that one student's zip files may hold together, in MiB.</summary>
    public const int MaxMebibytes = 256;

    /// <summary>The most files and folders that they may hold together.</summary>
    public const int MaxEntries = 20_000;

    /// <summary>How deep they may be nested.</summary>
    public const int MaxNesting = 3;

    private ulong _bytesLeft = (ulong)MaxMebibytes << 20;
    private int _entriesLeft = MaxEntries;

    /// <summary>What was left out or changed.</summary>
    public List<string> Notes { get; } = [];

    /// <summary>The names that the file system can store.</summary>
    public FileNameRules Rules { get; init; } = FileNameRules.Local;

    /// <summary>The entries whose names were taken or reserved: where each is now, and where it belongs.</summary>
    public List<(string Path, string Original)> Displaced { get; } = [];

    /// <summary>The relative paths of the files on disk that could not be read.</summary>
    public List<string> Unreadable { get; } = [];

    /// <summary>Whether a path is a folder or lies below it.</summary>
    public static bool IsWithin(string path, string folder) => (path + Path.DirectorySeparatorChar)
        .StartsWith(Path.TrimEndingDirectorySeparator(folder) + Path.DirectorySeparatorChar, StringComparison.Ordinal);

    /// <summary>Copies a student's entries under their original names.</summary>
    /// <exception cref="InvalidDataException">An entry of a zip file is unsafe, damaged or too large.</exception>
    public void Copy(HandIn handIn)
    {
        Directory.CreateDirectory(root);
        foreach ((Entry entry, string name) in handIn.Parts)
        {
            if (entry is ArchiveEntry packed)
            {
                Admit(packed);
            }

            Write(entry, name.Length == 0 ? root : Place(root, name), (entry as DiskEntry)?.Info.FullName);
        }
    }

    /// <summary>Unpacks each zip file into a new folder beside it.</summary>
    /// <param name="areOptional">Whether to leave out a refused zip file with a note instead of throwing.</param>
    /// <exception cref="InvalidDataException">One is unsafe, damaged or too large.</exception>
    public void UnpackZips(bool areOptional = false) => UnpackZips(root, nesting: 1, areOptional);

    private static void Finish(string path, bool isExecutable, DateTime modified)
    {
        File.SetLastWriteTimeUtc(path, modified);
        if (isExecutable && !OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(path, File.GetUnixFileMode(path) | UnixFileMode.UserExecute);
        }
    }

    private static string Below(string folder, string name) =>
        Path.GetFullPath(Path.Combine(folder, name)) is var path && IsWithin(path, folder)
            ? path
            : throw new InvalidDataException($"{name} leads outside its folder.");

    /// <summary>Chooses the path of a new entry, and notes if it cannot keep its name.</summary>
    private string Place(string folder, string name)
    {
        string sanitized = Rules.Sanitize(FileKinds.SafeName(name));
        string stored = Rules.Available(folder, sanitized);
        string path = Below(folder, stored);
        if (stored == name)
        {
            return path;
        }

        string original = (Path.GetRelativePath(root, path)[..^stored.Length] + name).Replace('\\', '/');
        Notes.Add($"{original} was renamed to {stored}, because its name cannot be used on this system.");
        if (stored != sanitized)
        {
            Displaced.Add((path, original));
        }

        return path;
    }

    private void UnpackZips(string folder, int nesting, bool areOptional)
    {
        foreach (string zip in FileKinds.OwnFiles(folder).Where(FileKinds.IsZip).ToArray())
        {
            // The folder is new, so it holds no link that an entry could be written through.
            string parent = Path.GetDirectoryName(zip)!;
            string target = Below(
                parent, Rules.Available(parent, Rules.Sanitize(Path.GetFileNameWithoutExtension(zip))));
            try
            {
                using Archive archive = nesting <= MaxNesting
                    ? new Archive(zip, MaxEntries)
                    : throw new InvalidDataException($"zip files are nested more than {MaxNesting} deep.");
                Admit(archive.Root);
                Write(archive.Root, target, origin: null);
            }
            catch (Exception fault) when (fault is InvalidDataException or NotSupportedException)
            {
                string name = Path.GetRelativePath(root, zip);
                if (!areOptional)
                {
                    throw new InvalidDataException($"{name}: {fault.Message}", fault);
                }

                Notes.Add($"{name} was left out: {fault.Message}");
                Directory.CreateDirectory(target).Delete(recursive: true);
                continue;
            }

            UnpackZips(target, nesting + 1, areOptional);
        }
    }

    /// <summary>Checks a tree by its headers, before any of it is written.</summary>
    private void Admit(ArchiveEntry tree)
    {
        foreach (ArchiveEntry entry in tree.All())
        {
            string? fault = entry.Fault
                ?? (--_entriesLeft < 0 ? $"the submission has more than {MaxEntries:n0} files."
                    : entry.Size > _bytesLeft ? $"the submission is larger than {MaxMebibytes} MiB."
                    : null);
            _bytesLeft -= fault is null ? entry.Size : throw new InvalidDataException(fault);
        }
    }

    /// <param name="origin">The path on disk of the student's own file or folder, which may be a link.</param>
    private void Write(Entry entry, string path, string? origin)
    {
        cancel.ThrowIfCancellationRequested();
        if (entry is DiskEntry { Info: { LinkTarget: { } target } link } && link.FullName != origin)
        {
            string parent = Path.GetDirectoryName(link.FullName)!;
            string full = Path.GetFullPath(target, parent);
            File.CreateSymbolicLink(path, IsWithin(full, origin!) ? Path.GetRelativePath(parent, full) : full);
        }
        else if (entry.Children is { } children)
        {
            Directory.CreateDirectory(path);
            foreach (Entry child in children.Where(child => keepsGit || child.Name != ".git"))
            {
                Write(child, Place(path, child.Name), origin);
            }
        }
        else if (!(entry is DiskEntry file ? TryCopy((FileInfo)file.Info, path) : TryUnpack((ArchiveEntry)entry, path)))
        {
            string why = entry is DiskEntry ? "cannot be read" : "is a symbolic link";
            Notes.Add($"{Path.GetRelativePath(root, path)} {why} and was left out.");
            if (entry is DiskEntry)
            {
                Unreadable.Add(Path.GetRelativePath(root, path));
            }
        }
    }

    private static bool TryUnpack(ArchiveEntry entry, string path)
    {
        if (entry.IsLink)
        {
            return false;
        }

        ForkLock.CreateFile(path, entry.CopyTo);
        Finish(path, entry.IsExecutable, entry.File!.LastWriteTime.UtcDateTime);
        return true;
    }

    private static bool TryCopy(FileInfo file, string path)
    {
        try
        {
            // A named pipe has no length, and opening it would block.
            using Stream source = file.Length == 0 ? Stream.Null : file.OpenRead();
            ForkLock.CreateFile(path, source.CopyTo);
        }
        catch (Exception fault) when (fault is FileNotFoundException or UnauthorizedAccessException)
        {
            return false;
        }

        Finish(path, file.UnixFileMode.HasFlag(UnixFileMode.UserExecute), file.LastWriteTimeUtc);
        return true;
    }
}
