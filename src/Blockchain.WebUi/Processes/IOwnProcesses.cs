namespace Blockchain.WebUi.Processes;

/// <summary>How a process of one's own is.</summary>
public enum ProcessState
{
    /// <summary>It runs.</summary>
    Running,

    /// <summary>It stands still, with everything that it knows.</summary>
    Paused,

    /// <summary>It does not run.</summary>
    Ended,
}

/// <summary>A bank or client that whoever serves the page has started, and may therefore steer.</summary>
/// <param name="Number">Its number, 0 for the bank.</param>
public sealed record OwnProcess(string Name, int Number, ProcessState State)
{
    /// <summary>Whether it can be paused and killed. A client in the web UI's own process cannot.</summary>
    public bool CanStop { get; init; } = true;
}

/// <summary>
/// The processes that the page may steer. What it asks for goes to their standard input or is a signal, so no port is
/// opened on which others could pay. What cannot be done is an <see cref="OwnProcessException"/>.
/// </summary>
public interface IOwnProcesses
{
    /// <summary>All, by number.</summary>
    IReadOnlyList<OwnProcess> All { get; }

    /// <summary>Whether processes can be paused on this system.</summary>
    bool CanPause { get; }

    /// <summary>Has a client pay and waits for the outcome.</summary>
    /// <returns>The outcome in words.</returns>
    Task<string> PayAsync(string name, int to, string amount, string memo, CancellationToken cancel);

    /// <summary>Ends a process without a warning.</summary>
    Task KillAsync(string name);

    /// <summary>Makes a process stand still.</summary>
    Task PauseAsync(string name);

    /// <summary>Lets a process go on that stands still.</summary>
    Task ResumeAsync(string name);

    /// <summary>Starts a process that has ended, or a client of a new name.</summary>
    Task StartAsync(string name, CancellationToken cancel);
}

/// <summary>A process cannot do what the page asks for.</summary>
/// <param name="message">Why, in a sentence for the user.</param>
/// <param name="inner">What went wrong.</param>
public sealed class OwnProcessException(string message, Exception inner) : Exception(message, inner);
