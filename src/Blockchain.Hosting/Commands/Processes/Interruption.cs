using System.Runtime.InteropServices;

namespace Blockchain.Hosting.Commands.Processes;

/// <summary>
/// Turns the signals that ask a process to stop into a cancelled token, so that everything is closed in order. A second
/// one ends the process at once, but for that of a closed terminal, which comes several times.
/// </summary>
public sealed class Interruption : IDisposable
{
    private static readonly TimeSpan ShutdownTimeout = TimeSpan.FromSeconds(30);
    private readonly TaskCompletionSource _finished = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly List<PosixSignalRegistration> _registrations = [];
    private int _signals;

    /// <summary>Starts to listen.</summary>
    public Interruption()
    {
        foreach (PosixSignal signal in (PosixSignal[])[PosixSignal.SIGINT, PosixSignal.SIGTERM, PosixSignal.SIGHUP])
        {
            _registrations.Add(PosixSignalRegistration.Create(
                signal, OperatingSystem.IsWindows() ? OnWindowsSignal : OnSignal));
        }
    }

    /// <summary>Cancelled when the process shall stop.</summary>
    public CancellationToken Token => _stop.Token;

    /// <summary>Whether a person pressed Ctrl-C, which ends with 130; a manager's SIGTERM is an ordinary end.</summary>
    public bool ByUser { get; private set; }

    /// <summary>The exit code of a process that was asked to stop and did.</summary>
    public int ExitCode => ByUser ? Infrastructure.ExitCode.Interrupted : Infrastructure.ExitCode.Done;

    /// <inheritdoc/>
    public void Dispose()
    {
        // First: on Windows, unregistering waits for a running handler.
        _finished.TrySetResult();
        _registrations.ForEach(registration => registration.Dispose());
        _stop.Dispose();
    }

    // When the console closes or the system shuts down, Windows ends the process as soon as the handler returns.
    internal void OnWindowsSignal(PosixSignalContext context)
    {
        if (context.Signal == PosixSignal.SIGINT)
        {
            OnSignal(context);
            return;
        }

        // Asynchronously, so that shutdown never reaches Dispose on the handler's own thread.
        context.Cancel = true;
        _ = _stop.CancelAsync();
        _finished.Task.Wait(ShutdownTimeout);
    }

    internal void OnSignal(PosixSignalContext context)
    {
        if (context.Signal != PosixSignal.SIGHUP && Interlocked.Increment(ref _signals) > 1)
        {
            return;
        }

        context.Cancel = true;
        ByUser |= context.Signal == PosixSignal.SIGINT;
        _stop.Cancel();
    }
}
