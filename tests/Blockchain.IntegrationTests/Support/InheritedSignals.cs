using System.ComponentModel;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Blockchain.IntegrationTests.Support;

/// <summary>
/// A shell without job control starts background jobs with SIGINT ignored, and every descendant inherits that.
/// Restoring the default in the test host lets tests interrupt their child processes however the run was started.
/// </summary>
internal static class InheritedSignals
{
    private const int Sigint = 2;
    private const nint DefaultHandler = 0;
    private const nint IgnoreHandler = 1;

    // More than struct sigaction needs on Linux and macOS. On both, its first word is the handler.
    private const int ActionWords = 64;

    [ModuleInitializer]
    internal static void RestoreSigint()
    {
        if (OperatingSystem.IsWindows())
        {
            return;
        }

        nint[] action = new nint[ActionWords];
        Check(SigAction(Sigint, null, action));
        if (action[0] == IgnoreHandler)
        {
            action[0] = DefaultHandler;
            Check(SigAction(Sigint, action, null));
        }
    }

    private static void Check(int result)
    {
        if (result != 0)
        {
            throw new Win32Exception(Marshal.GetLastPInvokeError(), "Cannot restore the default action of SIGINT.");
        }
    }

    [DllImport("libc", EntryPoint = "sigaction", SetLastError = true)]
    private static extern int SigAction(int signal, nint[]? action, [Out] nint[]? previous);
}
