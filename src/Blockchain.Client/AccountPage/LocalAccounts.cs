using Blockchain.Client.Files;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Client.AccountPage;

/// <summary>The client folders in a data folder.</summary>
public static class LocalAccounts
{
    public static string[] In(string data)
    {
        string clients = ClientFolder.PathOf(data, string.Empty);
        return Directory.Exists(clients)
            ? [.. Directory.GetDirectories(clients).Where(HasClient).Select(path => Path.GetFileName(path)).Order()]
            : [];
    }

    /// <summary>The accounts at one bank. A damaged folder is left out.</summary>
    public static string[] At(string data, Uri bank) =>
        Array.FindAll(In(data), name => Read(ClientFolder.PathOf(data, name)) is { Id: > 0 } own && IsAt(own, bank));

    /// <returns>Null if the folder has no identity, or a damaged one.</returns>
    public static ClientIdentity? Read(string folder)
    {
        try
        {
            return ClientFolder.FindIdentity(folder);
        }
        catch (StoreFaultException)
        {
            return null;
        }
    }

    /// <returns>Null if the folder has no key, or a damaged one.</returns>
    public static string? PublicKeyIn(string folder)
    {
        try
        {
            using KeyPair? keys = ClientFolder.FindKeysOf(folder);
            return keys?.PublicKey.ToString();
        }
        catch (StoreFaultException)
        {
            return null;
        }
    }

    /// <summary>The folder name for a name that a member has typed: that of an existing folder in any case.</summary>
    /// <exception cref="FormatException">It is not a valid name.</exception>
    public static string Resolve(string data, string? typed)
    {
        string name = typed?.Trim() ?? string.Empty;
        string[] known = In(data);
        return known.Contains(name) ? name
            : Array.Find(known, each => each.Equals(name, StringComparison.OrdinalIgnoreCase))
                ?? (ClientName.IsValid(name) ? name : throw new FormatException(
                    "an account name has up to 32 letters without accents, digits, and the signs - _ and . inside."));
    }

    /// <summary>Whether a folder has an account at this bank.</summary>
    /// <exception cref="CliException">It has one at another bank.</exception>
    public static bool HasAccountAt(string folder, Uri bank) => ClientFolder.FindIdentity(folder) is { Id: > 0 } known
        && (IsAt(known, bank) ? true : throw new CliException(
            ExitCode.Failed,
            $"this device already has an account named {known.Name}, at another bank. If your group has moved to a "
                + "new ledger, use your personal invitation."));

    /// <summary>Moves a client's folder to DATA/replaced. Only its snapshot, a cache, is deleted. Its pending transfers
    /// are also left for the folder that takes its place, where they are held for review.</summary>
    public static void SetAside(string data, string name)
    {
        string folder = ClientFolder.PathOf(data, name);
        FolderLock.Take(folder).Dispose();
        FolderOwner.Delete(SnapshotFile.PathIn(folder));
        string replaced = FolderOwner.CreateFolder(Path.Combine(data, "replaced")).FullName;
        string target = Path.Combine(replaced, $"{name}-{TimeProvider.System.GetUtcNow():yyyyMMdd-HHmmss}");
        target = Enumerable.InfiniteSequence(2, 1).Select(number => $"{target}-{number}").Prepend(target)
            .First(path => !Path.Exists(path));
        SharingRetry.Default.Run(() => FolderOwner.MoveFolder(folder, target));
        if (StoredPayments.Read(target) is [_, ..] pending)
        {
            FolderOwner.CreateFolder(folder);
            HoldFile.Write(folder, pending.Select(each => each.Transfer.Id));
            byte[] log = FolderOwner.ReadToCopy(ClientFolder.IntentsPath(target));
            DurableFile.Replace(ClientFolder.IntentsPath(folder), log);
        }
    }

    // With TLS, the key identifies the bank even after its address has changed.
    private static bool IsAt(ClientIdentity client, Uri bank) => (Pin.Of(bank), client.BankKey) is ({ } pin, { } key)
        ? pin == Pin.Of(key)
        : bank.Authority == new Uri(client.Bank).Authority;

    private static bool HasClient(string folder) => File.Exists(Path.Combine(folder, ClientFolder.IdentityName));
}
