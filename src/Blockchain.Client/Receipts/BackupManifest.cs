using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Client.Receipts;

/// <summary>What a backup holds. It is written last, so a folder without it is an incomplete backup.</summary>
/// <param name="Client">The name of the client; null for a bank.</param>
/// <param name="Files">The SHA-256 of each file.</param>
public sealed record BackupManifest(
    int Version, DateTimeOffset Created, string? Client, Dictionary<string, string> Files)
{
    public const string FileName = "backup.json";

    /// <summary>The file that exists while a backup is being written.</summary>
    public const string ClaimName = "backup.incomplete";

    private const int Format = 1;

    /// <summary>Reads the manifest of a backup folder.</summary>
    /// <exception cref="CliException">It has none.</exception>
    public static BackupManifest Read(string folder)
    {
        string file = Path.Combine(folder, FileName);
        return File.Exists(file)
            ? VersionedJson.Parse(File.ReadAllText(file), ManifestJson.Default.BackupManifest, Format, file)
            : throw new CliException(ExitCode.Failed, File.Exists(Path.Combine(folder, ClaimName))
                ? $"{folder} is an incomplete backup: it was interrupted, or is still being written. Use another one."
                : $"{folder} has no {FileName}. Name a folder that 'blockchain backup' completed, or latest in the "
                    + "folder of 'bank --backup'.");
    }

    /// <summary>Durably writes the manifest for these files.</summary>
    public static void Write(string folder, string? client, IEnumerable<string> files)
    {
        BackupManifest manifest = new(
            Format, TimeProvider.System.GetUtcNow(), client,
            files.ToDictionary(file => Path.GetFileName(file), Digest));
        DurableFile.Replace(
            Path.Combine(folder, FileName),
            JsonSerializer.SerializeToUtf8Bytes(manifest, ManifestJson.Default.BackupManifest), isPrivate: true);
    }

    /// <summary>The SHA-256 of a file, as the manifest lists it.</summary>
    public static string Digest(string file)
    {
        using FileStream stream = File.OpenRead(file);
        return Convert.ToHexStringLower(SHA256.HashData(stream));
    }

    /// <param name="client">The expected client; null for a bank.</param>
    public void EnsureOwner(string? client, string folder)
    {
        if (Client != client)
        {
            throw new CliException(ExitCode.Usage, Client is { } name
                ? $"{folder} is a backup of a client. Restore it with --name {name}."
                : $"{folder} is a backup of a bank. Restore it without --name.");
        }
    }

    /// <summary>Describes the first listed file that is missing or has changed; null if there is none.</summary>
    public string? FindChange(string folder) => Files
        .Select(entry => (Path: Path.Combine(folder, Path.GetFileName(entry.Key)), Digest: entry.Value))
        .Where(file => !File.Exists(file.Path) || Digest(file.Path) != file.Digest)
        .Select(file => $"{file.Path} is missing or has changed. Use another backup.")
        .FirstOrDefault();
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(BackupManifest))]
internal sealed partial class ManifestJson : JsonSerializerContext;
