using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Client;

/// <summary>Sends a client's joins, one at a time. A follower asks for the lock group on its link, where it can wait
/// without a timeout. Every other join goes over HTTP, as does the first after a lost link or a refusal: that join can
/// prove a fork, and its answer gives the reason.</summary>
internal sealed class JoinSender(ClientContext context, Replica replica, BankMonitor bank, Pipelining pipelining)
{
    private JoinAccepted? _accepted;
    private ToBank.Join? _onLink;
    private bool _isCalling;
    private long _attempts;

    public bool IsInFlight => _isCalling || _onLink is not null;

    public void Send(bool wantsLock)
    {
        ClientState state = context.State;
        bool pipelines = wantsLock && pipelining.IsWanted;
        if (state.Follows && wantsLock && _accepted is not null && bank.IsUp)
        {
            _onLink = new ToBank.Join(state.Incarnation, ++_attempts, replica.Chain.SettledCount, pipelines);
            context.SendToBank(_onLink);
            return;
        }

        _isCalling = true;
        JoinRequest request = new(
            state.Name, state.PublicKey, state.Incarnation, ++_attempts, state.Endpoint, replica.Checkpoint);
        context.Emit(new ClientOutput.Join(
            request with { Follows = !wantsLock, Pipelines = pipelines, KeyHandovers = state.KeyHandovers }));
    }

    /// <summary>Repeats an unanswered join on the link.</summary>
    public void Repeat()
    {
        if (_onLink is not null)
        {
            context.SendToBank(_onLink);
        }
    }

    /// <param name="answer">Null if the call failed.</param>
    public void OnCallEnded(JoinAccepted? answer) => (_isCalling, _accepted) = (false, answer);

    /// <returns>The same as an answer over HTTP; null if it does not answer the join in flight.</returns>
    public JoinAccepted? Take(FromBank.Admitted admitted) =>
        TryEnd(admitted.Incarnation, admitted.Attempt) && _accepted is { } earlier
            ? earlier with { View = admitted.View }
            : null;

    public void Take(FromBank.Declined declined)
    {
        if (TryEnd(declined.Incarnation, declined.Attempt))
        {
            _accepted = null;
        }
    }

    public void OnBankDisconnected() => (_onLink, _accepted) = (null, null);

    private bool TryEnd(long incarnation, long attempt)
    {
        bool isAnswer = (_onLink?.Incarnation, _onLink?.Attempt) == (incarnation, attempt);
        _onLink = isAnswer ? null : _onLink;
        return isAnswer;
    }
}
