using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Cli.Ledgers;

/// <summary>A new folder of files that appears complete or not at all.</summary>
internal static class OutputFolder
{
    /// <exception cref="CliException">Something exists at the path.</exception>
    public static void ThrowIfTaken(string path)
    {
        if (Path.Exists(Path.TrimEndingDirectorySeparator(path)))
        {
            throw new CliException(ExitCode.Failed, $"{path} already exists. Name a new folder.");
        }
    }

    /// <summary>Fills a temporary folder beside the path, then renames it.</summary>
    public static async Task WriteAsync(
        string path, IEnumerable<(string Name, byte[] Content)> files, CancellationToken cancellation)
    {
        string target = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
        DirectoryInfo temporary =
            FolderOwner.CreateFolder($"{target}.incomplete-{Path.GetRandomFileName()}", isOutput: true);
        try
        {
            foreach ((string name, byte[] content) in files)
            {
                await using FileStream file = FolderOwner.Create(Path.Combine(temporary.FullName, name));
                await file.WriteAsync(content, cancellation);
            }

            ThrowIfTaken(path);
            SharingRetry.Default.Run(() => FolderOwner.MoveFolder(temporary.FullName, target));
        }
        catch
        {
            FolderOwner.DeleteFolder(temporary.FullName, recursive: true);
            throw;
        }
    }
}
