using System.Runtime.InteropServices;

namespace Blockchain.Infrastructure.Files;

/// <summary>Retries a file operation while another program has the file open. Windows cannot rename over an open file,
/// or rename a folder that contains one, and virus scanners and indexers open files at any time.</summary>
public sealed record SharingRetry(OSPlatform Platform, TimeSpan Timeout)
{
    // A blocked rename is reported as "access denied", which cannot be told from a lack of permission.
    private const int AccessDenied = unchecked((int)0x80070005);
    private const int SharingViolation = unchecked((int)0x80070020);

    public static SharingRetry Default { get; } = new(HostPlatform.Current, TimeSpan.FromSeconds(5));

    /// <summary>Whether an open file may have caused the error.</summary>
    public bool IsConflict(Exception? error) =>
        Platform == OSPlatform.Windows && error?.HResult is AccessDenied or SharingViolation;

    /// <summary>Runs the operation. After the timeout, it throws what the last attempt threw.</summary>
    public void Run(Action operation)
    {
#pragma warning disable RS0030 // Only Windows has conflicts, so a tab never gets past the first attempt.
        if (!SpinWait.SpinUntil(Attempt, Timeout))
#pragma warning restore RS0030
        {
            operation();
        }

        bool Attempt()
        {
            try
            {
                operation();
                return true;
            }
            catch (Exception error) when (IsConflict(error))
            {
                return false;
            }
        }
    }
}
