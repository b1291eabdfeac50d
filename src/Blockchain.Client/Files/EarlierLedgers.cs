using Blockchain.Infrastructure.Files;

namespace Blockchain.Client.Files;

/// <summary>The accounts that a successor ledger has replaced. Each DATA/earlier/N is a data directory of its own, so
/// every command still works on it.</summary>
internal static class EarlierLedgers
{
    /// <summary>The data directories that hold an earlier account of this name.</summary>
    public static IEnumerable<string> Of(string data, string name) => Directory.Exists(RootOf(data))
        ? Directory.GetDirectories(RootOf(data)).Order(StringComparer.Ordinal)
            .Where(each => File.Exists(ClientFolder.ChainPath(ClientFolder.PathOf(each, name))))
        : [];

    /// <summary>Where <see cref="Keep"/> will put an account's folder.</summary>
    public static string NextFolder(string data, string name) => Enumerable.InfiniteSequence(1, 1)
        .Select(number => ClientFolder.PathOf(Path.Combine(RootOf(data), $"{number}"), name))
        .First(folder => !Path.Exists(folder));

    /// <summary>Moves an account's folder with one rename, so a crash leaves it whole in one of the two places.
    /// </summary>
    /// <exception cref="StoreFaultException">Its client is running, or it cannot be moved.</exception>
    public static void Keep(string data, string name)
    {
        (string folder, string target) = (ClientFolder.PathOf(data, name), NextFolder(data, name));
        try
        {
            DirectoryInfo clients = FolderOwner.CreateFolder(Path.GetDirectoryName(target)!);
            Array.ForEach([data, RootOf(data), clients.Parent!.FullName], DurableFile.FlushFolder);

            // Windows cannot move a folder while its lock file is open.
            FolderLock.Take(folder).Dispose();
            FolderOwner.Delete(SnapshotFile.PathIn(folder));
            SharingRetry.Default.Run(() => FolderOwner.MoveFolder(folder, target));
            Array.ForEach([clients.FullName, Path.GetDirectoryName(folder)!], DurableFile.FlushFolder);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw StoreFaults.From(fault, folder);
        }
    }

    private static string RootOf(string data) => Path.Combine(data, "earlier");
}
