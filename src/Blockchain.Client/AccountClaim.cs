using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Client;

/// <summary>Takes over an imported account by replacing its temporary key with one that only this machine has. A claim
/// never stores the temporary key, and every step can be repeated after an interruption.</summary>
/// <remarks>A refusal is a <see cref="CliException"/> whose message is meant for the member.</remarks>
public sealed class AccountClaim : IDisposable
{
    private readonly PersonalInvitation _invitation;
    private readonly string _dataDirectory;
    private readonly Uri _bank;
    private readonly KeyPair _temporary;

    /// <param name="bank">Where the bank is now; null for the address in the invitation.</param>
    /// <param name="inspected">The <see cref="Chain"/> of an earlier inspection in this data directory.</param>
    public AccountClaim(
        PersonalInvitation invitation, string dataDirectory, Uri? bank = null, ClaimChain? inspected = null)
    {
        (_invitation, _dataDirectory) = (invitation, dataDirectory);
        _bank = bank?.To(invitation.BankPin, []) ?? invitation.Bank;
        _temporary = invitation.CreateKeys();
        Chain = inspected?.IsFor(invitation, Address) == true ? inspected : new(invitation, dataDirectory, Address);
    }

    public ClaimChain Chain { get; private set; }

    public WriteAttempt Attempt { get; init; } = new();

    /// <summary>Whether the account's folder is taken by an account at a bank with another key.</summary>
    public bool IsFolderTaken =>
        ClientFolder.FindIdentity(Folder)?.BankKey is { } key && Pin.Of(key) != _invitation.BankPin;

    private string Name => _invitation.Name;

    private string Folder => ClientFolder.PathOf(_dataDirectory, Name);

    private Uri Address => new BankAddresses(_bank).Current;

    private VerifiedLedger Ledger => Chain.Ledger;

    private Account Account => Ledger.State.FindNamed(Name)!;

    /// <summary>Reads the terms from the verified chain. It finishes a claim that was interrupted after the bank had
    /// accepted it.</summary>
    /// <returns>Null if the account already belongs to this machine.</returns>
    public async Task<ClaimTerms?> InspectAsync(CancellationToken cancel)
    {
        if (IsFolderTaken)
        {
            await ReadLedgerAsync(own: null, cancel).ConfigureAwait(false);
            RequireUnclaimed();
            return Offer();
        }

        bool hasJoined = HasJoined();
        if (ClientFolder.HasNextKeysIn(Folder))
        {
            // The client finishes the rotation when it starts.
            return null;
        }

        using KeyPair? stored = ClientFolder.FindKeysOf(Folder);
        KeyPair? own = stored?.PublicKey == _temporary.PublicKey ? null : stored;
        if (own is not null && hasJoined && await IsUnclaimedAsync(cancel).ConfigureAwait(false) != true)
        {
            return null;
        }

        await ReadLedgerAsync(own, cancel).ConfigureAwait(false);
        if (Account.PublicKey == own?.PublicKey)
        {
            using ClientFolder folder = Open();
            Record(folder);
            Chain.StoreIn(folder);
            return null;
        }

        RequireUnclaimed();
        bool mayHoldClaim = own is not null && hasJoined && !IsEarlierTemporary(own);
        return mayHoldClaim && HoldsLostClaim() ? null : Offer();
    }

    /// <summary>Moves the account that has the folder to <see cref="EarlierLedgers"/>. Call it once the member has
    /// confirmed that the new ledger succeeds that account's.</summary>
    public void RetireEarlier()
    {
        if (IsFolderTaken)
        {
            EarlierLedgers.Keep(_dataDirectory, Name);
        }
    }

    /// <summary>Replaces the key. Call it once the member has agreed to the result of <see cref="InspectAsync"/>.
    /// </summary>
    /// <returns>The terms afterward. The treasurer could change them until the key was replaced.</returns>
    public async Task<ClaimTerms> AcceptAsync(CancellationToken cancel)
    {
        RequireFolder();
        Attempt.Advice = "Keep this device's data, which may hold the only key.";
        try
        {
            using KeyPair? stored = ClientFolder.FindKeysOf(Folder);
            if (stored is not null && IsEarlierTemporary(stored))
            {
                using KeyPair fresh = KeyPair.Create();
                ClientFolder.StoreKeysIn(Folder, fresh, replace: true);
            }

            await (stored?.PublicKey == _temporary.PublicKey ? RotateStoredKeyAsync(cancel) : SendOwnKeyAsync(cancel))
                .ConfigureAwait(false);
            using KeyPair own = ClientFolder.ReadKeysOf(Folder);
            await Ledger.UpdateAsync(own, cancel).ConfigureAwait(false);
            if (Account.PublicKey != own.PublicKey)
            {
                throw Claimed();
            }

            using ClientFolder folder = Open();
            Chain.StoreIn(folder);
            return ClaimTerms.Of(Account, Ledger.State);
        }
        catch (ApiException refused) when (refused is { Status: 403, Outcome: WriteOutcome.NotApplied })
        {
            throw Claimed();
        }
        catch (Exception fault) when (fault is ApiException { Status: >= 500 }
            or (HttpRequestException and not WrongKeyException))
        {
            throw CliException.Advised(
                ExitCode.Unreachable, $"the bank did not confirm the claim: {fault.Message.TrimEnd('.')}.",
                Advice.ClaimAgain, fault);
        }
    }

