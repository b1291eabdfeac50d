using System.Diagnostics;

namespace Blockchain.Lab.Programs;

/// <summary>Keeps one thread from starting a process while another writes a student's file. Between fork and exec, the
/// child holds every open file, and Linux refuses to run a file that is open for writing ("Text file busy").</summary>
internal static class ForkLock
{
    private static readonly ReaderWriterLockSlim Gate = new();

    /// <summary>Starts a process. Several threads may do so at once.</summary>
    public static Process Start(ProcessStartInfo start)
    {
        Gate.EnterReadLock();
        try
        {
            return Process.Start(start)!;
        }
        finally
        {
            Gate.ExitReadLock();
        }
    }

    /// <summary>Creates a file that may be run later, if only after a build makes it executable.</summary>
    public static void CreateFile(string path, Action<Stream> write)
    {
        Gate.EnterWriteLock();
        try
        {
            using FileStream file = new(path, FileMode.CreateNew);
            write(file);
        }
        finally
        {
            Gate.ExitWriteLock();
        }
    }
}
