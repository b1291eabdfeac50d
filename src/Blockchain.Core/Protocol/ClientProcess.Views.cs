using Blockchain.Core.Bytes;
using Blockchain.Core.Exclusion;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol;

/// <content>Joining and views: rules 9 to 12 and 14.</content>
public sealed partial class ClientProcess
{
    private void OnJoined(JoinAccepted answer)
    {
        _joinInFlight = false;
        if (Phase != ClientPhase.Joining || answer.Incarnation != _state.Incarnation)
        {
            return;
        }

        if (Ledger.Count > 0 && (answer.Ledger != Ledger.LedgerId || answer.BankKey != Ledger.BankKey))
        {
            Alarm(
                0, Ledger.LedgerId, answer.Ledger, null,
                "this client's chain belongs to another bank; use another name or data folder");
            return;
        }

        if (answer.View.Epoch < (_target?.Epoch ?? View?.Epoch ?? 0))
        {
            // Evicted again before the answer came.
            _nextJoinMs = _nowMs + JoinRetryMs;
            return;
        }

        Id = answer.Id;
        _bank.SetLease(answer.LeaseMs);
        if (!answer.View.Members.Any(member => member.Id == Id))
        {
            // The account is open. Its number lets this client open its link, and only a client with a link becomes a
            // member.
            Join();
            return;
        }

        _joinedEpoch = answer.View.Epoch;
        _saidUnreachable = false;
        Phase = ClientPhase.Installing;
        OnView(answer.View, string.Empty);
    }

    private void OnJoinFailed(JoinRefusal? reason)
    {
        _joinInFlight = false;
        _nextJoinMs = _nowMs + JoinRetryMs;
        if (Phase != ClientPhase.Joining)
        {
            return;
        }

        switch (reason)
        {
            case null when !_saidUnreachable:
                _saidUnreachable = true;
                Tell(new ClientEvent.BankUnreachable());
                break;
            case null or JoinRefusal.Repeated or JoinRefusal.Recovering or JoinRefusal.Full:
                break;
            default:
                Phase = ClientPhase.Stopped;
                Tell(new ClientEvent.JoinRefused(reason.Value));
                break;
        }
    }

    private void OnBankMessage(FromBank message)
    {
        _bank.Heard();
        switch (message)
        {
            case FromBank.NewView view:
                OnView(view.View, view.Cause);
                break;
            case FromBank.Receipt receipt:
                OnReceipt(receipt);
                break;
            case FromBank.Refused refused:
                OnRefused(refused);
                break;
            case FromBank.Durable durable:
                ForgetLostView(durable.Index);
                OnDurable(durable.Index, durable.Hash);
                break;
            case FromBank.Signed signed:
                OnCheckpoint(signed.Checkpoint);
                break;
            case FromBank.Query:
                // The host answers queries.
                break;
            case FromBank.Relayed relayed:
                OnFrame(relayed.Frame);
                break;
            default:
                throw new InvariantException("the messages of the bank are closed");
        }
    }

    private void OnView(ViewInfo view, string cause)
    {
        if (view.Epoch < _joinedEpoch || view.Epoch < (_target?.Epoch ?? View?.Epoch ?? 0))
        {
            // Rule 11: the view is older than the join of this life.
            return;
        }

        if (IsOfAnotherLife(view))
        {
            if (Phase != ClientPhase.Joining)
            {
                OnEvicted(view);
            }

            return;
        }

        if (view.Epoch == View?.Epoch && Phase != ClientPhase.Installing)
        {
            OnSameView(view);
            return;
        }

        _catchUp.Learn(view.Index, view.Hash);
        if (!view.Members.Any(member => member.Id == Id))
        {
            OnEvicted(view);
            return;
        }

        StopTakingPart();
        _target = view;
        _targetCause = cause;
        Phase = Phase == ClientPhase.Leaving ? ClientPhase.Leaving : ClientPhase.Installing;
    }

