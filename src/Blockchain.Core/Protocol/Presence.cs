using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol;

/// <summary>A follower's place in the lock group.</summary>
/// <param name="Epoch">The view that admitted it.</param>
internal sealed record Seat(int Epoch, long SinceMs, bool Pipelines);

/// <summary>What the bank knows of a client beside its account; gone when the bank restarts.</summary>
internal sealed class Presence
{
    /// <summary>What it declared on its latest link; null before the first.</summary>
    public ProgramVersion? Version { get; set; }

    /// <summary>Since when it waits to join.</summary>
    public long AskedMs { get; set; }

    public long Incarnation { get; set; }

    /// <summary>The last join that was heard since the bank started.</summary>
    public (long Incarnation, long Attempt) Asked { get; set; }

    public string Endpoint { get; set; } = string.Empty;

    /// <summary>The incarnation that has joined since the bank started; 0 for none. A later one may have said hello
    /// already, but it is in no view until it joins (rule 11).</summary>
    public long JoinedIncarnation { get; set; }

    /// <summary>Whether its link came up while the account had no other, and has not said hello yet.</summary>
    public bool IsSoleNewLink { get; set; }

    /// <summary>Whether it gets only a follower's updates: it has said on its current link that it only follows, is in
    /// line, or has been dropped from a round.</summary>
    public bool IsIdle { get; set; }

    /// <summary>Whether its last heartbeat said that it awaits a turn, and it has not had one since.</summary>
    public bool AwaitsTurn { get; set; }

    /// <summary>The members that it last said its request was waiting for, and the bank's view at that time.</summary>
    public (int Epoch, IReadOnlyList<int> By)? Blocked { get; set; }

    /// <summary>The latest view in which it has had a turn.</summary>
    public int? TurnEpoch { get; set; }

    /// <summary>How it was last admitted, if that was as a follower. It counts only while it is a member.</summary>
    public Seat? Seat { get; set; }

    /// <summary>How many blocks it has reported or been sent on its current link; null before its hello.</summary>
    public long? KnownBlocks { get; set; }

    /// <summary>The view that its last heartbeat or request showed it to be in.</summary>
    public int InstalledEpoch { get; set; }

    /// <summary>By when its current link should have said hello; null once it has.</summary>
    public long? HelloDueMs { get; set; }

    public InstallProgress Progress { get; } = new();

    public void OnHeartbeat(ToBank.Heartbeat heartbeat)
    {
        InstalledEpoch = heartbeat.Epoch;
        OnSettled(heartbeat.Settled);

        // A heartbeat can cross the view that admits the client, or the receipt that ends its turn.
        bool isBeforeSeat = heartbeat.Epoch < Seat?.Epoch;
        AwaitsTurn = (isBeforeSeat && AwaitsTurn) || (heartbeat.AwaitsTurn && heartbeat.Epoch != TurnEpoch);
    }

    public void OnSettled(long count) => KnownBlocks = count > KnownBlocks ? count : KnownBlocks;

    /// <summary>Lets a client with any incarnation join next.</summary>
    public void ForgetIncarnations() => (Incarnation, JoinedIncarnation, Asked) = (0, 0, default);
}
