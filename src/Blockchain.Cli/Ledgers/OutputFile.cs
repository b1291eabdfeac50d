using System.Runtime.Versioning;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Cli.Ledgers;

/// <summary>The <c>--output</c> option. Unlike a shell redirection, it keeps an earlier file when the subcommand fails
/// and never changes the encoding.</summary>
internal static class OutputFile
{
    private static readonly string[] DataFiles = ["bank.key", "ledger.db", "chain.log", "node.db"];

    /// <summary>Creates the option. Its value is null for standard output.</summary>
    public static Setting<string?> Setting() => new(
        "--output", "Write to this file instead of standard output. It is replaced only on success.", "FILE", null,
        text => text == "-" ? null : Texts.Path(text));

    /// <summary>Writes to a temporary file, then puts the complete result at <paramref name="path"/>.</summary>
    /// <param name="source">What is being read, which must not be replaced.</param>
    public static async Task WriteAsync(string path, string source, Func<Stream, Task> write)
    {
        FileInfo target = new(path);
        if (Directory.Exists(path) || target.Directory is not { Exists: true })
        {
            throw new CliException(ExitCode.Usage, $"--output '{path}': name a file in an existing directory.");
        }

        string real = RealPath(path);
        if (File.Exists(real) && (real == RealPath(source) || IsDataFolder(Path.GetDirectoryName(real)!)))
        {
            throw new CliException(
                ExitCode.Usage, $"--output '{path}' would replace the source or a file in a data folder.");
        }

        // Renaming over a link, a device or a pipe would replace it. The last two look like empty files.
        bool inPlace = target.LinkTarget is not null || target is { Exists: true, Length: 0 };
        string temporary = Path.Combine(
            inPlace ? Path.GetTempPath() : target.Directory.FullName, $"{target.Name}.{Path.GetRandomFileName()}");
        try
        {
            await using (FileStream file =
                target.Exists ? PrivateFile.Create(temporary) : FolderOwner.Create(temporary))
            {
                await write(file);
                file.Flush(flushToDisk: true);
                if (target.Exists && !inPlace && !OperatingSystem.IsWindows())
                {
                    CopyPermissions(target, file);
                }
            }

            if (inPlace)
            {
                await using FileStream from = File.OpenRead(temporary);
                await using FileStream to =
                    FolderOwner.Open(path, FileMode.Create, FileAccess.Write, FileShare.ReadWrite);
                await from.CopyToAsync(to);
                return;
            }

            SharingRetry.Default.Run(() => FolderOwner.Move(temporary, path, overwrite: true));
        }
        finally
        {
            FolderOwner.Delete(temporary);
        }
    }

    [UnsupportedOSPlatform("windows")]
    private static void CopyPermissions(FileInfo target, FileStream replacement)
    {
        try
        {
            File.SetUnixFileMode(replacement.SafeFileHandle, target.UnixFileMode);
        }
        catch (Exception fault) when (fault is UnauthorizedAccessException or IOException)
        {
            // Some network shares refuse chmod.
            if (!target.UnixFileMode.HasFlag(File.GetUnixFileMode(replacement.SafeFileHandle)))
            {
                throw new CliException(
                    ExitCode.Failed,
                    $"--output '{target}' was not replaced: the file system refuses chmod, and the new file would "
                        + "have wider permissions. Delete the file first, or name another.",
                    fault);
            }
        }
    }

    private static string RealPath(string path) =>
        (File.Exists(path) ? File.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName : null)
            ?? Path.GetFullPath(path);

    private static bool IsDataFolder(string folder) => DataFiles.Any(name => File.Exists(Path.Combine(folder, name)));
}
