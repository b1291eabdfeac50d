using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Client.Files;

/// <summary>A file in a client's folder with the public key that was last backed up. It only silences a reminder.
/// </summary>
internal static class BackupMark
{
    private const string FileName = "backed-up";

    public static void Write(string folder)
    {
        try
        {
            FolderOwner.WriteText(Path.Combine(folder, FileName), KeyOf(folder));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // A backup of a read-only folder is still a backup.
        }
    }

    public static bool IsCurrent(string folder) =>
        Path.Combine(folder, FileName) is var path && File.Exists(path) && File.ReadAllText(path) == KeyOf(folder);

    private static string KeyOf(string folder)
    {
        using KeyPair keys = ClientFolder.ReadKeysOf(folder);
        return keys.PublicKey.ToString();
    }
}
