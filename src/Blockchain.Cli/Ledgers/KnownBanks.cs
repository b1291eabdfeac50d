using Blockchain.Bank.Store;
using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Client.Receipts;
using Blockchain.Core.Bytes;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Cli.Ledgers;

/// <summary>The banks that this data folder knows: its own, and those of its clients.</summary>
public static class KnownBanks
{
    /// <summary>Completes an https address that does not say whose it is with what is known here.</summary>
    public static Uri Complete(Uri address, DataFolders folders) =>
        address is { Scheme: "https", Fragment: "" }
            ? In(folders).Select(known => known.Bank)
                .FirstOrDefault(known => known.Authority == address.Authority && known.Fragment.Length > 0) ?? address
            : address;

    /// <summary>Finds credentials for reading at the address of a bank or client. An invitation can be revoked, so a
    /// member also presents the key of its account. The caller disposes of that key.</summary>
    internal static async Task<ReadAccess> FindAccessAsync(
        Uri address, DataFolders folders, CancellationToken cancellation)
    {
        if (address.Scheme != Uri.UriSchemeHttps)
        {
            return address is { IsLoopback: true, Fragment: "" }
                ? await ChooseAsync(address, LocalAccess(address, folders), cancellation)
                : new ReadAccess(address);
        }

        Uri bank = Complete(address, folders);
        return Pin.Of(bank) is null
            ? await FindMemberAccessAsync(address, folders, cancellation) ?? new ReadAccess(address)
            : await FindBankAccessAsync(bank, folders, cancellation);
    }

    /// <summary>The invitation of the bank in this data folder; null if it has none.</summary>
    internal static Uri? Own(DataFolders folders) => new Invitation(new LedgerFolder(folders.Bank)).Find();

    /// <summary>The key of this data folder's bank, and those that its clients have recorded.</summary>
    internal static IEnumerable<PublicKey> Keys(DataFolders folders)
    {
        if (StoredLedgerSource.KeyIn(new LedgerFolder(folders.Bank)) is { } own)
        {
            yield return own;
        }

        foreach (string client in Clients(folders))
        {
            if (ClientFolderSource.IdentityIn(client)?.BankKey is { } key)
            {
                yield return key;
            }
        }
    }

    internal static IEnumerable<string> Clients(DataFolders folders) => Directory.Exists(folders.Clients)
        ? Directory.GetDirectories(folders.Clients).Order(StringComparer.Ordinal)
        : [];

    private static Task<ReadAccess> FindBankAccessAsync(
        Uri bank, DataFolders folders, CancellationToken cancellation) => ChooseAsync(
        bank,
        In(folders).Where(known => Pin.Of(known.Bank) == Pin.Of(bank)).Select(known => new ReadAccess(
            new UriBuilder(bank) { Fragment = known.Bank.Fragment }.Uri, KeyOf(known.Client))),
        cancellation);

    // Without TLS, nothing says who listens there. It gets no invitation, only proofs that expire.
    private static IEnumerable<ReadAccess> LocalAccess(Uri address, DataFolders folders) =>
        from owner in Clients(folders)
            .Select(client => (File: Path.Combine(client, BackupContents.ClientKey), IsOwnBank: Uses(client, address)))
            .Append((File: new LedgerFolder(folders.Bank).Key, IsOwnBank: false))
        let key = ReadKey(owner.File)
        where key is not null
        select new ReadAccess(address, key) { IsOwnBank = owner.IsOwnBank };

    private static bool Uses(string client, Uri bank) => ClientFolderSource.IdentityIn(client) is { } identity
        && new BankAddresses(new Uri(identity.Bank)).All.Any(each => each.Authority == bank.Authority);

    private static async Task<ReadAccess> ChooseAsync(
        Uri bank, IEnumerable<ReadAccess> known, CancellationToken cancellation)
    {
        // The address as given comes first, and is all that a folder without this bank can offer.
        foreach (ReadAccess candidate in known.Prepend(new ReadAccess(bank)))
        {
            KeyPair? unused = candidate.Key;
            try
            {
                if (!await IsRefusedAsync(candidate, cancellation))
                {
                    unused = null;
                    return candidate;
                }
            }
            finally
            {
                unused?.Dispose();
            }
        }

        return new ReadAccess(bank);
    }

    private static async Task<bool> IsRefusedAsync(ReadAccess access, CancellationToken cancellation)
    {
        using IBankApi bank = access.Bank();
        try
        {
            await bank.GetMembersAsync(cancellation);
            return false;
        }
        catch (Exception fault) when (fault is HttpRequestException or ApiException)
        {
            // Other credentials would not help with any other failure. The reader meets it again and reports it.
            return ReadAccess.IsRefusal(fault);
        }
    }

    private static async Task<ReadAccess?> FindMemberAccessAsync(
        Uri address, DataFolders folders, CancellationToken cancellation)
    {
        foreach (Uri known in In(folders).Select(known => known.Bank).Where(known => known.Scheme == address.Scheme)
            .DistinctBy(Pin.Of))
        {
            KeyPair? unused = null;
            try
            {
                ReadAccess access = await FindBankAccessAsync(known, folders, cancellation);
                unused = access.Key;
                using IBankApi bank = access.Bank();
                MemberDto? member = (await bank.GetMembersAsync(cancellation)).Members.FirstOrDefault(
                    member => Uri.TryCreate(member.Endpoint, UriKind.Absolute, out Uri? at)
                        && at.Authority == address.Authority);
                if (member is not null && PublicKey.TryParse(
                    (await bank.GetAccountAsync(member.Id, cancellation)).PublicKey, out PublicKey key))
                {
                    ReadAccess? found = access.ToMember(member.Endpoint, key);
                    unused = found is null ? unused : null;
                    return found;
                }
            }
            catch (Exception fault) when (fault is HttpRequestException or ApiException)
            {
                // Another bank may know it.
            }
            finally
            {
                unused?.Dispose();
            }
        }

        return null;
    }

    /// <summary>The key in a client's folder; null if it cannot be read.</summary>
    internal static KeyPair? KeyOf(string? client) =>
        client is null ? null : ReadKey(Path.Combine(client, BackupContents.ClientKey));

    private static KeyPair? ReadKey(string path)
    {
        try
        {
            return KeyPair.Load(File.ReadAllText(path));
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or FormatFaultException)
        {
            // Its invitation, or another client's key, may still be accepted.
            return null;
        }
    }

    private static IEnumerable<(Uri Bank, string? Client)> In(DataFolders folders)
    {
        if (Own(folders) is { } own)
        {
            yield return (own, null);
        }

        foreach (string client in Clients(folders))
        {
            if (ClientFolder.FindBank(client) is { } bank)
            {
                yield return (bank, client);
            }
        }
    }
}
