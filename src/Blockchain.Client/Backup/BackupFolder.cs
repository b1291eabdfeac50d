using System.Text.Json.Serialization;
using Blockchain.Client.Receipts;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Client.Backup;

/// <summary>The result of <c>backup</c> or <c>restore</c>.</summary>
/// <param name="Path">What was written.</param>
/// <param name="Client">The name of the client; null for a bank.</param>
/// <param name="Head">The hash of the last block; null for a client.</param>
public sealed record BackupResult(string Path, string? Client, long? Blocks = null, string? Head = null)
{
    /// <summary>After a bank's restore, the imported accounts that are unclaimed in the backup; omitted for none.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string[]? Unclaimed { get; init; }

    /// <summary>After a bank's restore, the suspended names that no account in the backup has; omitted for none.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string[]? SuspendedUnknown { get; init; }
}

/// <summary>An owner-only folder with the files of a backup and their manifest.</summary>
public static class BackupFolder
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>Creates a backup. If that fails, no files are left behind.</summary>
    /// <param name="fill">Writes and verifies the files.</param>
    public static async Task<BackupResult> CreateAsync(string path, Func<Task<BackupResult>> fill)
    {
        bool existed = Path.Exists(path);
        if (existed && (File.Exists(path) || Directory.EnumerateFileSystemEntries(path).Any()))
        {
            throw new CliException(ExitCode.Failed, $"{path} already exists. Name a new or empty folder.");
        }

        FolderOwner.CreateFolder(path);
        try
        {
            Restrict(path, OwnerOnly | UnixFileMode.UserExecute);
        }
        catch (CliException) when (!existed)
        {
            FolderOwner.DeleteFolder(path, recursive: false);
            throw;
        }

        // Only one of two concurrent backups can create this, so neither cleans up the other's files.
        string claim = Path.Combine(path, BackupManifest.ClaimName);
        FolderOwner.Open(claim, FileMode.CreateNew, FileAccess.Write, FileShare.None).Dispose();
        try
        {
            BackupResult result = await fill();
            string[] files = [.. Directory.GetFiles(path).Where(file => file != claim).Order(StringComparer.Ordinal)];
            Array.ForEach(files, file => Restrict(file, OwnerOnly));
            BackupManifest.Write(path, result.Client, files);
            FolderOwner.Delete(claim);
            return result;
        }
        catch
        {
            Array.ForEach(Directory.GetFiles(path), FolderOwner.Delete);
            if (!existed)
            {
                FolderOwner.DeleteFolder(path, recursive: false);
            }

            throw;
        }
    }

    /// <summary>Durably copies a small file as owner-only, if the source exists and the target does not.</summary>
    public static void CopySecret(string source, string target)
    {
        if (File.Exists(source) && !File.Exists(target))
        {
            DurableFile.Replace(target, ReadSecret(source, target), isPrivate: true);
        }
    }

    /// <summary>Refuses a target that exists with other contents than the source.</summary>
    public static void EnsureSameOrAbsent(string source, string target, string advice)
    {
        if (File.Exists(target) && BackupManifest.Digest(source) != BackupManifest.Digest(target))
        {
            throw WouldOverwrite(target, advice);
        }

        if (File.Exists(source) && !File.Exists(target))
        {
            // A link that root refuses must stop a restore before it has written anything.
            ReadSecret(source, target);
        }
    }

    /// <summary>The error for a restore that finds a file in its way.</summary>
    public static CliException WouldOverwrite(string file, string advice) => new(
        ExitCode.Failed,
        $"{file} exists, and restore never overwrites data. Choose another folder with --data, or make room. {advice}");

    private static byte[] ReadSecret(string source, string target) =>
        FolderOwner.Guards(target) ? FolderOwner.ReadToCopy(source, target) : File.ReadAllBytes(source);

    private static void Restrict(string path, UnixFileMode mode)
    {
        try
        {
            FolderOwner.Restrict(path, mode);
        }
        catch (Exception fault) when (fault is UnauthorizedAccessException or IOException)
        {
            throw new CliException(
                ExitCode.Failed,
                $"{path} cannot be made private, and a backup holds keys. Name a new folder, or one that you own, on a "
                    + "file system with Unix permissions.",
                fault);
        }
    }
}
