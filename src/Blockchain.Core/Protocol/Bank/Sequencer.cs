using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>Appends members' requests (the apply rule) and the operator's orders to the ledger.</summary>
internal sealed class Sequencer(
    BankContext context, Roster roster, WriteGate gate, CommitLog log, BankLedger writer, BookingClock clock,
    Membership membership, FollowerLine line, ProtocolRules rules)
{
    private readonly HeldRequests _held = new(context.Ledger);

    private LedgerState Ledger => context.Ledger;

    /// <summary>Applies a request and then those that were waiting for it, or holds it for its predecessor.</summary>
    public void OnApply(int client, ToBank.Apply apply, bool signatureHolds)
    {
        if (apply.Predecessor is { } predecessor && signatureHolds && gate.MayWrite
            && !rules.HasFlag(ProtocolRules.NoPredecessor) && _held.TryHold(client, apply.Request, predecessor))
        {
            return;
        }

        Apply(client, apply.Request, signatureHolds);
        while (_held.TakeNext() is var (sender, request))
        {
            Apply(sender, request, signatureHolds: true);
        }
    }

    /// <summary>Whether this request, or a held one that it frees, may be in the ledger already.</summary>
    public bool MayRepeat(SignedRequest request) =>
        !_held.IsEmpty || Ledger.TryFind(request.Transfers[0].Id, out _, out _);

    public void Book(OperatorOrder order)
    {
        if (Ledger.Check(order) == LedgerFault.None && TryBeginOrder())
        {
            writer.UnixMs = clock.UnixMs;
            membership.Record([Sign(order)], Wording.With(Ledger).Of(order));
        }
    }

    public void BookDeposits(IReadOnlyList<OperatorOrder.Deposit> deposits)
    {
        HashSet<TransferId> ids = [];
        HashSet<string> keys = [];
        decimal total = 0;
        OperatorOrder[] valid = [.. deposits.Take(Limits.ViewChanges).TakeWhile(CanFollow)];
        if (valid.Length == 0 || !TryBeginOrder())
        {
            return;
        }

        writer.UnixMs = clock.UnixMs;
        membership.Record(
            [.. valid.Select((order, place) => Sign(order, place))],
            valid is [var only] ? Wording.With(Ledger).Of(only) : $"the operator booked {valid.Length} deposits");

        bool CanFollow(OperatorOrder.Deposit deposit)
        {
            total += deposit.Amount.Minor;
            return Ledger.Check(deposit) == LedgerFault.None && Ledger.CanIssue(total, Limits.IssuedMinor)
                && ids.Add(deposit.Id) && (deposit.Key.Length == 0 || keys.Add(deposit.Key));
        }
    }

    public void Import(IReadOnlyList<ImportedAccount> accounts)
    {
        if (Ledger.CanImport(accounts) && TryBeginOrder())
        {
            membership.Import(accounts);
        }
    }

    /// <summary>An order that leaves the credit limit as it is marks the key as a temporary one (FORMAT.md, rule 23).
    /// </summary>
    public void Reinvite(NewKey key, ISignatureScheme signatures)
    {
        if (Ledger.Find(key.Account) is not { IsManaged: true, IsClosed: false } account || !TryBeginOrder())
        {
            return;
        }

        Invariant.Holds(!membership.IsRotatingKey(account.Id), "a claim does not wait while the last view is durable");
        membership.RotateKey(key, signatures, isReinvitation: true);
        if (membership.IsRotatingKey(account.Id))
        {
            writer.UnixMs = clock.UnixMs;
            membership.Record(
                [Sign(new OperatorOrder.Limit(account.Id, account.CreditLimit))], "it is still unclaimed");
        }
    }

    public void RecordTime()
    {
        if (TryBeginOrder())
        {
            membership.Record([], "the operator finalized a period");
        }
    }

    private void Apply(int client, SignedRequest request, bool signatureHolds)
    {
        if (!gate.MayWrite)
        {
            Refuse(client, request.Token, Refusal.Recovering);
            return;
        }

        if (signatureHolds && request.Transfers is [.., var last])
        {
            clock.Paid(last.UnixMs);
        }

        writer.UnixMs = clock.UnixMs;
        switch (writer.Apply(client, request, signatureHolds))
        {
            case ApplyResult.Applied applied:
                roster[client].InstalledEpoch = request.Epoch;
                line.OnApplied(client, request.Epoch, applied.FirstIndex);
                log.Persist(applied.FirstIndex, applied.Blocks, applied.Hashes);
                context.Send(client, new FromBank.Receipt(
                    request.Token, request.Token, applied.FirstIndex, applied.Outcomes, applied.Hashes[^1])
                { BookedMs = applied.Blocks[0].BookedMs });
                context.Tell(new BankEvent.Ordered(applied.FirstIndex, request.Token, applied.Outcomes));
                if (request.Transfers.Any(static transfer => transfer.Terms is Setting.ApproveKey))
                {
                    membership.OnKeyApproved();
                }

                break;
            case ApplyResult.Recorded recorded:
                context.Send(client, new FromBank.Receipt(
                    request.Token, recorded.Token, recorded.FirstIndex, recorded.Outcomes, recorded.Head)
                { BookedMs = log.Read(recorded.FirstIndex).BookedMs });
                break;
            case ApplyResult.Refused refused:
                Refuse(client, request.Token, refused.Reason);
                break;
        }
    }

    /// <summary>Call it only for an order that would change the ledger: it ends the wait of an idle bank.</summary>
    private bool TryBeginOrder()
    {
        if (clock.IsUnconfirmed)
        {
            return false;
        }

        if (gate.State == GateState.Idle)
        {
            gate.Reports.WantWrite();
        }
        else if (gate.MayChangeView)
        {
            clock.Confirm(clock.UnixMs);
        }

        return gate.MayChangeView;
    }

    private OperatorBlock Sign(OperatorOrder order, int place = 0) =>
        writer.SignAt(order, place, context.State.SignOrder ?? throw new InvariantException("the host signs"));

    private void Refuse(int client, Token token, Refusal reason)
    {
        context.Send(client, new FromBank.Refused(token, reason));
        context.Tell(new BankEvent.Refused(client, token, reason));
    }
}
