using System.Collections.Immutable;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Core.Protocol.Client;

/// <summary>Validates and accepts the user's transfers, and reports what becomes of each.</summary>
internal sealed class TransferIntake
{
    private readonly ClientContext _context;

    // Why each transfer is given up, until its removal is on disk.
    private readonly Dictionary<TransferId, SubmitFault> _erasing = [];
    private readonly OrderedDictionary<TransferId, Transfer> _held = [];

    // The signers of the pending transfers that may not be in _marked yet.
    private readonly HashSet<int> _watched = [];

    // The transfers that were stored when the account paid from another device.
    private ImmutableHashSet<TransferId> _marked;
    private bool _hasCheckedAnchors;

    public TransferIntake(ClientContext context)
    {
        _context = context;
        _marked = context.State.Holds;
        foreach (Transfer transfer in AtomicBatch.WithoutFragments(context.State.Intents))
        {
            Intents.Restore(transfer);
            _watched.Add(transfer.Signer);
        }
    }

    /// <summary>The transfers that are accepted and not settled.</summary>
    public IntentBook Intents { get; } = new();

    /// <inheritdoc cref="ClientProcess.Held"/>
    public IReadOnlyCollection<Transfer> Held => [.. _held.Values];

    /// <inheritdoc cref="ClientProcess.AboutToBeHeld"/>
    public IEnumerable<Transfer> AboutToBeHeld => _hasCheckedAnchors && _marked.IsEmpty
        ? []
        : Intents.Transfers.Where(each => HoldOf(each.Id) != HoldState.None);

    private LedgerState Ledger => _context.Ledger;

    /// <summary>Drops the stored transfers that have settled, or that belong to an incomplete batch.</summary>
    public void Start()
    {
        // If another member has copied the id of one row, the rest of its batch can never be sent.
        IReadOnlyList<Transfer> stored = _context.State.Intents;
        HashSet<TransferTerms?> ended =
            [.. stored.Where(IsRecorded).Select(row => row.Terms).OfType<TransferTerms.Atomic>()];
        foreach (Transfer transfer in stored.Where(
            intent => IsRecorded(intent) || ended.Contains(intent.Terms) || !Intents.Contains(intent.Id)))
        {
            Intents.Settle(transfer.Id, out _);
            _context.Emit(new ClientOutput.ForgetIntent(transfer.Id));
        }
    }

    /// <summary>Holds the transfers that are <see cref="AboutToBeHeld"/>. Call it when a view is installed: only then
    /// does the chain have every earlier block, and every earlier request is void.</summary>
    public void Hold()
    {
        foreach (Transfer transfer in AboutToBeHeld)
        {
            Intents.Settle(transfer.Id, out _);
            _held.Add(transfer.Id, transfer);
            _context.Tell(new ClientEvent.Held(transfer) { State = HoldOf(transfer.Id) });
        }

        _hasCheckedAnchors = true;
    }

    public HoldState HoldOf(TransferId id)
    {
        if (_held.TryGetValue(id, out Transfer? held))
        {
            return held.Signer == _context.Id && !LacksAnchor(held) ? HoldState.PaidElsewhere : HoldState.OtherHistory;
        }

        return Intents.Find(id) is not { } pending ? HoldState.None
            : _marked.Contains(id) ? HoldState.Due
            : LacksAnchor(pending) ? HoldState.Unchecked
            : HoldState.None;
    }

    /// <summary>Makes a held transfer pending again, with the rest of its atomic batch.</summary>
    public void Send(TransferId id)
    {
        TransferId[] ids = HoldOf(id) == HoldState.PaidElsewhere ? BatchOf(_held[id], _held.Values) : [];
        foreach (TransferId each in ids)
        {
            _held.Remove(each, out Transfer? transfer);
            Intents.Resume(transfer!);
            _watched.Add(transfer!.Signer);
        }

        Mark(_marked.Except(ids));
    }

    public void Submit(ClientInput.Submit submit)
    {
        if ((submit.Terms is TransferTerms.Atomic ? SubmitFault.InvalidBatch : Validate(submit)) is { } fault)
        {
            Reject(submit.Id, fault);
        }
        else
        {
            Accept(TransferOf(submit), submit.IsStoredFirst);
        }
    }

