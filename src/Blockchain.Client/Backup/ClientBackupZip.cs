using System.IO.Compression;
using Blockchain.Client.Receipts;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Client.Backup;

/// <summary>A client's backup folder as one file, for a browser to download and upload.</summary>
internal static class ClientBackupZip
{
    /// <summary>The most that the archive, or a file in it, may have. Only forgiven keys make a backup large.</summary>
    public const int MaxBytes = 8 << 20;

    private static readonly string[] Files = [BackupManifest.FileName, .. BackupContents.ClientFiles];

    public static Task<byte[]> CreateAsync(string dataDirectory, string name) => InScratchAsync(
        dataDirectory, async scratch =>
        {
            await ClientBackup.WriteAsync(dataDirectory, name, scratch);
            using MemoryStream zip = new();
            await ZipFile.CreateFromDirectoryAsync(scratch, zip);
            return zip.ToArray();
        });

    /// <param name="onConflict">Given the unpacked backup and the client's name, if the client's folder has other
    /// files. It returns whether to try again.</param>
    /// <returns>The client's name.</returns>
    /// <exception cref="InvalidDataException">It is not the backup of one client.</exception>
    public static Task<string> RestoreAsync(
        byte[] zip, string dataDirectory, Func<string, string, Task<bool>>? onConflict = null) => RestoreAsync(
        scratch => Task.FromResult(Unpack(zip, scratch)), dataDirectory, onConflict);

    /// <summary>The same for a backup in any form.</summary>
    /// <param name="unpack">Writes the backup into a folder, and returns the client's name.</param>
    public static Task<string> RestoreAsync(
        Func<string, Task<string>> unpack, string dataDirectory, Func<string, string, Task<bool>>? onConflict) =>
        InScratchAsync(dataDirectory, async scratch =>
        {
            string name = await unpack(scratch);
            try
            {
                ClientBackup.Restore(scratch, dataDirectory, name);
            }
            catch (CliException) when (onConflict is not null)
            {
                if (await onConflict(scratch, name))
                {
                    ClientBackup.Restore(scratch, dataDirectory, name);
                }
            }

            return name;
        });

    private static string Unpack(byte[] zip, string folder) =>
        TryUnpack(zip, folder) && BackupManifest.Read(folder).Client is { } client && ClientName.IsValid(client)
            ? client
            : throw new InvalidDataException(
                "this is not a key backup. Choose the ZIP file that you saved from your account page.");

    // Folders in the archive are ignored: some browsers unpack a download, and its owner then packs the folder again.
    private static bool TryUnpack(byte[] zip, string folder)
    {
        try
        {
            using ZipArchive archive = new(new MemoryStream(zip));
            ZipArchiveEntry[] entries = [.. archive.Entries.Where(entry => Files.Contains(entry.Name))];
            if (entries.DistinctBy(entry => entry.Name).Count() < entries.Length
                || Array.Exists(entries, entry => entry.Length is < 0 or > MaxBytes))
            {
                return false;
            }

            foreach (ZipArchiveEntry entry in entries)
            {
                using Stream packed = entry.Open();
                byte[] content = new byte[entry.Length];
                packed.ReadExactly(content);
                DurableFile.Replace(Path.Combine(folder, entry.Name), content, isPrivate: true);
            }

            return File.Exists(Path.Combine(folder, BackupManifest.FileName));
        }
        catch (Exception fault) when (fault is InvalidDataException or EndOfStreamException)
        {
            return false;
        }
    }

    // In the data folder, so that a crash leaves no key anywhere else.
    private static async Task<T> InScratchAsync<T>(string dataDirectory, Func<string, Task<T>> work)
    {
        string scratch = FolderOwner.CreateFolder(Path.Combine(dataDirectory, $"backup-{Guid.NewGuid():N}")).FullName;
        try
        {
            return await work(scratch);
        }
        finally
        {
            FolderOwner.DeleteFolder(scratch, recursive: true);
        }
    }
}
