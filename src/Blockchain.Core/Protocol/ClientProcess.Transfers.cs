using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol;

/// <content>The way of a payment: submitted, requested, applied by the bank, released (rules 2, 5, 6 and 8).</content>
public sealed partial class ClientProcess
{
    /// <summary>Whether a transfer is pending and its signature has provably never left this client.</summary>
    public bool CanCancel(TransferId id) => Phase != ClientPhase.Stopped && _intents.Cancellable(id).Count > 0;

    private void OnCancel(TransferId id)
    {
        IReadOnlyList<TransferId> ids = _intents.Cancellable(id);
        if (ids.Count == 0)
        {
            return;
        }

        foreach (TransferId each in ids)
        {
            _intents.Settle(each, out _);
        }

        Emit(new ClientOutput.EraseIntents(ids));
        if (_own is { } own && own.Transfers.Any(transfer => ids.Contains(transfer.Id)))
        {
            // The request keeps its place in every queue, and releases the lock as soon as it holds it.
            own.IsWithdrawn = true;
            if (own.HasEntered)
            {
                Ask(own);
            }
        }
    }

    private void OnErased(IReadOnlyList<TransferId> ids)
    {
        foreach (TransferId id in ids)
        {
            Tell(new ClientEvent.Rejected(id, SubmitFault.Cancelled));
        }
    }

    private void OnSubmit(ClientInput.Submit submit)
    {
        if ((submit.Terms is TransferTerms.Atomic ? SubmitFault.InvalidBatch : Refuse(submit)) is { } fault)
        {
            Tell(new ClientEvent.Rejected(submit.Id, fault));
            return;
        }

        Accept(TransferOf(submit));
    }

    private void OnSubmitAll(IReadOnlyList<ClientInput.Submit> submits)
    {
        if (submits is [{ Terms: TransferTerms.Atomic }, ..])
        {
            OnSubmitAtomic(submits);
            return;
        }

        foreach (ClientInput.Submit submit in submits)
        {
            OnSubmit(submit);
        }
    }

    private void OnSubmitAtomic(IReadOnlyList<ClientInput.Submit> submits)
    {
        List<Transfer> rows = [.. submits.Select(TransferOf)];
        SubmitFault? fault = !AtomicBatch.IsWellFormed(rows) ? SubmitFault.InvalidBatch
            : rows.DistinctBy(row => row.Id).Count() < rows.Count ? SubmitFault.DuplicateId
            : _intents.Count + rows.Count > Limits.PendingTransfers ? SubmitFault.TooManyPending
            : submits.Select(Refuse).FirstOrDefault(each => each is not null);
        rows.ForEach(fault is { } reason ? row => Tell(new ClientEvent.Rejected(row.Id, reason)) : Accept);
    }

    private void Accept(Transfer transfer) => Emit(new ClientOutput.PersistIntent(_intents.Accept(transfer), transfer));

    private Transfer TransferOf(ClientInput.Submit order) =>
        new(order.Id, Id, order.To, order.Amount, order.Memo, order.UnixMs, order.PaymentKey) { Terms = order.Terms };

    private SubmitFault? Refuse(ClientInput.Submit submit)
    {
        if (Id == 0 || Ledger.Find(Id) is null)
        {
            return SubmitFault.NoAccount;
        }

        if (_leaveWanted)
        {
            return SubmitFault.Stopped;
        }

        if (!submit.Amount.IsTransferable)
        {
            return SubmitFault.InvalidAmount;
        }

        if (submit.To == Id)
        {
            return SubmitFault.SelfTransfer;
        }

        if (submit.Terms is not null && Ledger.Format < Block.BookkeepingFormat)
        {
            return SubmitFault.OldFormat;
        }

        if (submit.Terms is TransferTerms.Withdrawal ? submit.To != Limits.Bank : Ledger.Find(submit.To) is null)
        {
            return SubmitFault.UnknownAccount;
        }

        if (!Characters.ArePlain(submit.Memo) || Characters.Count(submit.Memo) > Limits.MemoCharacters
            || !Characters.ArePlain(submit.PaymentKey)
            || Characters.Count(submit.PaymentKey) > Limits.PaymentKeyCharacters || submit.UnixMs < 0)
        {
            return SubmitFault.InvalidMemo;
        }

        if (_intents.Contains(submit.Id) || Ledger.TryFind(submit.Id, out _, out _))
        {
            return SubmitFault.DuplicateId;
        }

        return _intents.Count >= Limits.PendingTransfers ? SubmitFault.TooManyPending : null;
    }

    private void OnIntentsPersisted(long upTo)
    {
        foreach (Transfer transfer in _intents.Persisted(upTo))
        {
            Tell(new ClientEvent.Accepted(transfer));
        }
    }

