using Blockchain.Core.Bytes;

namespace Blockchain.Host.Files;

/// <summary>Turns what a platform reports about a disk into one line that names cause and remedy.</summary>
public static class StoreFaults
{
    private const int DiskFullWindows = unchecked((int)0x80070070);
    private const int NoSpace = 28;
    private const int ReadOnlyFileSystem = 30;
    private const int QuotaExceeded = 122;

    /// <summary>Refuses data that a later release wrote.</summary>
    /// <param name="evidence">What shows it, such as "format 3".</param>
    public static StoreFaultException Newer(string path, string evidence) =>
        new(NewerFormatException.Describe(path, evidence));

    /// <summary>Describes a failed access.</summary>
    public static StoreFaultException From(Exception fault, string path)
    {
        string cause = fault switch
        {
            UnauthorizedAccessException =>
                $"{path} cannot be written: access is denied. Fix the permissions, or specify another data folder.",
            { HResult: DiskFullWindows or NoSpace or QuotaExceeded } =>
                $"{path} cannot be written: the disk is full. Free some space and start again.",
            { HResult: ReadOnlyFileSystem } =>
                $"{path} cannot be written: its file system is read-only. Specify another data folder.",
            _ => $"{path} cannot be read or written: {fault.Message.TrimEnd('.')}. Check the disk, then start again.",
        };
        return new StoreFaultException(cause, fault);
    }

    /// <summary>Describes a system call that failed with an error number.</summary>
    public static StoreFaultException From(string call, string path, int error) => error switch
    {
        NoSpace or QuotaExceeded =>
            new StoreFaultException($"{path}: {call} failed: the disk is full. Free some space and start again."),
        _ => new StoreFaultException(
            $"{path}: {call} failed with error {error}. The latest writes may be lost; check the disk, then start "
                + "again."),
    };
}
