using System.Runtime.InteropServices;
using System.Runtime.Versioning;

namespace Blockchain.Hosting.Commands.Processes;

/// <summary>Ctrl-Z, where the prompt takes all keys and the terminal sends no signal for it.</summary>
[UnsupportedOSPlatform("windows")]
public static class Suspension
{
    private const int StandardInput = 0;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    /// <summary>Stops this process and all of its job, as the terminal would, until the shell continues it at the
    /// terminal: <c>bg</c> alone does not help a program that wants to read keys. Without a shell that could continue
    /// it, the system stops nothing, and this returns after a second.</summary>
    public static void Suspend()
    {
        do
        {
            Stop();
        }
        while (tcgetpgrp(StandardInput) is > 0 and var foreground && foreground != getpgrp());
    }

    private static void Stop()
    {
        using ManualResetEventSlim continued = new();
        using PosixSignalRegistration registration = PosixSignalRegistration.Create(
            PosixSignal.SIGCONT, _ => continued.Set());
        int stop = OperatingSystem.IsLinux() ? 20 : 18;
        _ = kill(0, stop);
        continued.Wait(Patience);
    }

#pragma warning disable IDE1006 // The name is the platform's.
    [DllImport("libc")]
    private static extern int kill(int process, int signal);

    [DllImport("libc")]
    private static extern int tcgetpgrp(int terminal);

    [DllImport("libc")]
    private static extern int getpgrp();
#pragma warning restore IDE1006
}
