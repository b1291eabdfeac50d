using Blockchain.Bank.Contracts;
using Blockchain.Bank.Service;
using Blockchain.Bank.Store;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Bank.Admin;

/// <summary>Withdraws access: that of a closed account's key, and that of a leaked personal invitation.</summary>
public sealed class Revoker(BankService service, KeyPair keys, Invitation general, PersonalInvitations personal)
{
    private readonly OrderRunner _orders = new(service);

    public async Task<RevocationDto> RevokeAsync(string name, CancellationToken cancel)
    {
        bool isPrivate = service.KeepsRealBooks || (await personal.AddressAsync(cancel)).Scheme == Uri.UriSchemeHttps;
        string[] warnings =
            isPrivate ? [] : ["this bank runs without TLS, so every user of its machine can still read the ledger."];
        string? invitation = general.Fingerprint();
        RevocationDto result = await service.ChangeAsync(Revoke, cancel);
        try
        {
            general.SkipRevoked(service.Policy.RevokedInvitations, keys);
        }
        catch (StoreFaultException fault)
        {
            throw OrderRunner.Unfinished(
                $"the key of {result.Name} is revoked, but the invitation that its client stores is still valid: "
                    + $"{fault.Message} Then repeat this command.");
        }

        return result with { InvitationReplaced = general.Fingerprint() != invitation };

        (BankInput, RevocationDto) Revoke(BankProcess bank)
        {
            Account account = AccountLookup.Require(bank.Ledger, name);
            if (!account.IsClosed)
            {
                throw Refuse(
                    $"the account of {account.Name} is open. Close it first, or use 'suspend' to stop its key for a "
                        + "while.");
            }

            service.Log.AdminCommand("revoke", account.Name);
            bool isNew = !bank.Policy.IsRevoked(account);
            BankPolicy policy = !isNew ? bank.Policy : bank.Policy with
            {
                Revoked = [.. bank.Policy.Revoked, account.Name],
                RevokedInvitations = [.. bank.Policy.RevokedInvitations.Append(invitation).OfType<string>().Distinct()],
            };
            return (new BankInput.SetPolicy(policy), new(account.Id, account.Name, isNew, false, warnings));
        }
    }

    public async Task<ReinvitationDto> ReinviteAsync(string name, CancellationToken cancel)
    {
        InvitationSource invite = await personal.ForLedgerAsync(service.LedgerId, cancel);
        PersonalInvitation? next = null;
        ReinvitationDto result = await _orders.RunAsync(Reinvite, cancel);
        try
        {
            personal.Write(next!);
        }
        catch (StoreFaultException fault)
        {
            throw OrderRunner.Unfinished(
                $"the old invitation of {result.Name} is void, but the new one is not written: {fault.Message} Then "
                    + "repeat this command.");
        }

        return result with { Link = personal.LinkPathOf(result.Name) };

        ReinvitationDto? Reinvite(BankProcess bank)
        {
            Account account = RequireUnclaimed(AccountLookup.Require(bank.Ledger, name));
            next = invite(account.Name, bank.Ledger.Head);
            NewKey key = SignOver(account, invite(account.Name, account.ReinvitedAfter), next);
            if (bank.ObstructsRecovery(key))
            {
                throw Refuse(
                    $"guardians are approving a new key for {account.Name}, which is suspended. Let them finish, or "
                        + "resume it first.");
            }

            long block = bank.Ledger.Count + 1;
            if (!_orders.TryAppend(bank, new BankInput.Reinvite(key)))
            {
                return null;
            }

            Invariant.Holds(account.IsManaged && account.PublicKey == key.PublicKey, "a reinvitation takes effect");
            service.Log.AdminCommand("reinvite", account.Name);
            string[] warnings = account.HasBeenMember ? [DescribeUse(account, bank)] : [];
            return new ReinvitationDto(account.Id, account.Name, block, personal.PathOf(account.Name), warnings);
        }
    }

    private static ApiException Refuse(string message) => OrderRunner.Conflict("refused", message);

    // A new key does not undo what the old one has authorized.
    private static string DescribeUse(Account account, BankProcess bank)
    {
        Wording names = Wording.With(bank.Ledger);
        string[] mandates =
        [
            .. account.Mandate.Guardians.Members.Select(id => $"{names.Account(id)} is a guardian"),
            .. account.Mandate.Allowances.Where(each => each.Value.Remaining != Money.Zero)
                .Select(each => $"{names.Account(each.Key)} may collect {each.Value.Remaining}"),
        ];
        return $"a client has run as {account.Name}. If it was not yours, check the account's history."
            + (mandates.Length == 0 ? string.Empty : $" These remain in force: {string.Join("; ", mandates)}. "
                + "Suspend anyone who should not be listed, and correct the mandate with 'client --manage'.");
    }

    private static Account RequireUnclaimed(Account account) => account switch
    {
        { IsClosed: true } => throw Refuse($"the account of {account.Name} is closed. 'revoke' ends its access."),
        { IsManaged: false } => throw Refuse(
            $"{account.Name} has its own key, which the bank cannot replace. If the wrong person holds it, suspend the "
                + "account and have its guardians approve a new key."),
        _ => account,
    };

    private NewKey SignOver(Account account, PersonalInvitation current, PersonalInvitation next)
    {
        using KeyPair before = current.CreateKeys(), after = next.CreateKeys();
        if (before.PublicKey != account.PublicKey)
        {
            throw Refuse($"the temporary key of {account.Name} was not derived from this bank's key.");
        }

        Hash digest = Block.KeyChange.Digest(service.LedgerId, account.Id, after.PublicKey);
        return new NewKey(account.Id, after.PublicKey, before.Sign(digest));
    }
}
