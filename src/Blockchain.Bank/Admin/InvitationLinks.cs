using Blockchain.Bank.Contracts;
using Blockchain.Bank.Service;
using Blockchain.Bank.Store;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Bank.Admin;

/// <summary>Gives the treasurer's page one invitation at a time. A personal one is derived again, because its file is
/// missing after a restore or a failover.</summary>
internal sealed class InvitationLinks(BankService service, Invitation general, PersonalInvitations personal)
{
    private readonly OrderRunner _orders = new(service);

    /// <param name="account">Null for the general invitation.</param>
    public async Task<InvitationDto> FindAsync(string? account, CancellationToken cancellationToken)
    {
        if (account is null)
        {
            Uri? link = general.FindWebLink();
            Uri? line = general.Find() is { Scheme: "https" } found ? found : null;
            return new InvitationDto((link ?? line)?.AbsoluteUri, IsForBrowser: link is not null);
        }

        (string name, bool isClaimable, Hash? reinvitedAfter, bool wasUsed) = await _orders.RunAsync(
            bank =>
            {
                Account owner = AccountLookup.Require(bank.Ledger, account);
                return Tuple.Create(
                    owner.Name, owner is { IsManaged: true, IsClosed: false }, owner.ReinvitedAfter,
                    owner.HasBeenMember);
            },
            cancellationToken);
        if (!isClaimable)
        {
            return new InvitationDto(Link: null, IsForBrowser: false);
        }

        InvitationSource invite = await personal.ForLedgerAsync(service.LedgerId, cancellationToken);
        PersonalInvitation invitation = invite(name, reinvitedAfter);
        return new InvitationDto(
            personal.LinkOf(invitation) ?? invitation.Reveal(), personal.Links is not null, name, wasUsed);
    }
}
