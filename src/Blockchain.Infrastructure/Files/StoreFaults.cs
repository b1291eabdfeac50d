using System.Runtime.InteropServices;
using Blockchain.Core.Bytes;

namespace Blockchain.Infrastructure.Files;

/// <summary>Turns what a platform reports about a disk into one line that names cause and remedy.</summary>
public static class StoreFaults
{
    private const int DiskFullWindows = unchecked((int)0x80070070);
    private const int QuotaExceededWindows = unchecked((int)0x8007050F);
    private const int SharingViolationWindows = unchecked((int)0x80070020);
    private const int NoSpace = 28;
    private const int ReadOnlyFileSystem = 30;
    private const int QuotaExceededLinux = 122;
    private const int QuotaExceededMac = 69;

    /// <summary>Refuses data that a later release wrote.</summary>
    /// <param name="evidence">What shows it, such as "format 3".</param>
    public static StoreFaultException Newer(string path, string evidence) =>
        new(NewerFormatException.Describe(path, evidence));

    /// <summary>Describes a failed access.</summary>
    public static StoreFaultException From(Exception fault, string path) => From(fault, path, HostPlatform.Current);

    internal static StoreFaultException From(Exception fault, string path, OSPlatform platform)
    {
        string cause = fault switch
        {
            UntrustedPathException => fault.Message,
            UnauthorizedAccessException when platform == OSPlatform.Windows =>
                $"{path} cannot be written: access is denied. Close any program that has it open, fix the "
                    + "permissions, or specify another data folder.",
            { HResult: SharingViolationWindows } =>
                $"{path} is in use by another program. Close that program, then try again.",
            UnauthorizedAccessException =>
                $"{path} cannot be written: access is denied. Fix the permissions, or specify another data folder.",
            _ when IsFull(fault.HResult, platform) =>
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
        _ when IsFull(error, HostPlatform.Current) =>
            new StoreFaultException($"{path}: {call} failed: the disk is full. Free some space and start again."),
        _ => new StoreFaultException(
            $"{path}: {call} failed with error {error}. The latest writes may be lost; check the disk, then start "
                + "again."),
    };

    private static bool IsFull(int error, OSPlatform platform) =>
        error is NoSpace or DiskFullWindows or QuotaExceededWindows
        || error == (platform == OSPlatform.OSX ? QuotaExceededMac : QuotaExceededLinux);
}
