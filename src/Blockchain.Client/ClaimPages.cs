using Blockchain.Infrastructure.Files;

namespace Blockchain.Client;

/// <summary>A data folder may have blocks in <c>downloads</c> that an unfinished claim stored there. The bank serves
/// them again, so they are deleted.</summary>
internal static class ClaimPages
{
    public static void Delete(string data)
    {
        DirectoryInfo root = new(Path.Combine(data, "downloads"));
        try
        {
            // The data folder may be one in which the user has other downloads.
            foreach (DirectoryInfo claim in root.Exists ? root.GetDirectories() : [])
            {
                if (File.Exists(Path.Combine(claim.FullName, "0.page")))
                {
                    FolderOwner.DeleteFolder(claim.FullName, recursive: true);
                }
            }
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            // Leftover pages must not keep an account from opening.
        }
    }
}
