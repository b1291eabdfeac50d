using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Client;

/// <summary>How far the recovery of an account has come.</summary>
/// <param name="PublicKey">The key on this machine.</param>
/// <param name="IsDone">Whether the account has that key.</param>
/// <param name="Approvers">The guardians who have approved it.</param>
public sealed record RecoveryStatus(
    string Name, string PublicKey, bool IsDone, int Threshold, string[] Guardians, string[] Approvers);

/// <summary>The owner's side of a recovery: a new key on this machine, for the guardians to approve. Once they have,
/// the client joins with that key like any other.</summary>
public static class KeyRecovery
{
    /// <summary>Makes the key, or keeps the one from an earlier call.</summary>
    /// <param name="bank">Null for the address that the client already knows, or else the usual one.</param>
    /// <param name="setAside">Moves away an earlier client whose key is of no use; null to refuse instead.</param>
    /// <exception cref="CliException">The account cannot be recovered here.</exception>
    public static async Task<RecoveryStatus> StartAsync(
        string dataDirectory, string name, Uri? bank, CancellationToken cancellation, Action? setAside = null)
    {
        string path = ClientFolder.PathOf(dataDirectory, name);
        ClientIdentity? known = ClientFolder.FindIdentity(path);
        ClientIdentity identity = known ?? new ClientIdentity(name, ClientIdentity.UsualBank, 0, null, null);
        identity = identity.At(bank, dataDirectory);
        using KeyPair? own = FindKeys(path, mayBeDamaged: setAside is not null);
        using IBankApi api = Rest.Bank(new BankAddresses(new Uri(identity.Bank)).Current, own);
        AccountDto[] accounts = await api.GetAccountsAsync(cancellation);
        AccountDto account = Array.Find(accounts, each => each.Name.Equals(name, StringComparison.OrdinalIgnoreCase))
            ?? throw CliException.Failed($"the bank has no account named {name}.", Advice.CheckNameAndBank);
        if (account.PublicKey == own?.PublicKey.ToString())
        {
            return Describe(account, accounts, account.PublicKey);
        }

        if (account.Closed || account.Mandate is not { Threshold: > 0 } mandate
            || mandate.Guardians.Count(CanApprove) < mandate.Threshold)
        {
            throw Refuse(account.Closed ? $"the account of {account.Name} is closed."
                : account.Managed ? $"{account.Name} has not been claimed yet. Ask the treasurer for its invitation."
                : $"{account.Name} has too few guardians, so only a backup of its key can restore it. Nobody can "
                    + "replace the key, not even the bank.");
        }

        if (own is null && Namesake.Of(path)?.PublicKey == account.PublicKey)
        {
            return Describe(account, accounts, account.PublicKey);
        }

        if (known is { Id: > 0 })
        {
            (setAside ?? throw Refuse(
                $"{path} holds an earlier client whose key is missing or no longer valid. "
                    + $"{StorageAdvice.MoveClient(path)} Then repeat this command with --bank.")).Invoke();
        }

        using ClientFolder folder = ClientFolder.Open(dataDirectory, name, bank?.ToString());
        return Describe(account, accounts, folder.Keys.PublicKey.ToString());

        bool CanApprove(int guardian) => accounts.Any(each => each.Id == guardian && !each.Closed)
            || account.Mandate!.Approvals.Any(open =>
                open.Guardian == guardian && own is not null && open.Setting.PublicKey == own.PublicKey.ToString());
    }

    private static KeyPair? FindKeys(string folder, bool mayBeDamaged)
    {
        try
        {
            return ClientFolder.FindKeysOf(folder);
        }
        catch (StoreFaultException) when (mayBeDamaged)
        {
            return null;
        }
    }

    private static RecoveryStatus Describe(AccountDto account, AccountDto[] accounts, string key)
    {
        MandateDto mandate = account.Mandate ?? new MandateDto(0, [], [], []);
        return new RecoveryStatus(
            account.Name, key, account.PublicKey == key, mandate.Threshold, NamesOf(mandate.Guardians),
            NamesOf([.. mandate.Approvals.Where(open => open.Setting.PublicKey == key).Select(open => open.Guardian)]));

        string[] NamesOf(int[] ids) => [.. accounts.Where(each => ids.Contains(each.Id)).Select(each => each.Name)];
    }

    private static CliException Refuse(string message) => new(ExitCode.Failed, message);
}
