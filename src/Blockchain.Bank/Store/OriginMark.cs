using System.Text;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Bank.Store;

/// <summary>Tells a bank's folder from a copy of it, by a file that contains its own identity. The bank creates the
/// file anew at each start and stop, and once a minute while it writes, so that an older copy is noticed even if it
/// overwrites the folder in place.</summary>
public static class OriginMark
{
    /// <summary>Whether a folder is a copy, of a bank's or of a backup. One of an older release has no mark.</summary>
    public static bool IsCopy(LedgerFolder folder) => LedgerFolder.IsWritten(folder.Origin)
        ? File.ReadAllText(folder.Origin) != Describe(folder)
        : File.Exists(folder.BackupManifest) && !File.Exists(AdminCredential.PathIn(folder));

    /// <summary>Declares the folder the original.</summary>
    /// <exception cref="StoreFaultException">The mark cannot be written.</exception>
    public static void Renew(LedgerFolder folder)
    {
        // The identity is final only once the file has its name. An empty file counts as no mark.
        DurableFile.Replace(folder.Origin, []);
        using DurableFile mark = DurableFile.Open(folder.Origin);
        mark.Append(Encoding.ASCII.GetBytes(Describe(folder)));
        mark.Flush();
    }

    private static string Describe(LedgerFolder folder) => $"{FileIdentity.Lasting(folder.Origin) ?? "unknown"}\n";
}
