using System.Security.Cryptography;
using System.Text.Json;
using Blockchain.Client.Backup;
using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Client.Receipts;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Invitations;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Client.AccountPage;

/// <summary>The ways in which the page gets an account onto this machine: claim, open, recover and restore.</summary>
internal sealed class AccountSetup(MemberClient client)
{
    private ClaimChain? _inspected;

    private string Data => client.Options.DataDirectory;

    /// <summary>Checks an invitation with its bank. An account that this machine has claimed before is opened.
    /// </summary>
    public async Task<InvitationAnswer> InspectAsync(string? invitation)
    {
        if (!Extract(invitation).Contains(PersonalInvitation.Marker, StringComparison.Ordinal))
        {
            Uri bank = General(invitation);
            await AccountsAsync(bank);
            return new InvitationAnswer(
                bank.Authority, IsPersonal: false, null, LocalAccounts.At(Data, bank), await IsClosedAsync(bank));
        }

        return await ClaimAsync(invitation, accept: false);
    }

    /// <param name="isSuccessor">Whether an account of another ledger may be moved out of the way.</param>
    /// <returns>The terms; after accepting them, as they are then.</returns>
    public async Task<InvitationAnswer> ClaimAsync(string? invitation, bool accept, bool isSuccessor = false)
    {
        PersonalInvitation personal = PersonalInvitation.Parse(Extract(invitation));
        ClaimTerms? terms = null;
        await client.SwitchAsync(async () =>
        {
            using AccountClaim claim = new(personal, Data, client.Options.Bank, _inspected);
            _inspected = null;
            terms = await claim.InspectAsync(client.Stopping);
            _inspected = terms is null || accept ? null : claim.Chain;
            if (accept && isSuccessor)
            {
                claim.RetireEarlier();
            }

            terms = terms is not null && accept ? await claim.AcceptAsync(client.Stopping) : terms;
            return terms is null || accept ? (personal.Name, client.Options.Bank) : null;
        });
        return new InvitationAnswer(personal.Bank.Authority, true, terms is null ? null : TermsAnswer.Of(terms));
    }

    /// <summary>Opens a new account, or one on this machine at the address in the invitation.</summary>
    public Task JoinAsync(SetupRequest request) => client.SwitchAsync(async () =>
    {
        (Uri bank, string name) = (General(request.Invitation), LocalAccounts.Resolve(Data, request.Name));
        string folder = ClientFolder.PathOf(Data, name);
        if (!ClientName.IsFree(name) || (ClientName.IsBank(name) && !LocalAccounts.HasAccountAt(folder, bank)))
        {
            throw new FormatException($"the name {name} is reserved. Choose another.");
        }

        // After a join whose answer was lost, only the key shows whose account it is.
        return !LocalAccounts.HasAccountAt(folder, bank) && Find(await AccountsAsync(bank), name) is { } taken
            && taken.PublicKey != LocalAccounts.PublicKeyIn(folder)
            ? throw new CliException(
                ExitCode.Failed, $"the name {name} is taken. Choose another, or recover the account if it is yours.")
            : (name, bank);
    });

    /// <summary>Opens an account on this machine, or tries the one again that has just failed to open.</summary>
    public Task OpenAsync(string? typed)
    {
        string name = LocalAccounts.Resolve(Data, typed);
        ClaimPages.Delete(Data);
        return LocalAccounts.In(Data).Contains(name) || name == client.StoppedName
            ? client.SwitchAsync(name, client.Options.Bank)
            : throw new CliException(ExitCode.Failed, $"this device has no account named {name}.");
    }

    /// <summary>Compares the stopped account's history with the bank's, and takes the bank's if the member has
    /// confirmed exactly these changes.</summary>
    public async Task<RejoinAnswer> RejoinAsync(RejoinRequest request)
    {
        string name = LocalAccounts.Resolve(Data, request.Name);
        Uri? bank = request.Invitation is null ? client.Options.Bank : General(request.Invitation);
        RejoinAnswer answer = new(null, null);
        try
        {
            await client.RepairAsync(name, null, async () =>
            {
                using Rejoin rejoin = await Rejoin.InspectAsync(Data, name, bank, client.Stopping);
                byte[] shown = JsonSerializer.SerializeToUtf8Bytes(rejoin.Plan, MemberJson.Default.RejoinPlan);
                answer = new RejoinAnswer(rejoin.Plan, Convert.ToHexStringLower(SHA256.HashData(shown)));
                bool isConfirmed = request.Reviewed == answer.Digest;
                await (isConfirmed ? rejoin.AcceptAsync(client.Stopping) : Task.CompletedTask);
                return isConfirmed;
            });
        }
        catch (CliException fault) when (fault.InnerException is { } cause && ReadAccess.IsRefusal(cause))
        {
            return new RejoinAnswer(null, null);
        }

        return answer;
    }

    /// <summary>Makes a new key for the guardians to approve.</summary>
    public Task RecoverAsync(SetupRequest request) => client.SwitchAsync(async () =>
    {
        (Uri bank, string name) = (General(request.Invitation), LocalAccounts.Resolve(Data, request.Name));

        // The folder gets the bank's spelling, so that a backup of the account finds it.
        name = Directory.Exists(ClientFolder.PathOf(Data, name))
            ? name
            : Find(await AccountsAsync(bank), name)?.Name ?? name;
        bool isOwn = LocalAccounts.HasAccountAt(ClientFolder.PathOf(Data, name), bank);
        await KeyRecovery.StartAsync(
            Data, name, bank, client.Stopping, isOwn ? () => LocalAccounts.SetAside(Data, name) : null);
        return (name, bank);
    });

