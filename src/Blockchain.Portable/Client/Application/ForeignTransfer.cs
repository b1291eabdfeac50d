using Blockchain.Client.Files;
using Blockchain.Client.Service;
using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Client.Application;

/// <summary>A stored transfer that is not sent by itself. Either the chain lacks its anchor, so that the chain's names
/// do not apply to it, or it is <see cref="ClientProcess.Doubtful"/>.</summary>
/// <param name="Owner">The name of the client.</param>
/// <param name="IsHeld">False until the client's next view. Until then it is pending, because the chain may just be
/// incomplete.</param>
internal sealed record ForeignTransfer(Transfer Transfer, IntentOrigin Origin, string Owner, bool IsHeld)
{
    /// <inheritdoc cref="ClientProcess.CanSend"/>
    public bool CanSend { get; private init; }

    public Wording Names => new(id => id == Transfer.Signer ? Owner : Origin.NameOf(id));

    /// <summary>The transfer and its state, as a sentence.</summary>
    public string Explanation => $"transfer {Transfer.Id} ({Names.Of(Transfer)}) " + (IsHeld
        ? Wording.HeldAdvice(CanSend)
        : "has not been checked against the bank's history yet. That happens when this client has joined.");

    /// <summary>Why nothing else can be done with it or its idempotency key.</summary>
    public Rejection Rejection => new(IsHeld ? RejectionCode.Held : RejectionCode.Unreachable, Explanation);

    /// <summary>On the event loop only.</summary>
    public static ForeignTransfer[] All(ClientProcess process, IClientSession session)
    {
        if (session.Unfinished.Count == 0 && process.Doubtful.IsEmpty)
        {
            return [];
        }

        return
        [
            .. process.Held.Select(each => Of(each, process, session, isHeld: true)),
            .. process.Pending.Select(each => OfPending(each, process, session)).OfType<ForeignTransfer>(),
        ];
    }

    /// <returns>Null if the transfer will be sent.</returns>
    public static ForeignTransfer? OfPending(Transfer pending, ClientProcess process, IClientSession session) =>
        process.Doubtful.Contains(pending.Id) || FindOtherOrigin(pending, process, session) is not null
            ? Of(pending, process, session, isHeld: false)
            : null;

    public AccountEntry ToEntry() => AccountEntry.Of(Transfer, Transfer.Signer, PartyOf) with { CanCancel = IsHeld };

    private static ForeignTransfer Of(Transfer transfer, ClientProcess process, IClientSession session, bool isHeld)
    {
        IntentOrigin origin = FindOtherOrigin(transfer, process, session)
            ?? new IntentOrigin(process.Ledger.Anchor).Abandon(transfer, process.Ledger);
        return new ForeignTransfer(transfer, origin, session.Name, isHeld) { CanSend = process.CanSend(transfer.Id) };
    }

    private static IntentOrigin? FindOtherOrigin(Transfer transfer, ClientProcess process, IClientSession session) =>
        session.Internals.OriginOf(transfer.Id) is { } origin && !process.Ledger.Holds(origin.Anchor) ? origin : null;

    private Party? PartyOf(int id) =>
        id == Limits.Bank ? null : new Party(Names.Client(id), "", "", IsManaged: false, IsClosed: false);
}
