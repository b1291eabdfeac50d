using System.Runtime.InteropServices;
using System.Runtime.Versioning;

namespace Blockchain.Cli;

/// <summary>How many files the system lets this process open. With too few, the runtime finds parts of the program
/// missing that are there.</summary>
internal static class OpenFiles
{
    /// <summary>A client with a few links needs about 150.</summary>
    private const ulong Needed = 256;

    /// <summary>OPEN_MAX, above which macOS can reject a soft limit.</summary>
    private const ulong MacOpenMax = 10_240;

    /// <summary>Raises the limit as far as allowed.</summary>
    /// <returns>The limit if it is still too low; otherwise null.</returns>
    public static ulong? RaiseAndCheck() =>
        !OperatingSystem.IsWindows() && Raise() is { } limit && limit < Needed ? limit : null;

    /// <summary>Says what is too low.</summary>
    /// <returns>The exit code for a command that failed.</returns>
    public static int Refuse(ulong limit)
    {
        Console.Error.WriteLine(
            $"blockchain: only {limit} files may be open at once, and {Needed} are needed. Raise the limit with "
                + "'ulimit -n 1024', and start again.");
        return 1;
    }

    // The JIT runtime raises the soft limit at startup, but Native AOT does not. A bank needs more than 1,024.
    [UnsupportedOSPlatform("windows")]
    private static ulong? Raise()
    {
        int resource = OperatingSystem.IsLinux() ? 7 : 8;
        if (getrlimit(resource, out Limit limit) != 0)
        {
            return null;
        }

        Limit raised = new(OperatingSystem.IsLinux() ? limit.Most : Math.Min(limit.Most, MacOpenMax), limit.Most);
        return raised.Current > limit.Current && setrlimit(resource, in raised) == 0 ? raised.Current : limit.Current;
    }

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Limit(ulong Current, ulong Most);

#pragma warning disable IDE1006 // The name is the platform's.
    [DllImport("libc")]
    private static extern int getrlimit(int resource, out Limit limit);

    [DllImport("libc")]
    private static extern int setrlimit(int resource, in Limit limit);
#pragma warning restore IDE1006
}
