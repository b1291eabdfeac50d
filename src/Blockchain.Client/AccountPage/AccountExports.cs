using System.IO.Compression;
using Blockchain.Client.Backup;
using Blockchain.Client.Files;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.AccountPage;

/// <summary>What a member can take from an account's folder, whether or not its client runs.</summary>
internal static class AccountExports
{
    /// <param name="name">That of the folder.</param>
    public static async Task<ApiResponse> ReadAsync(string data, string name, string kind)
    {
        if (!LocalAccounts.In(data).Contains(name))
        {
            throw new CliException(ExitCode.Failed, $"this device has no key for {name}.");
        }

        string folder = ClientFolder.PathOf(data, name);
        return kind switch
        {
            "backup" => ApiResponse.Ok(await ClientBackupZip.CreateAsync(data, name), "application/zip"),
            "text" => ApiResponse.Ok(string.Join('\n', ClientBackupText.Create(folder)), "text/plain"),
            "evidence" => ApiResponse.Ok(PackEvidence(folder), "application/zip"),
            _ => ApiResponse.NotFound($"there is no export '{kind}'."),
        };
    }

    /// <summary>The chain and its checkpoint, and the earlier ones that were kept. It has no secrets.</summary>
    private static byte[] PackEvidence(string folder)
    {
        using MemoryStream zip = new();
        using (ZipArchive archive = new(zip, ZipArchiveMode.Create))
        {
            foreach (string path in Directory.GetDirectories(folder, "*", SearchOption.AllDirectories).Prepend(folder)
                .SelectMany(each => (string[])
                    [DownloadMark.PathIn(each), ClientFolder.MarkPath(each), ClientFolder.ChainPath(each)])
                .Where(File.Exists))
            {
                using FileStream file =
                    new(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
                using Stream entry = archive.CreateEntry(Path.GetRelativePath(folder, path).Replace('\\', '/')).Open();
                file.CopyTo(entry);
            }
        }

        return zip.ToArray();
    }
}
