using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;

namespace Blockchain.Core.Protocol;

/// <summary>Validates and accepts the user's transfers, and reports what becomes of each.</summary>
internal sealed class TransferIntake
{
    private readonly ClientContext _context;

    // Collections that the bank has refused: with the view of their request, and then until their removal is on disk.
    private readonly Dictionary<TransferId, int> _refusedIn = [];
    private readonly HashSet<TransferId> _refused = [];

    public TransferIntake(ClientContext context)
    {
        _context = context;
        foreach (Transfer transfer in AtomicBatch.WithoutFragments(context.State.Intents))
        {
            Intents.Restore(transfer);
        }
    }

    /// <summary>The transfers that are accepted and not settled.</summary>
    public IntentBook Intents { get; } = new();

    /// <summary>The accounts that the bank last reported as suspended.</summary>
    public IReadOnlyList<int> Suspended { get; set; } = [];

    private LedgerState Ledger => _context.Ledger;

    /// <summary>Drops the stored transfers that have settled, or that belong to an incomplete batch.</summary>
    public void Start()
    {
        foreach (Transfer transfer in _context.State.Intents.Where(
            intent => Ledger.TryFind(intent.Id, out _, out _) || !Intents.Contains(intent.Id)))
        {
            Intents.Settle(transfer.Id, out _);
            _context.Emit(new ClientOutput.ForgetIntent(transfer.Id));
        }
    }

    public void Submit(ClientInput.Submit submit)
    {
        if ((submit.Terms is TransferTerms.Atomic ? SubmitFault.InvalidBatch : Validate(submit)) is { } fault)
        {
            Reject(submit.Id, fault);
        }
        else
        {
            Accept(TransferOf(submit));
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

    public void OnPersisted(long upTo)
    {
        foreach (Transfer transfer in Intents.Persisted(upTo))
        {
            _context.Tell(new ClientEvent.Accepted(transfer));
        }
    }

    /// <returns>The transfers that were cancelled; none if it is too late.</returns>
    public IReadOnlyList<TransferId> Cancel(TransferId id)
    {
        IReadOnlyList<TransferId> ids = Intents.Cancellable(id);
        Erase(ids);
        return ids;
    }

    public bool HasSuspendedPayer(Transfer transfer) =>
        transfer.Terms is TransferTerms.Collection && Suspended.Contains(transfer.From);

    /// <summary>Notes the collections for which the bank has refused a request.</summary>
    public void OnPayerSuspended(int epoch, IReadOnlyList<Transfer> request)
    {
        foreach (Transfer collection in request.Where(HasSuspendedPayer))
        {
            _refusedIn[collection.Id] = epoch;
        }
    }

    /// <summary>Gives them up once the chain has a later view. Until then the bank could still use the signed request,
    /// whatever it has said.</summary>
    public void DropRefused()
    {
        if (_refusedIn.Count == 0)
        {
            return;
        }

        TransferId[] ids = [.. _refusedIn.Where(each => each.Value < Ledger.Epoch).Select(each => each.Key)];
        Array.ForEach(ids, id => _refusedIn.Remove(id));
        ids = Array.FindAll(ids, Intents.Contains);
        _refused.UnionWith(ids);
        Erase(ids);
    }

    public void OnErased(IReadOnlyList<TransferId> ids)
    {
        foreach (TransferId id in ids)
        {
            Reject(id, _refused.Remove(id) ? SubmitFault.PayerSuspended : SubmitFault.Cancelled);
        }
    }

    public void RejectAll(IEnumerable<TransferId> ids, SubmitFault fault)
    {
        foreach (TransferId id in ids)
        {
            Reject(id, fault);
        }
    }

    public void OnSettled(Block.Payment payment, long index, Hash hash)
    {
        // Under an account number that is not proven yet, this may be another account's transfer with the same id.
        bool isForeign = _context.Account is null && _context.State.Intents is [var own, ..]
            && own.Signer != payment.Transfer.Signer;
        if (!isForeign && Intents.Settle(payment.Transfer.Id, out bool isUntold))
        {
            if (isUntold)
            {
                _context.Tell(new ClientEvent.Accepted(payment.Transfer));
            }

            _context.Emit(new ClientOutput.ForgetIntent(payment.Transfer.Id));
            _context.Tell(new ClientEvent.Settled(index, hash, payment, Ledger.Find(_context.Id)!.Balance));
        }
    }

    private void Erase(IReadOnlyList<TransferId> ids)
    {
        foreach (TransferId each in ids)
        {
            Intents.Settle(each, out _);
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
        rows.ForEach(fault is { } reason ? row => Reject(row.Id, reason) : Accept);
    }

    private void Accept(Transfer transfer) =>
        _context.Emit(new ClientOutput.PersistIntent(Intents.Accept(transfer), transfer));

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
        _ when Intents.Contains(submit.Id) || Ledger.TryFind(submit.Id, out _, out _) => SubmitFault.DuplicateId,
        _ when HasSuspendedPayer(TransferOf(submit)) => SubmitFault.PayerSuspended,
        _ when Intents.Count >= Limits.PendingTransfers => SubmitFault.TooManyPending,
        _ => null,
    };

    private bool HasParties(Transfer transfer) => transfer.Signer == _context.Id
        && Ledger.Find(transfer.From) is not null
        && (transfer.HasPayee ? Ledger.Find(transfer.To) is not null : transfer.To == Limits.Bank);

    private static bool CanEncode(Setting setting) => setting.Accounts.All(id => id >= 0) && setting switch
    {
        Setting.Allow allow => allow.Amount.Minor >= 0,
        Setting.Guardians { Threshold: var threshold, Members.Length: var count } =>
            threshold is >= 0 and <= Limits.Guardians && count <= Limits.Guardians,
        Setting.DisplayName name => Fits(name.Text, Limits.DisplayNameCharacters),
        Setting.ApproveCorrection correction => correction.Remaining.Minor >= 0,
        _ => true,
    };

    private static bool Fits(string text, int limit) => Characters.ArePlain(text) && Characters.Count(text) <= limit;
}
