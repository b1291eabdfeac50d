using Blockchain.Core.Bytes;
using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>Where a follower stands with the lock group, as the bank sees it.</summary>
internal enum FollowerState
{
    /// <summary>Not known to be a follower: it has no link, has not declared itself, or is an ordinary client.
    /// </summary>
    Away,

    /// <summary>Keeps the ledger, and wants no turn.</summary>
    Following,

    /// <summary>Waits for a round.</summary>
    InLine,

    /// <summary>Admitted to a round, and has not had its turn.</summary>
    Seated,

    /// <summary>Has had its turn, and is still in the view.</summary>
    Served,

    /// <summary>In the view and waiting at once, because it has restarted. Like any restarted member, it needs a new
    /// view now.</summary>
    Rejoining,
}

/// <summary>A follower's place in the lock group.</summary>
/// <param name="Epoch">The view that admitted it.</param>
internal sealed record Seat(int Epoch, long SinceMs, bool Pipelines);

/// <summary>One client's standing with the lock group. Only <see cref="FollowerLine"/> changes it.</summary>
internal sealed class Standing(bool isInView)
{
    private bool _isInView = isInView;
    private bool _isQueued;

    // Its latest turn, and the length of the ledger before it.
    private (int Epoch, long Blocks)? _turn;

    public FollowerState State { get; private set; }

    /// <summary>Whether it gets only a follower's paced updates while it is outside the view.</summary>
    public bool IsPaced { get; private set; }

    /// <summary>How it was last admitted, if that was as a follower. It is kept after the round, so that the follower
    /// is sent the blocks of the view that drops it.</summary>
    public Seat? Seat { get; private set; }

    /// <summary>Whether it has a transfer to pay, and has not had a turn in its view. Ordinary members report this too.
    /// </summary>
    public bool AwaitsTurn { get; private set; }

    /// <summary>The members that it last said its request was waiting for, and the bank's view at that time.</summary>
    public (int Epoch, IReadOnlyList<int> By)? Blocked { get; private set; }

    public bool HasUsedSeat => _turn?.Epoch >= Seat?.Epoch;

    public void Pace(bool isPaced)
    {
        IsPaced = isPaced;
        Update();
    }

    /// <param name="isQueued">Whether its join for a round is waiting.</param>
    public void Queue(bool isQueued)
    {
        _isQueued = isQueued;
        Update();
    }

    /// <summary>The next view admits it to a round.</summary>
    public void TakeSeat(Seat seat)
    {
        Invariant.Holds(_isQueued, "only a follower that has asked is seated");
        (Seat, _isInView, _isQueued, IsPaced, AwaitsTurn) = (seat, true, false, false, true);
        Update();
    }

    /// <summary>The next view answers a join that asked for no round.</summary>
    public void GiveUpSeat()
    {
        Seat = null;
        Update();
    }

    public void OnView(bool isMember)
    {
        Seat = isMember && !_isInView ? null : Seat;
        _isInView = isMember;
        Update();
    }

    public void OnHeartbeat(ToBank.Heartbeat heartbeat)
    {
        // A heartbeat can cross the view that admits the client, or the receipt that ends its turn.
        bool isBeforeSeat = heartbeat.Epoch < Seat?.Epoch;
        bool isBeforeReceipt = heartbeat.Epoch == _turn?.Epoch && heartbeat.Settled <= _turn.Value.Blocks;
        AwaitsTurn = (isBeforeSeat && AwaitsTurn) || (heartbeat.AwaitsTurn && !isBeforeReceipt);
    }

    public void OnBlocked(int epoch, IReadOnlyList<int> by) => Blocked = (epoch, by);

    /// <summary>The bank has applied its request.</summary>
    public void Serve(int epoch, long firstIndex)
    {
        (AwaitsTurn, _turn) = (false, (epoch, firstIndex));
        Update();
    }

    private static bool IsAllowed(FollowerState from, FollowerState to) => from == to || from switch
    {
        FollowerState.Away or FollowerState.Following => to is not (FollowerState.Seated or FollowerState.Served),
        FollowerState.InLine => to != FollowerState.Served,
        FollowerState.Seated => to != FollowerState.InLine,
        FollowerState.Served => to is not (FollowerState.InLine or FollowerState.Seated),
        _ => true,
    };

    private void Update()
    {
        FollowerState next = (_isQueued, _isInView) switch
        {
            (true, true) => FollowerState.Rejoining,
            (true, false) => FollowerState.InLine,
            (false, true) when Seat is not null => HasUsedSeat ? FollowerState.Served : FollowerState.Seated,
            _ => IsPaced ? FollowerState.Following : FollowerState.Away,
        };
        Invariant.Holds(IsAllowed(State, next), $"a follower does not go from {State} to {next}");
        State = next;
    }
}