    /// <summary>Rule 2: everything that waits goes into one request. It is signed and written to disk while the
    /// peers reply.</summary>
    private void TryRequest()
    {
        if (Phase != ClientPhase.Member || _mutex is null || _own is not null || _leaveWanted || !_intents.AnyWaiting)
        {
            return;
        }

        IReadOnlyList<Transfer> transfers = _intents.TakeBatch(Math.Min(_state.MaxBatch, Limits.RequestTransfers));
        Token token = _mutex.Request(transfers);
        Hash digest = SignedRequest.Digest(Ledger.LedgerId, View!.Epoch, token, transfers);
        _own = new OwnRequest(View.Epoch, token, transfers);
        _links!.Broadcast(Clock, new PeerMessage.Request(token, transfers), _nowMs);
        Emit(new ClientOutput.Sign(_own.Epoch, token, digest));
        Tell(new ClientEvent.Requested(token, transfers));
    }

    private void OnSigned(ClientInput.RequestSigned signed)
    {
        if (_own is { } own && own.Token == signed.Token && own.Epoch == signed.Epoch)
        {
            own.Signature = signed.Signature;
        }
    }

    /// <summary>Rule 5. The bank may be asked before the intents are on disk here: nobody has been told of them
    /// yet.</summary>
    private void TryEnter()
    {
        if (_own is not { HasEntered: false, Signature: not null } own || _mutex is not { IsFirst: true }
            || (!_mutex.IsGranted && _rules.HasFlag(ProtocolRules.Heard)) || Phase == ClientPhase.Installing)
        {
            return;
        }

        own.HasEntered = true;
        Tell(new ClientEvent.Entered(own.Token));
        Ask(own);
    }

    /// <summary>Rule 6: sends the same request again until it is answered or a new view makes it void.</summary>
    private void Ask(OwnRequest own)
    {
        own.AskedMs = _nowMs;
        if (own.IsWithdrawn)
        {
            _intents.WaitAgain(own.Transfers);
            Leave(own, null);
        }
        else if (_bank.IsUp)
        {
            _intents.MarkSent(own.Transfers);
            SendToBank(new ToBank.Apply(own.Signed()));
        }
    }

    private void OnReceipt(FromBank.Receipt receipt)
    {
        if (_own is not { HasEntered: true } own || own.Token != receipt.Token)
        {
            return;
        }

        if (receipt.RecordedToken != own.Token || receipt.Outcomes.Count != own.Transfers.Count)
        {
            // It was applied in an earlier view under another token; its blocks must be fetched.
            Leave(own, null);
            _catchUp.Hurry();
            return;
        }

        Applied applied = new(receipt.FirstIndex, receipt.Outcomes, own.Signature!.Value, receipt.Head)
        {
            BookedMs = receipt.BookedMs,
        };
        Insert(own.Epoch, own.Token, own.Transfers, applied);
        Leave(own, applied);
    }

    /// <summary>Rule 8: tells every member that the turn is over and what came of it.</summary>
    private void Leave(OwnRequest own, Applied? applied)
    {
        _own = null;
        _mutex!.Release();
        _links!.Broadcast(Clock, new PeerMessage.Release(own.Token, applied), _nowMs);
        Tell(new ClientEvent.Left(own.Token));
        TrySettle();
    }

    private void OnRefused(FromBank.Refused refused)
    {
        if (_own is not { HasEntered: true } own || own.Token != refused.Token)
        {
            return;
        }

        switch (refused.Reason)
        {
            case Refusal.Recovering or Refusal.ClockTooFar:
                // The request is repeated until a new view voids it: the bank makes one when it has recovered, and the
                // operator when a member that drives the clocks ahead is evicted.
                return;
            case Refusal.Epoch or Refusal.NotMember:
                // A new view is on its way; it voids this request and brings its transfers back.
                SendHeartbeat();
                return;
            case Refusal.Stale:
                Tell(new ClientEvent.Refused(own.Token, refused.Reason));
                _intents.WaitAgain(own.Transfers);
                Leave(own, null);
                return;
            default:
                Tell(new ClientEvent.Refused(own.Token, refused.Reason));
                Alarm(
                    Chain.SettledCount, Ledger.Head, default, null,
                    $"the bank permanently refused request {own.Token}: {refused.Reason}");
                return;
        }
    }

    private void Insert(int epoch, Token token, IReadOnlyList<Transfer> transfers, Applied applied)
    {
        Chain.Insert(
            Block.Payment.OfRequest(epoch, token, transfers, applied.Outcomes, applied.Signature, applied.BookedMs),
            applied.FirstIndex);
        if (Chain.Rehashed.Count > 0)
        {
            Tell(new ClientEvent.Reordered(token, applied.FirstIndex, Chain.Rehashed));
        }
    }
}
