using Blockchain.Client.Files;
using Blockchain.Client.Service;
using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Client.Application;

/// <summary>A stored transfer that is not sent by itself, with the names that its accounts had when it was entered.
/// </summary>
/// <param name="Owner">The name of the client.</param>
public sealed record HeldTransfer(Transfer Transfer, IntentOrigin Origin, string Owner, HoldState State)
{
    /// <summary>False until the client's next view. Until then it can be neither sent nor canceled.</summary>
    public bool IsHeld => State is HoldState.PaidElsewhere or HoldState.OtherHistory;

    public Wording Names => new(id => id == Transfer.Signer ? Owner : Origin.NameOf(id));

    /// <summary>The transfer and its state, as a sentence.</summary>
    public string Explanation => $"transfer {Transfer.Id} ({Names.Of(Transfer)}) " + (IsHeld
        ? Wording.HeldAdvice(State)
        : "has not been checked against the bank's history yet. That happens when this client has joined.");

    /// <summary>Why nothing else can be done with it or its idempotency key.</summary>
    public Rejection Rejection => new(
        IsHeld ? RejectionCode.Held : RejectionCode.Unreachable,
        State == HoldState.PaidElsewhere ? $"{Explanation} Type 'send TXID' or 'cancel TXID'." : Explanation);

    /// <summary>On the event loop only.</summary>
    public static HeldTransfer[] All(ClientProcess process, IClientSession session) =>
        [.. process.Held.Concat(process.AboutToBeHeld).Select(each => Of(each, process, session))];

    /// <inheritdoc cref="All"/>
    public static HeldTransfer Of(Transfer transfer, ClientProcess process, IClientSession session)
    {
        IntentOrigin origin = session.OriginOf(transfer.Id) is { } own && !process.Ledger.Holds(own.Anchor)
            ? own
            : new IntentOrigin(process.Ledger.Anchor).Abandon(transfer, process.Ledger);
        return new HeldTransfer(transfer, origin, session.Name, process.HoldOf(transfer.Id));
    }

    public AccountEntry ToEntry() => AccountEntry.Of(Transfer, Transfer.Signer, PartyOf) with { CanCancel = IsHeld };

    private Party? PartyOf(int id) =>
        id == Limits.Bank ? null : new Party(Names.Client(id), "", "", IsManaged: false, IsClosed: false);
}
