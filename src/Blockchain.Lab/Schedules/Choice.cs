namespace Blockchain.Lab.Schedules;

/// <summary>What can happen next.</summary>
internal enum EventKind
{
    /// <summary>A client wants to enter.</summary>
    Want,

    /// <summary>It leaves.</summary>
    Leave,

    /// <summary>A message arrives.</summary>
    Deliver,

    /// <summary>A message arrives, and will arrive again.</summary>
    Repeat,

    /// <summary>A message is lost.</summary>
    Lose,

    /// <summary>Time passes for a client.</summary>
    Tick,

    /// <summary>A client ends for ever.</summary>
    Crash,

    /// <summary>A link has been down, and has lost every message in flight.</summary>
    Outage,

    /// <summary>A client sends money to another.</summary>
    Pay,

    /// <summary>A client is told to start the next snapshot.</summary>
    Snapshot,

    /// <summary>A client sends messages as it starts. This is never a choice.</summary>
    Start,
}

/// <summary>One decision of a schedule.</summary>
/// <param name="Client">Whom it happens to.</param>
/// <param name="From">Who sent the message; 0 when it is about none.</param>
/// <param name="Cause">Which choice of the schedule, from 0, has sent the message.</param>
/// <param name="Place">Which of all that it has sent, from 0.</param>
internal readonly record struct Choice(EventKind Kind, int Client, int From = 0, int Cause = 0, int Place = 0)
{
    /// <summary>The cause of messages that answer "init".</summary>
    public const int Start = -1;

    /// <summary>The length of a run of ticks; 1 for any other event.</summary>
    public int Ticks { get; init; } = 1;

    /// <summary>The recipient of a payment; 0 for any other event.</summary>
    public int To { get; init; }

    /// <summary>Whether it concerns one message.</summary>
    public bool HasMessage => Kind is EventKind.Deliver or EventKind.Repeat or EventKind.Lose;
}
