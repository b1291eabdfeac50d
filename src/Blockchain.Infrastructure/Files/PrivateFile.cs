using System.Runtime.Versioning;
using System.Security.AccessControl;
using System.Security.Principal;

namespace Blockchain.Infrastructure.Files;

/// <summary>Files that only their owner can read: keys, tokens, invitations, and what somebody typed.</summary>
public static class PrivateFile
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>Makes such a file, in the place of one that is there, and opens it for writing.</summary>
    public static FileStream Create(string path)
    {
        // Who could open the one before shall not read this one.
        FolderOwner.Delete(path);
        if (OperatingSystem.IsWindows())
        {
            return CreateOnWindows(path);
        }

        return FolderOwner.Open(path, FileMode.CreateNew, OpenOnUnix, OwnerOnly);
    }

    [UnsupportedOSPlatform("windows")]
    private static FileStream OpenOnUnix(string path, FileMode mode) => new(path, new FileStreamOptions
    {
        Mode = mode,
        Access = FileAccess.Write,
        UnixCreateMode = mode == FileMode.CreateNew ? OwnerOnly : null,
    });

    // What the folder grants to others does not hold for the file.
    [SupportedOSPlatform("windows")]
    private static FileStream CreateOnWindows(string path)
    {
        using WindowsIdentity owner = WindowsIdentity.GetCurrent();
        FileSecurity security = new();
        security.SetAccessRuleProtection(isProtected: true, preserveInheritance: false);
        security.AddAccessRule(
            new FileSystemAccessRule(owner.User!, FileSystemRights.FullControl, AccessControlType.Allow));
        return new FileInfo(path).Create(
            FileMode.CreateNew, FileSystemRights.FullControl, FileShare.None, bufferSize: 4_096, FileOptions.None,
            security);
    }
}