    /// <summary>Rule 11: two lives of one client, such as a folder and its copy in use at once, cannot both be in a
    /// view. The earlier one sees the other's address in its place, joins again, and is told that it is
    /// superseded.</summary>
    private bool IsOfAnotherLife(ViewInfo view) => _rules.HasFlag(ProtocolRules.Rejoin) && view.Members.Any(
        member => member.Id == Id && member.Endpoint.Length > 0 && member.Endpoint != _state.Endpoint);

    /// <summary>The view announced again: a member may have another address.</summary>
    private void OnSameView(ViewInfo view)
    {
        View = view;
        if (_mutex is not null)
        {
            Connect();
        }
    }

    private void OnEvicted(ViewInfo view)
    {
        View = view;
        JoinAgain();
        Tell(new ClientEvent.Evicted(view.Epoch));
    }

    /// <summary>Rule 14: the bank asks who joins for the blocks that it lost. A client that only dialled again would
    /// keep them for itself.</summary>
    private void OnForgotten()
    {
        if (Phase is ClientPhase.Member or ClientPhase.Installing)
        {
            JoinAgain();
        }
    }

    /// <summary>A view that was announced but never settled here may have been lost in a restore. The bank then uses
    /// its number again, so remembering it would make this client ignore the new views.</summary>
    private void ForgetLostView(long durableIndex)
    {
        if (_viewBeforeLink is { } view && view == (_target ?? View) && view.Index > durableIndex && !HasRow(view))
        {
            JoinAgain();
            View = View is { } earlier && HasRow(earlier) ? earlier : null;
            _joinedEpoch = int.MaxValue;
        }

        _viewBeforeLink = null;
    }

    private void JoinAgain()
    {
        StopTakingPart();
        _target = null;
        Emit(new ClientOutput.Connect([]));
        if (Phase != ClientPhase.Leaving)
        {
            Phase = ClientPhase.Joining;
            _nextJoinMs = _nowMs;
        }
    }

    /// <summary>A later view exists, so nothing of the old one counts any more.</summary>
    private void StopTakingPart()
    {
        _mutex = null;
        _links = null;
        _own = null;
        _intents.WaitAgain();
    }

    /// <summary>Rule 10: a view is installed once its row is settled here.</summary>
    private void TryInstall()
    {
        if (_target is not { } view || (!HasRow(view) && _rules.HasFlag(ProtocolRules.Catchup)))
        {
            if (_target is not null)
            {
                _catchUp.Hurry();
            }

            return;
        }

        if (Chain.SettledCount > view.Index && Ledger.HashAt(view.Index) != view.Hash)
        {
            Alarm(
                view.Index, Ledger.HashAt(view.Index), view.Hash, _checkpoint,
                $"the bank's view {view.Epoch} is based on a different ledger from the one settled here");
            return;
        }

        Install(view);
    }

    private bool HasRow(ViewInfo view) => Chain.SettledCount > view.Index;

    private void Install(ViewInfo view)
    {
        _target = null;
        View = view;
        _clock.Begin(view.Clock);
        Chain.DropBefore(view.Epoch);
        int[] others = [.. view.Members.Select(member => member.Id).Where(id => id != Id)];
        _mutex = new LamportMutex(Id, others, _clock);
        _links = new LinkSet(view.Epoch, Id, others, _connected, _catchUp.DelayMs, Emit, _rules);
        if (Phase != ClientPhase.Leaving)
        {
            Phase = ClientPhase.Member;
        }

        Connect();
        Tell(new ClientEvent.Installed(view, _targetCause));
        for (int i = _earlyFrames.Count; i > 0; i--)
        {
            Frame early = _earlyFrames.Dequeue();
            _earlyBytes -= early.Message.Weight;
            OnFrame(early);
        }
    }

    private void Connect() =>
        Emit(new ClientOutput.Connect([.. View!.Members.Where(member => member.Id != Id)]));
}
