using Microsoft.Win32.SafeHandles;

namespace Blockchain.Hosting.Terminal;

/// <summary>What kind of file standard input is.</summary>
public static class StandardInput
{
    /// <summary>Whether it is a redirected file, which can be read ahead without waiting for a writer.</summary>
    public static bool IsFile()
    {
        if (!Console.IsInputRedirected)
        {
            return false;
        }

        try
        {
            nint descriptor = OperatingSystem.IsWindows() ? WindowsConsole.Input : 0;
            using SafeFileHandle handle = new(descriptor, ownsHandle: false);
            using FileStream input = new(handle, FileAccess.Read, bufferSize: 0);
            return input.CanSeek;
        }
        catch (Exception error) when (error is IOException or ArgumentException or UnauthorizedAccessException)
        {
            // It is closed, and reading it reports that.
            return false;
        }
    }
}
