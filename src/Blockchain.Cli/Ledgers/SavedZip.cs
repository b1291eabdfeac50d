using System.IO.Compression;
using Blockchain.Client.Files;
using Blockchain.Client.Receipts;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Cli.Ledgers;

/// <summary>A ZIP file that the account page has saved: a member's records, or the backup of a key. It is unpacked into
/// a private temporary folder, which is deleted when the process ends.</summary>
/// <param name="EarlierChains">How many more chains it holds, from before a repair or a rejoin.</param>
internal sealed record SavedZip(string Folder, bool IsBackup, int EarlierChains)
{
    // Hashes and signatures do not compress, so anything near this ratio is not ours.
    private const int MaxRatio = 100;
    private const int SlackBytes = 16 << 20;

    private static readonly string Chain = ClientFolder.ChainPath(string.Empty);

    private static readonly string[] RecordFiles =
        [Chain, ClientFolder.MarkPath(string.Empty), DownloadMark.PathIn(string.Empty)];

    private static readonly string[] BackupFiles = [BackupManifest.FileName, .. BackupContents.ClientFiles];

    /// <returns>Null if the path is not that of a ZIP file.</returns>
    /// <exception cref="CliException">It is damaged, or holds something else.</exception>
    public static SavedZip? Open(string path)
    {
        if (!IsZip(path))
        {
            return null;
        }

        try
        {
            using ZipArchive archive = ZipFile.OpenRead(path);
            return Unpack(archive, path);
        }
        catch (InvalidDataException error)
        {
            throw new CliException(ExitCode.Failed, $"{path} is a damaged ZIP file. Save or copy it again.", error);
        }
    }

    // A pipe has no length, and must not be read here.
    private static bool IsZip(string path)
    {
        if (new FileInfo(path) is not { Exists: true } file
            || (file.ResolveLinkTarget(returnFinalTarget: true) as FileInfo ?? file)
                is not { Exists: true, Length: >= 4 })
        {
            return false;
        }

        using FileStream stream = new(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        Span<byte> head = stackalloc byte[4];
        return stream.CanSeek && RandomAccess.Read(stream.SafeFileHandle, head, 0) == head.Length
            && head is [(byte)'P', (byte)'K', 3, 4];
    }

    // Some browsers unpack a download, and its owner then packs the folder again, so the files may be one level down.
    private static SavedZip Unpack(ZipArchive archive, string path)
    {
        ZipArchiveEntry[] chains = [.. archive.Entries.Where(entry => entry.Name == Chain)];
        ZipArchiveEntry[] mains =
            chains is [] ? [.. archive.Entries.Where(entry => entry.Name == BackupContents.ClientKey)] : chains;
        string? place = mains.Select(PlaceOf).MinBy(each => each.Length);
        long maxBytes = SlackBytes + (MaxRatio * new FileInfo(path).Length);
        string[] names = chains is [] ? BackupFiles : RecordFiles;
        ZipArchiveEntry[] entries =
            [.. archive.Entries.Where(entry => PlaceOf(entry) == place && names.Contains(entry.Name))];
        if (place is null || !mains.All(entry => entry.FullName.StartsWith(place, StringComparison.Ordinal))
            || entries.DistinctBy(entry => entry.Name).Count() < entries.Length
            || (chains is [] && !entries.Any(entry => entry.Name == BackupManifest.FileName))
            || entries.Any(entry => entry.Length < 0 || entry.Length > maxBytes))
        {
            throw new CliException(
                ExitCode.Usage,
                $"{path} is a ZIP file, but not the records or the key backup of one account page. Unpack it, and "
                    + "name the ledger or backup in it.");
        }

        string folder = Directory.CreateTempSubdirectory("blockchain-").FullName;
        AppDomain.CurrentDomain.ProcessExit += (_, _) => FolderOwner.DeleteFolder(folder, recursive: true);
        foreach (ZipArchiveEntry entry in entries)
        {
            using Stream packed = entry.Open();
            using FileStream file = PrivateFile.Create(Path.Combine(folder, entry.Name));
            packed.CopyTo(file);
        }

        return new SavedZip(folder, IsBackup: chains is [], Math.Max(0, chains.Length - 1));
    }

    private static string PlaceOf(ZipArchiveEntry entry) => entry.FullName[..^entry.Name.Length];
}
