using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Host.Files;
using Blockchain.Host.Http;
using Blockchain.Host.Keys;

namespace Blockchain.Client;

/// <summary>The pages that a claim has verified, kept until its account has a folder, so that an interrupted claim
/// resumes. They need no checksum, because the bank must sign the hash that they lead to.</summary>
internal sealed class ClaimPages(string folder)
{
    private const string Root = "downloads";

    public bool Exist => Directory.Exists(folder);

    public static ClaimPages Of(string data, PersonalInvitation invitation) =>
        new(Path.Combine(data, Root, NameOf(invitation)));

    /// <summary>Deletes the pages of abandoned claims.</summary>
    /// <param name="current">The invitation whose pages stay; null for none.</param>
    public static void DeleteOthers(string data, PersonalInvitation? current)
    {
        DirectoryInfo root = new(Path.Combine(data, Root));
        try
        {
            foreach (DirectoryInfo claim in root.Exists ? root.GetDirectories() : [])
            {
                // The data folder may be one in which the user has other downloads.
                if ((current is null || claim.Name != NameOf(current)) && claim.GetFiles("0.page").Length > 0)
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

    /// <exception cref="StoreFaultException">It cannot be written.</exception>
    public void Keep(long from, IReadOnlyList<Block> page)
    {
        FolderOwner.CreateFolder(folder);
        DurableFile.Replace(PathOf(from), BlockStream.Write(page));
    }

    /// <summary>Reads up to the first page that is missing or unreadable.</summary>
    public IEnumerable<IReadOnlyList<Block>> Read()
    {
        for (long from = 0; Find(from) is { Count: > 0 } page; from += page.Count)
        {
            yield return page;
        }
    }

    public void Delete()
    {
        if (Exist)
        {
            FolderOwner.DeleteFolder(folder, recursive: true);
        }
    }

    private static string NameOf(PersonalInvitation invitation) => $"{invitation.Name}-{invitation.BankPin.Short}";

    private IReadOnlyList<Block>? Find(long from)
    {
        try
        {
            return File.Exists(PathOf(from)) ? BlockStream.Read(File.ReadAllBytes(PathOf(from))) : null;
        }
        catch (Exception fault) when (fault is FormatFaultException or InvariantException or IOException)
        {
            return null;
        }
    }

    private string PathOf(long from) => Path.Combine(folder, FormattableString.Invariant($"{from}.page"));
}
