using System.CommandLine;
using System.Globalization;
using Blockchain.Cli.Demo;
using Blockchain.Hosting.Commands;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Cli.Verbs;

/// <summary><c>blockchain fresh</c>: puts the ledger and the clients of this machine aside.</summary>
public static class FreshVerb
{
    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        Setting<string> data = CommonSettings.Data();
        return Verb.Create(
            "fresh",
            "Moves the local bank and clients aside so that you can start over. Nothing is deleted.",
            "blockchain fresh",
            [data.Option],
            context =>
            {
                DataFolders folders = DataFolders.Find(context.Settings.Read(data));
                context.Settings.ThrowIfFaulty();
                Console.Out.WriteParagraph(PutAside(folders, TimeProvider.System) is { } place
                    ? $"Moved the old data to {place}. The next start creates a new ledger."
                    : $"There is no bank or client in {folders.Root}, so nothing was moved.");
                return Task.FromResult(ExitCode.Done);
            });
    }

    /// <summary>Moves the folders of bank and clients.</summary>
    /// <returns>Where they are; null when there are none.</returns>
    /// <exception cref="StoreFaultException">One of them is open.</exception>
    internal static string? PutAside(DataFolders folders, TimeProvider time) =>
        PutAside(folders, [folders.Bank, folders.Clients, folders.Treasurer, folders.Picture], time);

    /// <summary>The same for only the ledger that <c>ui</c> keeps, which must exist.</summary>
    internal static string PutPictureAside(DataFolders folders) =>
        Path.Combine(PutAside(folders, [folders.Picture], TimeProvider.System)!, Path.GetFileName(folders.Picture));

    private static string? PutAside(DataFolders folders, string[] chosen, TimeProvider time)
    {
        string[] found = [.. chosen.Where(Directory.Exists)];
        if (found.Length == 0)
        {
            return null;
        }

        foreach (string folder in (found.Any(each => each != folders.Picture) ? Opened(folders) : [])
            .Concat(Opened(new DataFolders(folders.Picture))))
        {
            // Taken and let go: whoever has it open is named.
            FolderLock.Take(folder).Dispose();
        }

        string stamp = time.GetLocalNow().ToString("yyyy-MM-dd-HHmmss", CultureInfo.InvariantCulture);
        string aside = Path.Combine(folders.Root, "before", stamp);
        FolderOwner.CreateFolder(aside);
        foreach (string folder in found)
        {
            string target = Path.Combine(aside, Path.GetFileName(folder));
            SharingRetry.Default.Run(() => FolderOwner.MoveFolder(folder, target));
        }

        return aside;
    }

    /// <summary>The folders that a bank or a client may have open.</summary>
    private static IEnumerable<string> Opened(DataFolders folders) =>
        (Directory.Exists(folders.Clients) ? Directory.GetDirectories(folders.Clients) : [])
        .Concat(new[] { folders.Bank, folders.Treasurer }.Where(Directory.Exists));
}