    /// <summary>Stores the temporary key, so that a client can run as the account while it stays unclaimed.</summary>
    public async Task ManageAsync(CancellationToken cancel)
    {
        RequireFolder();
        bool hasJoined = HasJoined();
        using KeyPair? stored = ClientFolder.FindKeysOf(Folder);
        bool isOther = stored is not null && stored.PublicKey != _temporary.PublicKey;
        if (isOther && !hasJoined)
        {
            await RequireKnownKeyAsync(stored!, cancel).ConfigureAwait(false);
        }

        if (isOther && await IsUnclaimedAsync(cancel).ConfigureAwait(false) != true)
        {
            throw HasOwnKey();
        }

        if (stored is not null && !isOther && hasJoined)
        {
            if (await IsUnclaimedAsync(cancel).ConfigureAwait(false) == false)
            {
                throw Refuse(ClientFolder.HasNextKeysIn(Folder)
                    ? $"{Folder} has an unfinished claim, and may hold the only key of {Name}. Keep it, and use "
                        + $"--name {Name} instead of --manage to finish the claim."
                    : $"{Name} has been claimed, and only its owner can use it. If you have reinvited it instead, "
                        + "give the new invitation.");
            }

            return;
        }

        await ReadLedgerAsync(own: null, cancel).ConfigureAwait(false);
        RequireUnclaimed();
        if (isOther && !IsEarlierTemporary(stored!))
        {
            throw HasOwnKey();
        }

        ClientFolder.StoreKeysIn(Folder, _temporary, replace: isOther);
        using ClientFolder folder = Open();
        Record(folder);
        Chain.StoreIn(folder);
    }

    /// <exception cref="CliException"><see cref="IsFolderTaken"/>.</exception>
    public void RequireFolder()
    {
        if (IsFolderTaken)
        {
            throw Refuse(
                $"{Folder} belongs to an account in another ledger. If the new ledger replaces that one, add "
                    + "--successor. Otherwise, choose another folder with --data.");
        }
    }

    public void Dispose() => _temporary.Dispose();

    private static CliException Refuse(string message) => new(ExitCode.Failed, message);

    private CliException Claimed() => Refuse(
        $"this invitation is no longer valid: {Name} has already been claimed, or has a newer invitation. If you "
            + "claimed it, use that machine, or restore its backup here. Otherwise, tell the treasurer."
            + (IsFolderTaken
                ? $" Your account in another ledger is in the way of a restore. {StorageAdvice.MoveClient(Folder)}"
                : ""));

    private CliException HasOwnKey() =>
        Refuse($"{Folder} has its own key for {Name}. Use --name {Name} instead, or another --data.");

    // An unknown key is not replaced, because it may be waiting for a recovery or belong to another ledger.
    private async Task RequireKnownKeyAsync(KeyPair stored, CancellationToken cancellationToken)
    {
        await ReadLedgerAsync(stored, cancellationToken).ConfigureAwait(false);
        if (!Ledger.State.HasKey(stored.PublicKey))
        {
            RequireUnclaimed();
            throw Refuse(
                $"{Folder} has a key that this ledger has never had. {StorageAdvice.MoveClient(Folder)} Then repeat "
                    + "this command.");
        }
    }

    /// <summary>Whether a stored key is one that <c>--manage</c> left here before a reinvitation, and so is void.
    /// </summary>
    private bool IsEarlierTemporary(KeyPair stored) => Account is { IsManaged: true, ReinvitedAfter: not null }
        && Ledger.State.HasKey(stored.PublicKey) && Ledger.State.FindOwner(stored.PublicKey) is null;

    private CliException OtherLedger() =>
        Refuse($"{Folder} belongs to an account in another ledger. Choose another folder with --data.");

    private bool HasJoined() => ClientFolder.FindIdentity(Folder) is { Id: > 0, BankKey: not null };

    private ClaimTerms Offer()
    {
        ClaimTerms terms = ClaimTerms.Of(Account, Ledger.State);
        return terms with { Succession = Chain.Succession.Describe(terms, IsFolderTaken) };
    }

    private ClientFolder Open() => ClientFolder.Open(_dataDirectory, Name, _bank.ToString());