    public Task RestoreAsync(byte[] zip) => RestoreAsync(client.Options.Bank, () => ClientBackupZip.RestoreAsync(
        zip, Data, (backup, name) => MakeRoomAsync(backup, name, client.Options.Bank)));

    public Task RestoreAsync(TextRequest request)
    {
        RecoveryText text = RecoveryText.Parse(request.Text);
        Uri bank = BankOf(request);
        return RestoreAsync(bank, () => ClientBackupZip.RestoreAsync(
            folder => ClientBackupText.UnpackAsync(text, bank, folder, client.Stopping), Data,
            (backup, name) => MakeRoomAsync(backup, name, bank)));
    }

    /// <summary>Asks the bank whose key a recovery text holds, because its author can write any name into it.
    /// </summary>
    public async Task<TextAnswer> InspectAsync(TextRequest request)
    {
        const string Unknown = "this bank has no such account with that key. The key may have been replaced since. "
            + "Show the code again on your other device.";
        RecoveryText text = RecoveryText.Parse(request.Text);
        using KeyPair keys = text.CreateKeys();
        return Find(await AccountsAsync(BankOf(request), keys, Unknown), text.Name) is { } account
            && account.PublicKey == $"{keys.PublicKey}"
            ? new TextAnswer(account.Name)
            : throw new CliException(ExitCode.Failed, Unknown);
    }

    /// <summary>Fetches the stopped account's chain again, and opens it.</summary>
    public async Task<RepairAnswer> RepairAsync(RepairRequest request)
    {
        string name = LocalAccounts.Resolve(Data, request.Name);
        string? loss = null;
        await client.RepairAsync(name, client.OpenedAt, async () => (loss = await ChainRepair.RunAsync(
            ClientFolder.PathOf(Data, name), client.OpenedAt, request.AcceptsLoss, client.Stopping)) is null);
        return new RepairAnswer(loss);
    }

    private static AccountDto? Find(AccountDto[] accounts, string name) =>
        Array.Find(accounts, account => account.Name.Equals(name, StringComparison.OrdinalIgnoreCase));

    private Task RestoreAsync(Uri? bank, Func<Task<string>> restore) => client.SwitchAsync(async () =>
    {
        string name = await restore();
        try
        {
            await Task.Run(() => ClientFolder.Open(Data, name, null).Dispose());
        }
        catch (IntegrityException)
        {
            // A backup has no chain, so it cannot replace a damaged one.
            await ChainRepair.RunAsync(ClientFolder.PathOf(Data, name), bank, acceptsLoss: false, client.Stopping);
        }

        return (name, bank);
    });

    /// <summary>Sets a folder aside for a backup, if the bank confirms that the backup has the current key.</summary>
    /// <param name="moved">The bank's address; null for the one in the backup.</param>
    /// <returns>False if the folder already has that key.</returns>
    private async Task<bool> MakeRoomAsync(string backup, string name, Uri? moved)
    {
        string folder = ClientFolder.PathOf(Data, name);
        ClientIdentity identity = BackupContents.CheckClient(backup);
        bool isReadable = LocalAccounts.Read(folder) is not null;
        if (isReadable && LocalAccounts.PublicKeyIn(folder) == LocalAccounts.PublicKeyIn(backup))
        {
            return false;
        }

        Uri bank = new((moved is null ? identity : identity.At(moved)).Bank);
        _ = isReadable && LocalAccounts.HasAccountAt(folder, bank);
        using KeyPair keys = ClientFolder.ReadKeysOf(backup);
        string outdated = "the key in this backup has been replaced since. Use a newer backup, or recover the account.";
        string[] current = [.. (await AccountsAsync(bank, keys, outdated)).Select(each => each.PublicKey)];
        if (!current.Contains($"{keys.PublicKey}"))
        {
            throw new CliException(ExitCode.Failed, outdated);
        }

        // Any member can put another's name on their own key.
        if (isReadable && current.Contains(LocalAccounts.PublicKeyIn(folder)))
        {
            throw new CliException(
                ExitCode.Failed, $"this backup is for another account than {name}, whose key is on this device.");
        }

        LocalAccounts.SetAside(Data, name);
        return true;
    }

    private Uri BankOf(TextRequest request) => string.IsNullOrWhiteSpace(request.Invitation)
        ? client.Options.Bank ?? client.Platform.Bank
            ?? throw new FormatException("paste your group's general invitation too. It says where the bank is.")
        : General(request.Invitation);

    private string Extract(string? pasted) => client.Platform.Readdress(PastedInvitation.Extract(pasted));

    private Uri General(string? pasted)
    {
        ClientOptions options = client.Options with { Bank = BankUrl.Parse(Extract(pasted)) };
        return options.Faults().FirstOrDefault() is { } fault ? throw new FormatException(fault) : options.Bank;
    }

    private Uri AddressOf(Uri bank) =>
        new BankAddresses(bank.Fragment is "" ? LocalInvitation.Complete(bank, Data) : bank).Current;

    private async Task<bool> IsClosedAsync(Uri bank)
    {
        try
        {
            using ISiteApi api = Rest.Connect<ISiteApi>(AddressOf(bank), SiteJson.Default);
            return (await api.GetSiteAsync(client.Stopping)).IsAdmissionClosed;
        }
        catch (ApiException)
        {
            // The join says what is wrong.
            return false;
        }
    }

    private async Task<AccountDto[]> AccountsAsync(Uri bank, KeyPair? keys = null, string? refusal = null)
    {
        try
        {
            using IBankApi api = Rest.Bank(AddressOf(bank), keys);
            return await api.GetAccountsAsync(client.Stopping);
        }
        catch (ApiException refused) when (refused.Status == 403)
        {
            throw new CliException(
                ExitCode.Failed,
                refusal ?? "the bank does not accept this invitation. Ask your treasurer for the current one.");
        }
    }
}
