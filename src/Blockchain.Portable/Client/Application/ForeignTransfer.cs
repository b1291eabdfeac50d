using Blockchain.Client.Files;
using Blockchain.Client.Service;
using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Client.Application;

/// <summary>A stored transfer whose anchor the chain lacks, so that the chain's names do not apply to it.</summary>
/// <param name="Owner">The name of the client.</param>
/// <param name="IsHeld">False until the client's first view. Until then it is pending, because the chain may just be
/// incomplete.</param>
internal sealed record ForeignTransfer(Transfer Transfer, IntentOrigin Origin, string Owner, bool IsHeld)
{
    public Wording Names => new(id => id == Transfer.Signer ? Owner : Origin.NameOf(id));

    /// <summary>The transfer and its state, as a sentence.</summary>
    public string Explanation => $"transfer {Transfer.Id} ({Names.Of(Transfer)}) " + (IsHeld
        ? Wording.HeldAdvice
        : "has not been checked against the bank's history yet. That happens when this client has joined.");

    /// <summary>Why nothing else can be done with it or its idempotency key.</summary>
    public Rejection Rejection => new(IsHeld ? RejectionCode.Held : RejectionCode.Unreachable, Explanation);

    /// <summary>On the event loop only.</summary>
    public static ForeignTransfer[] All(ClientProcess process, IClientSession session)
    {
        if (session.Unfinished.Count == 0)
        {
            return [];
        }

        return
        [
            .. process.Held.Select(
                each => new ForeignTransfer(each, session.Internals.OriginOf(each.Id)!, session.Name, true)),
            .. process.Pending.Select(each => OfPending(each, process, session)).OfType<ForeignTransfer>(),
        ];
    }

    /// <returns>Null if the transfer belongs to the chain.</returns>
    public static ForeignTransfer? OfPending(Transfer pending, ClientProcess process, IClientSession session) =>
        session.Internals.OriginOf(pending.Id) is { } origin && !process.Ledger.Holds(origin.Anchor)
            ? new ForeignTransfer(pending, origin, session.Name, IsHeld: false)
            : null;

    public AccountEntry ToEntry() => AccountEntry.Of(Transfer, Transfer.Signer, PartyOf) with { CanCancel = IsHeld };

    private Party? PartyOf(int id) =>
        id == Limits.Bank ? null : new Party(Names.Client(id), "", "", IsManaged: false, IsClosed: false);
}
