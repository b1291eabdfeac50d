using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using Blockchain.Host;
using Blockchain.Host.Files;

namespace Blockchain.Cli.Operations;

/// <summary>What a backup holds. It is written last, so a folder without it is an unfinished backup.</summary>
/// <param name="Client">The name of the client; null for a bank.</param>
/// <param name="Files">The SHA-256 of each file.</param>
internal sealed record BackupManifest(
    int Version, DateTimeOffset Created, string? Client, Dictionary<string, string> Files);

/// <summary>The result of <c>backup</c> or <c>restore</c>.</summary>
/// <param name="Path">What was written.</param>
/// <param name="Client">The name of the client; null for a bank.</param>
/// <param name="Head">The hash of the last block; null for a client.</param>
internal sealed record BackupResult(string Path, string? Client, long? Blocks = null, string? Head = null);

/// <summary>An owner-only folder with the files of a backup and their manifest.</summary>
internal static class BackupFolder
{
    private const int Format = 1;
    private const string ManifestName = "backup.json";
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

        Directory.CreateDirectory(path);
        Restrict(path, OwnerOnly | UnixFileMode.UserExecute);

        // Only one of two concurrent backups can create this, so neither cleans up the other's files.
        string claim = Path.Combine(path, "backup.incomplete");
        File.Open(claim, FileMode.CreateNew).Dispose();
        try
        {
            BackupResult result = await fill();
            string[] files = [.. Directory.GetFiles(path).Where(file => file != claim).Order(StringComparer.Ordinal)];
            Array.ForEach(files, file => Restrict(file, OwnerOnly));
            BackupManifest manifest = new(
                Format, TimeProvider.System.GetUtcNow(), result.Client,
                files.ToDictionary(file => Path.GetFileName(file), Digest));
            DurableFile.Replace(
                Path.Combine(path, ManifestName),
                JsonSerializer.SerializeToUtf8Bytes(manifest, OperationsJson.Default.BackupManifest), isPrivate: true);
            File.Delete(claim);
            return result;
        }
        catch
        {
            Array.ForEach(Directory.GetFiles(path), File.Delete);
            if (!existed)
            {
                Directory.Delete(path);
            }

            throw;
        }
    }

    /// <summary>Checks that a backup is complete, unchanged, and of the expected owner.</summary>
    /// <param name="client">The expected client; null for a bank.</param>
    public static void Check(string path, string? client)
    {
        string file = Path.Combine(path, ManifestName);
        BackupManifest manifest = File.Exists(file)
            ? VersionedJson.Parse(File.ReadAllText(file), OperationsJson.Default.BackupManifest, Format, file)
            : throw new CliException(
                ExitCode.Failed, $"{path} has no {ManifestName}. Name a folder that 'blockchain backup' completed.");
        if (manifest.Client != client)
        {
            throw new CliException(ExitCode.Usage, manifest.Client is { } name
                ? $"{path} is a backup of a client. Restore it with --name {name}."
                : $"{path} is a backup of a bank. Restore it without --name.");
        }

        foreach ((string name, string digest) in manifest.Files)
        {
            string member = Path.Combine(path, Path.GetFileName(name));
            if (!File.Exists(member) || Digest(member) != digest)
            {
                throw new IntegrityException(-1, $"{member} is missing or has changed. Use another backup.");
            }
        }
    }

    /// <summary>Durably copies a small file as owner-only, if the source exists and the target does not.</summary>
    public static void CopySecret(string source, string target)
    {
        if (File.Exists(source) && !File.Exists(target))
        {
            DurableFile.Replace(target, File.ReadAllBytes(source), isPrivate: true);
        }
    }

    /// <summary>Refuses a target that exists with other contents than the source.</summary>
    public static void EnsureSameOrAbsent(string source, string target)
    {
        if (File.Exists(target) && Digest(source) != Digest(target))
        {
            throw WouldOverwrite(target);
        }
    }

    /// <summary>The error for a restore that finds a file in its way.</summary>
    public static CliException WouldOverwrite(string file) => new(
        ExitCode.Failed,
        $"{file} exists, and restore never overwrites data. Move {Path.GetDirectoryName(file)} aside, or choose "
            + "another folder with --data.");

    private static void Restrict(string path, UnixFileMode mode)
    {
        // On Windows, each secret gets its own access list when it is written.
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(path, mode);
        }
    }

    private static string Digest(string file)
    {
        using FileStream stream = File.OpenRead(file);
        return Convert.ToHexStringLower(SHA256.HashData(stream));
    }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(BackupManifest))]
[JsonSerializable(typeof(BackupResult))]
[JsonSerializable(typeof(LedgerDifference))]
internal sealed partial class OperationsJson : JsonSerializerContext;