    public void SubmitAll(IReadOnlyList<ClientInput.Submit> submits)
    {
        if (submits is [{ Terms: TransferTerms.Atomic }, ..])
        {
            SubmitAtomic(submits);
            return;
        }

        foreach (ClientInput.Submit submit in submits)
        {
            Submit(submit);
        }
    }

    /// <param name="stored">The result of <see cref="IntentBook.Persisted"/>.</param>
    public void OnPersisted(IReadOnlyList<Transfer> stored)
    {
        foreach (Transfer transfer in stored)
        {
            _watched.Add(transfer.Signer);
            _context.Tell(new ClientEvent.Accepted(transfer));
        }
    }

    /// <inheritdoc cref="IntentBook.Cancellable"/>
    public IReadOnlyList<TransferId> Cancellable(TransferId id) =>
        _held.TryGetValue(id, out Transfer? held) ? BatchOf(held, _held.Values) : Intents.Cancellable(id);

    /// <returns>The transfers that were cancelled; none if it is too late.</returns>
    public IReadOnlyList<TransferId> Cancel(TransferId id)
    {
        IReadOnlyList<TransferId> ids = Cancellable(id);
        Erase(ids, SubmitFault.Cancelled);
        return ids;
    }

    public void OnErased(IReadOnlyList<TransferId> ids)
    {
        foreach (TransferId id in ids)
        {
            Reject(id, _erasing.Remove(id, out SubmitFault reason) ? reason : SubmitFault.Cancelled);
        }
    }

    public void RejectAll(IEnumerable<TransferId> ids, SubmitFault fault)
    {
        foreach (TransferId id in ids)
        {
            Reject(id, fault);
        }
    }

    /// <summary>Takes any account's transfer as it settles.</summary>
    public void OnSettled(Block.Payment payment, long index, Hash hash)
    {
        if (Find(payment.Transfer.Id) is not { } own)
        {
            MarkIfPaidElsewhere(payment);
            return;
        }

        if (own.Signer != payment.Transfer.Signer)
        {
            // Another member has copied the id from a REQUEST, so the bank can never record this transfer.
            Erase(BatchOf(own, [.. Intents.Transfers, .. _held.Values]), SubmitFault.DuplicateId);
            return;
        }

        _held.Remove(own.Id);
        _marked = _marked.Remove(own.Id);
        if (Intents.Settle(own.Id, out bool isUntold) && isUntold)
        {
            _context.Tell(new ClientEvent.Accepted(payment.Transfer));
        }

        _context.Emit(new ClientOutput.ForgetIntent(own.Id));
        _context.Tell(new ClientEvent.Settled(index, hash, payment, Ledger.Find(own.Signer)!.Balance));
    }

    private static TransferId[] BatchOf(Transfer row, IEnumerable<Transfer> all) => row.Terms is TransferTerms.Atomic
        ? [.. all.Where(each => each.Terms == row.Terms).Select(each => each.Id)]
        : [row.Id];

    // This client keeps each of its own transfers until it has settled, so one that it lacks was entered elsewhere.
    private void MarkIfPaidElsewhere(Block.Payment unknown)
    {
        // A claim counts too: asking for the same bill again would have it paid twice.
        bool hasPaid = (unknown is { Outcome: Outcome.Success, Transfer.Terms: not Setting }
                || FailedCollection.IsMadeBy(unknown.Transfer, unknown.Outcome))
            && !_context.State.FinishedIntents.Contains(unknown.Transfer.Id);
        int signer = unknown.Transfer.Signer;
        if (hasPaid && !_context.Rules.HasFlag(ProtocolRules.NoHold) && _watched.Remove(signer))
        {
            // A number that this client had on another history may now be someone else's.
            Mark(_marked.Union(Intents.Stored.Where(id => Intents.Find(id)!.Signer == signer)));
        }
    }

    private void Mark(ImmutableHashSet<TransferId> ids)
    {
        if (ids.Count != _marked.Count)
        {
            _marked = ids;
            _context.Emit(new ClientOutput.StoreHolds(ids));
        }
    }

    private bool IsRecorded(Transfer transfer) => Ledger.TryFind(transfer.Id, out _, out _);

