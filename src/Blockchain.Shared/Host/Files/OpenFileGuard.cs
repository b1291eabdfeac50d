namespace Blockchain.Host.Files;

/// <summary>
/// Detects that a path no longer names the file that this process has open. Writes to such a file still succeed, but
/// the next start does not read them. It cannot detect an overwrite in place, and does nothing where files have no
/// stable identity.
/// </summary>
/// <param name="advice">What the user should do after a mismatch.</param>
internal sealed class OpenFileGuard(string advice)
{
    private readonly Dictionary<string, FileIdentity?> _files = [];

    /// <summary>Remembers a file that has just been opened or reopened.</summary>
    public void Watch(string path)
    {
        path = Path.GetFullPath(path);
        if (FileIdentity.IsStableIn(Path.GetDirectoryName(Resolve(path))!))
        {
            _files[path] = FileIdentity.Of(path);
        }
    }

    /// <summary>The same for a database's write-ahead log, which SQLite puts beside the target of a link.</summary>
    public void WatchLogOf(string database) => Watch($"{Resolve(Path.GetFullPath(database))}-wal");

    /// <summary>Call it after a write and before its confirmation, and before changing a file by its path.</summary>
    /// <exception cref="StoreFaultException">A file is no longer at its path.</exception>
    public void Check()
    {
        if (FindFault() is { } fault)
        {
            throw fault;
        }
    }

    public StoreFaultException? FindFault()
    {
        foreach ((string path, FileIdentity? opened) in _files)
        {
            if (FileIdentity.Of(path) != opened)
            {
                return new StoreFaultException(
                    $"{path} was deleted, moved or replaced while it was in use, or is no longer accessible. The "
                        + "latest changes may be lost. Turn off any sync tool for this folder, and put back whatever "
                        + $"was moved. {advice}");
            }
        }

        return null;
    }

    private static string Resolve(string path) => new FileInfo(path) is { LinkTarget: not null } link
        ? link.ResolveLinkTarget(returnFinalTarget: true)!.FullName
        : path;
}
