using System.Security.Cryptography;
using Blockchain.Client.Files;
using Blockchain.Core.Bytes;
using Blockchain.Host;
using Blockchain.Host.Files;
using Blockchain.Host.Keys;

namespace Blockchain.Cli.Operations;

/// <summary>Backs up and restores what a client cannot fetch from its bank: its key and identity.</summary>
internal static class ClientBackup
{
    private const string Key = "key.pem";
    private const string Identity = "identity.json";

    // Key rotation moves the next key over the current one, so this order cannot miss it.
    private static readonly string[] Files = ["key.next.pem", Key, Identity, "token"];

    /// <summary>Backs up a running or stopped client.</summary>
    public static Task<BackupResult> CreateAsync(string dataDirectory, string name, string path)
    {
        string folder = ClientFolder.PathOf(dataDirectory, name);
        Verify(folder);
        return BackupFolder.CreateAsync(path, () =>
        {
            Copy(folder, path);
            Verify(path);
            return Task.FromResult(new BackupResult(path, name));
        });
    }

    /// <summary>Puts back the files that a client's folder lacks.</summary>
    public static BackupResult Restore(string path, string dataDirectory, string name)
    {
        BackupFolder.Check(path, name);
        Verify(path);
        string folder = ClientFolder.PathOf(dataDirectory, name);
        using FolderLock held = FolderLock.Take(folder);
        BackupFolder.EnsureSameOrAbsent(Path.Combine(path, Key), Path.Combine(folder, Key));
        BackupFolder.EnsureSameOrAbsent(Path.Combine(path, Identity), Path.Combine(folder, Identity));
        Copy(path, folder);
        return new BackupResult(folder, name);
    }

    private static void Copy(string from, string to) =>
        Array.ForEach(Files, file => BackupFolder.CopySecret(Path.Combine(from, file), Path.Combine(to, file)));

    private static void Verify(string folder)
    {
        string key = Path.Combine(folder, Key);
        if (ClientIdentity.Read(Path.Combine(folder, Identity)) is null || !File.Exists(key))
        {
            throw new CliException(ExitCode.Failed, $"{folder} lacks {Key} or {Identity}. Check --name and --data.");
        }

        try
        {
            KeyPair.Load(File.ReadAllText(key)).Dispose();
        }
        catch (Exception fault) when (fault is FormatFaultException or CryptographicException)
        {
            throw new IntegrityException(-1, $"{key} is not a valid key.");
        }
    }
}