    private bool LacksAnchor(Transfer transfer) => _context.State.IntentAnchors is { } anchors
        && anchors.TryGetValue(transfer.Id, out BlockRef anchor) && !Ledger.Holds(anchor);

    private Transfer? Find(TransferId id) => Intents.Find(id) ?? _held.GetValueOrDefault(id);

    private void Erase(IReadOnlyList<TransferId> ids, SubmitFault reason)
    {
        foreach (TransferId each in ids)
        {
            Intents.Settle(each, out _);
            _held.Remove(each);
            _marked = _marked.Remove(each);
            _erasing[each] = reason;
        }

        if (ids.Count > 0)
        {
            _context.Emit(new ClientOutput.EraseIntents(ids));
        }
    }

    private void SubmitAtomic(IReadOnlyList<ClientInput.Submit> submits)
    {
        List<Transfer> rows = [.. submits.Select(TransferOf)];
        SubmitFault? fault = !AtomicBatch.IsWellFormed(rows) ? SubmitFault.InvalidBatch
            : rows.DistinctBy(row => row.Id).Count() < rows.Count ? SubmitFault.DuplicateId
            : Intents.Count + rows.Count > Limits.PendingTransfers ? SubmitFault.TooManyPending
            : submits.Select(Validate).FirstOrDefault(each => each is not null);
        rows.ForEach(fault is { } reason ? row => Reject(row.Id, reason) : row => Accept(row));
    }

    private void Accept(Transfer transfer, bool isStoredFirst = false) => _context.Emit(
        new ClientOutput.PersistIntent(Intents.Accept(transfer, isStoredFirst), transfer) { Anchor = Ledger.Anchor });

    private void Reject(TransferId id, SubmitFault fault) => _context.Tell(new ClientEvent.Rejected(id, fault));

    private Transfer TransferOf(ClientInput.Submit order) =>
        new(order.Id, order.From ?? _context.Id, order.To, order.Amount, order.Memo, order.UnixMs, order.PaymentKey)
        {
            Terms = order.Terms,
        };

    private SubmitFault? Validate(ClientInput.Submit submit) => submit switch
    {
        _ when _context.Account is null => SubmitFault.NoAccount,
        _ when _context.IsQuitting => SubmitFault.Stopped,
        { Terms: Setting, Amount.Minor: not 0 } or { Terms: not Setting, Amount.IsTransferable: false } =>
            SubmitFault.InvalidAmount,
        _ when submit.To == (submit.From ?? _context.Id) => SubmitFault.SelfTransfer,
        _ when Ledger.Format < submit.Terms?.Format => SubmitFault.OldFormat,
        _ when !HasParties(TransferOf(submit)) => SubmitFault.UnknownAccount,
        { Terms: Setting setting } when !CanEncode(setting) => SubmitFault.InvalidSetting,
        _ when !Fits(submit.Memo, Limits.MemoCharacters) || !Fits(submit.PaymentKey, Limits.PaymentKeyCharacters)
            || submit.UnixMs < 0 => SubmitFault.InvalidMemo,
        _ when Find(submit.Id) is not null || Ledger.TryFind(submit.Id, out _, out _) => SubmitFault.DuplicateId,
        _ when Intents.Count >= Limits.PendingTransfers => SubmitFault.TooManyPending,
        _ => null,
    };

    private bool HasParties(Transfer transfer) => transfer.Signer == _context.Id
        && Ledger.Find(transfer.From) is not null
        && (transfer.HasPayee ? Ledger.Find(transfer.To) is not null : transfer.To == Limits.Bank);

    private static bool CanEncode(Setting setting) => setting.Accounts.All(id => id >= 0) && setting switch
    {
        Setting.Allow allow => allow.Amount.Minor >= 0,
        Setting.EndClaim end => end.Amount.Minor >= 0,
        Setting.Guardians { Threshold: var threshold, Members.Length: var count } =>
            threshold is >= 0 and <= Limits.Guardians && count <= Limits.Guardians,
        Setting.DisplayName name => Fits(name.Text, Limits.DisplayNameCharacters),
        Setting.ApproveCorrection correction => correction.Remaining.Minor >= 0,
        _ => true,
    };

    private static bool Fits(string text, int limit) => Characters.ArePlain(text) && Characters.Count(text) <= limit;
}
