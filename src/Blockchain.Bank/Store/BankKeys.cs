using System.Text;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Bank.Store;

/// <summary>The bank's key pair on disk: what proves that it is the same bank as before.</summary>
public static class BankKeys
{
    /// <summary>Loads the key of a folder, or makes one for a bank that has none yet; <see cref="Keep"/> writes it.
    /// </summary>
    /// <param name="isNew">Whether the ledger is empty.</param>
    /// <exception cref="StoreFaultException">The key is gone or unreadable.</exception>
    public static KeyPair LoadOrCreate(LedgerFolder folder, bool isNew)
    {
        if (Array.Find([folder.Key, folder.FirstKey], File.Exists) is { } known)
        {
            return Load(known, isCopied: known == folder.FirstKey);
        }

        return isNew ? KeyPair.Create() : throw Missing(folder);
    }

    /// <summary>Writes a new key, before the first block is signed with it.</summary>
    /// <exception cref="StoreFaultException">It cannot be written.</exception>
    public static void Keep(LedgerFolder folder, KeyPair keys)
    {
        if (!File.Exists(folder.Key))
        {
            DurableFile.Replace(folder.FirstKey, Encoding.ASCII.GetBytes(keys.ExportPem()), isPrivate: true);
        }
    }

    /// <summary>The first block is on disk: from here on a key without a block says that a ledger was lost.</summary>
    /// <exception cref="StoreFaultException">The key cannot be written.</exception>
    public static void Confirm(LedgerFolder folder)
    {
        if (!File.Exists(folder.FirstKey))
        {
            return;
        }

        // A key that is there belongs to the ledger: it was checked, and may have come from a backup.
        if (!File.Exists(folder.Key))
        {
            DurableFile.Replace(folder.Key, FolderOwner.ReadToCopy(folder.FirstKey), isPrivate: true);
        }

        FolderOwner.Delete(folder.FirstKey);
    }

    /// <summary>Makes sure that the ledger is this key's.</summary>
    /// <exception cref="StoreFaultException">It is another's.</exception>
    public static void EnsureFits(LedgerFolder folder, KeyPair keys, LedgerState ledger)
    {
        if (ledger.Count > 0 && ledger.BankKey != keys.PublicKey)
        {
            throw !File.Exists(folder.Key) ? Missing(folder) : Unusable(folder.Key, "is not the key of the ledger");
        }
    }

    private static StoreFaultException Missing(LedgerFolder folder) =>
        Unusable(folder.Key, "is missing, and the ledger is bound to it");

    private static StoreFaultException Unusable(string path, string problem, Exception? cause = null) => new(
        $"{path} {problem}. {StorageAdvice.CopyFromBackup(path)} Any other bank of this ledger has the same key.",
        cause);

    private static KeyPair Load(string path, bool isCopied)
    {
        try
        {
            return KeyPair.Load(
                isCopied ? Encoding.ASCII.GetString(FolderOwner.ReadToCopy(path)) : File.ReadAllText(path));
        }
        catch (FormatFaultException fault)
        {
            throw Unusable(path, "holds no P-256 key", fault);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw StoreFaults.From(fault, path);
        }
    }
}