    private void Record(ClientFolder folder) => folder.Update(folder.Identity with
    {
        Id = Account.Id,
        Ledger = Ledger.State.LedgerId,
        BankKey = Ledger.State.BankKey,
        NamedKey = folder.Keys.PublicKey,
    });

    /// <returns>Null if the bank does not say.</returns>
    private async Task<bool?> IsUnclaimedAsync(CancellationToken cancel)
    {
        try
        {
            using IBankApi api = Rest.Bank(Address, _temporary);
            string key = _temporary.PublicKey.ToString();
            return (await api.GetAccountsAsync(cancel).ConfigureAwait(false)).Any(each => each.PublicKey == key);
        }
        catch (Exception fault) when (fault is ApiException or HttpRequestException)
        {
            return fault is ApiException { Status: 403 } ? false : null;
        }
    }

    private async Task ReadLedgerAsync(KeyPair? own, CancellationToken cancel)
    {
        // Over TLS, only an account's current key may read.
        if (!await TryReadAsync(_temporary, cancel).ConfigureAwait(false)
            && (own is null || !await TryReadAsync(own, cancel).ConfigureAwait(false)))
        {
            throw Claimed();
        }

        if (!Ledger.State.HasName(Name) || !Ledger.State.HasKey(_temporary.PublicKey))
        {
            throw Refuse(
                $"the bank has no account {Name} for this invitation. Ask the treasurer for a new one.");
        }

        if (!IsFolderTaken && ClientFolder.FindIdentity(Folder)?.Ledger is { } known && known != Ledger.State.LedgerId)
        {
            throw OtherLedger();
        }
    }

    private async Task<bool> TryReadAsync(KeyPair reader, CancellationToken cancel)
    {
        bool isContinued = Chain.Ledger.State.Count > 0;
        try
        {
            // A restored bank serves its blocks at once, but balances only when they are current.
            using IBankApi api = Rest.Bank(Address, reader);
            await api.GetAccountsAsync(cancel).ConfigureAwait(false);
            await Chain.Ledger.UpdateAsync(reader, cancel).ConfigureAwait(false);
            return true;
        }
        catch (ApiException refused) when (refused.Status == 403)
        {
            return false;
        }
        catch (Exception fault) when (isContinued && fault is IntegrityException or ApiException { Status: < 500 })
        {
            // The bank may have been restored since the inspection.
            Chain = new ClaimChain(_invitation, _dataDirectory, Address);
            return await TryReadAsync(reader, cancel).ConfigureAwait(false);
        }
    }

    private void RequireUnclaimed()
    {
        if (Account.PublicKey != _temporary.PublicKey)
        {
            throw Claimed();
        }

        if (Account.IsClosed)
        {
            throw Refuse($"the account of {Name} is closed.");
        }
    }

    /// <summary>After a restore from before the claim: whether the client can still give the bank the lost blocks.
    /// </summary>
    private bool HoldsLostClaim()
    {
        using ClientFolder folder = Open();
        long last = Math.Min(folder.Ledger.Count, Ledger.State.Count) - 1;
        return last < 0 || folder.Ledger.HashAt(last) == Ledger.State.HashAt(last)
            ? folder.Ledger.Count > Ledger.State.Count
            : throw new CliException(
                ExitCode.Integrity,
                $"the bank has lost your claim, probably in a restore, and the treasurer manages {Name} again. This "
                    + "machine holds blocks that the bank lacks. Tell the treasurer, then run 'blockchain client "
                    + $"rejoin --name {Name}', which keeps them as evidence. The client then repeats your claim.");
    }

    private async Task RotateStoredKeyAsync(CancellationToken cancel)
    {
        using (ClientFolder folder = Open())
        {
            Record(folder);
        }

        await KeyReplacement.RunAsync(_dataDirectory, Name, _bank, Attempt, cancel).ConfigureAwait(false);
    }

    // Opening the folder stores a new key. The account's number follows only when the bank has accepted that key.
    private async Task SendOwnKeyAsync(CancellationToken cancel)
    {
        using ClientFolder folder = Open();
        KeyHandover handover = KeyRotation.Sign(Ledger.State.LedgerId, Account.Id, _temporary, folder.Keys.PublicKey);
        folder.Update(folder.Identity with { Ledger = Ledger.State.LedgerId, BankKey = Ledger.State.BankKey });
        folder.Update(folder.Identity.KeyHistory.With(handover));
        try
        {
            await Attempt.SendAsync(() => KeyRotation.SendAsync(Address, handover, cancel)).ConfigureAwait(false);
            Record(folder);
        }
        catch (Exception fault) when (folder.IsNew && KeyRotation.IsWithoutEffect(fault))
        {
            folder.Discard();
            throw;
        }
    }
}
