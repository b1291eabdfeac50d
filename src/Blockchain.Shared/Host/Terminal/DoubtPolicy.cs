namespace Blockchain.Host.Terminal;

/// <summary>Decides what becomes of a doubt: input that has a valid reading, which may not be the one that its author
/// meant. A new doubt would stop jobs that pass <c>--strict</c>, so one may be added only where the result without
/// it is wrong.</summary>
/// <param name="IsStrict">Whether the command has <c>--strict</c>.</param>
internal readonly record struct DoubtPolicy(bool IsStrict, Attendance Attendance)
{
    public const string StrictOption = "--strict";

    public DoubtAction Action => (Attendance, IsStrict) switch
    {
        (Attendance.Confirmed, _) => DoubtAction.Warn,
        (_, true) => DoubtAction.Stop,
        (Attendance.Attended, _) => DoubtAction.Ask,
        _ => DoubtAction.Warn,
    };
}

/// <summary>Whether a person can answer a question. A script sends the number to its running client.</summary>
internal enum Attendance
{
    /// <summary>A script or an HTTP request.</summary>
    Unattended = 0,

    /// <summary>A terminal.</summary>
    Attended = 1,

    /// <summary>The person has already said yes.</summary>
    Confirmed = 2,
}

/// <summary>What a command does about its doubts.</summary>
internal enum DoubtAction
{
    /// <summary>Reports them as warnings, and gives the same result and exit code as without them.</summary>
    Warn,

    /// <summary>Shows what will be booked, and asks.</summary>
    Ask,

    /// <summary>Books nothing.</summary>
    Stop,
}
