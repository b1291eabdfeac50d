using Blockchain.Core.Messages;

namespace Blockchain.Core.Protocol.Bank;

/// <summary>What the bank knows of a client beside its account; gone when the bank restarts.</summary>
internal sealed class Presence(bool isMember, int maxLag)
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

    public Standing Standing { get; } = new(isMember);

    /// <summary>How many blocks it has reported or been sent on its current link; null before its hello.</summary>
    public long? KnownBlocks { get; set; }

    /// <summary>The view that its last heartbeat or request showed it to be in.</summary>
    public int InstalledEpoch { get; set; }

    /// <summary>By when its current link should have said hello; null once it has.</summary>
    public long? HelloDueMs { get; set; }

    public InstallProgress Progress { get; } = new();

    public Backlog Backlog { get; private set; } = new(maxLag);

    /// <summary>Forgets what the previous link reported: this one may belong to a client with another chain.</summary>
    public void OnNewLink()
    {
        (KnownBlocks, Backlog) = (null, new Backlog(maxLag));
        Progress.Restart();
    }

    public void OnHeartbeat(ToBank.Heartbeat heartbeat)
    {
        InstalledEpoch = heartbeat.Epoch;
        OnSettled(heartbeat.Settled);
    }

    public void OnSettled(long count) => KnownBlocks = count > KnownBlocks ? count : KnownBlocks;

    /// <summary>Lets a client with any incarnation join next.</summary>
    public void ForgetIncarnations() => (Incarnation, JoinedIncarnation, Asked) = (0, 0, default);
}
