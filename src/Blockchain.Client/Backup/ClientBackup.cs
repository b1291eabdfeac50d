using Blockchain.Client.Files;
using Blockchain.Client.Receipts;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Client.Backup;

/// <summary>Backs up and restores what a client cannot fetch from its bank: its key and identity.</summary>
public static class ClientBackup
{
    private const string Key = BackupContents.ClientKey;
    private const string Identity = BackupContents.ClientIdentityFile;

    /// <summary>Backs up a running or stopped client.</summary>
    public static async Task<BackupResult> CreateAsync(string dataDirectory, string name, string path)
    {
        BackupResult result = await WriteAsync(dataDirectory, name, path);
        BackupMark.Write(ClientFolder.PathOf(dataDirectory, name));
        return result;
    }

    /// <summary>The same, but the client keeps reminding its owner, because the backup is not in its place yet.
    /// </summary>
    public static Task<BackupResult> WriteAsync(string dataDirectory, string name, string path)
    {
        string folder = ClientFolder.PathOf(dataDirectory, name);
        BackupContents.CheckClient(folder);
        return BackupFolder.CreateAsync(path, () =>
        {
            Copy(folder, path);
            BackupContents.CheckClient(path);
            return Task.FromResult(new BackupResult(path, name));
        });
    }

    /// <summary>Puts back the files that a client's folder lacks.</summary>
    public static BackupResult Restore(string path, string dataDirectory, string name)
    {
        BackupManifest manifest = BackupManifest.Read(path);
        manifest.EnsureOwner(name, path);
        if (manifest.FindChange(path) is { } change)
        {
            throw new IntegrityException(-1, change);
        }

        BackupContents.CheckClient(path);
        string folder = ClientFolder.PathOf(dataDirectory, name);
        using FolderLock held = FolderLock.Take(folder);
        string advice = StorageAdvice.MoveClient(folder);
        BackupFolder.EnsureSameOrAbsent(Path.Combine(path, Key), Path.Combine(folder, Key), advice);
        BackupFolder.EnsureSameOrAbsent(Path.Combine(path, Identity), Path.Combine(folder, Identity), advice);
        Copy(path, folder);
        BackupMark.Write(folder);
        return new BackupResult(folder, name);
    }

    private static void Copy(string from, string to) => Array.ForEach(
        BackupContents.ClientFiles, file => BackupFolder.CopySecret(Path.Combine(from, file), Path.Combine(to, file)));
}
