using System.Runtime.InteropServices;
using System.Text;

namespace Blockchain.Infrastructure.Files;

/// <summary>The device and inode that a path names.</summary>
public readonly record struct FileIdentity(ulong Device, ulong Inode)
{
    private const int WorkingDirectory = -100; // AT_FDCWD in <fcntl.h>
    private const uint InodeField = 0x100; // STATX_INO in <linux/stat.h>
    private const uint BirthField = 0x800; // STATX_BTIME

    // FAT, exFAT, FUSE and network file systems may renumber a file that is open.
    private static readonly string[] StableFileSystems =
        ["apfs", "bcachefs", "btrfs", "ext2", "ext3", "ext4", "f2fs", "hfs", "overlay", "tmpfs", "xfs", "zfs"];

    /// <summary>Whether the files in a folder have an identity that lasts while they are open.</summary>
    public static bool IsStableIn(string folder)
    {
        try
        {
            return !OperatingSystem.IsBrowser() && (OperatingSystem.IsMacOS() || PinnedEntry.IsSupported)
                && Of(folder) is not null && StableFileSystems.Contains(new DriveInfo(folder).DriveFormat);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    /// <summary>Makes one <c>stat</c> call. It opens nothing, because closing any descriptor of a database would
    /// release SQLite's lock on it.</summary>
    /// <returns>Null if the path leads nowhere.</returns>
    public static FileIdentity? Of(string path)
    {
        byte[] name = Encoding.UTF8.GetBytes(path + '\0');
        if (OperatingSystem.IsLinux())
        {
            return LinuxStat(WorkingDirectory, name, flags: 0, InodeField, out LinuxStatus status) == 0
                ? new FileIdentity(status.Device, status.Inode)
                : null;
        }

        bool isIntel = RuntimeInformation.ProcessArchitecture == Architecture.X64;
        int result = isIntel ? IntelMacStat(name, out MacStatus mac) : MacStat(name, out mac);
        return result == 0 ? new FileIdentity(mac.Device, mac.Inode) : null;
    }

    /// <summary>A text that a file keeps through a reboot and a change of its owner, and that a copy of it lacks.
    /// </summary>
    /// <returns>Null if the file system has nothing of that kind.</returns>
    public static string? Lasting(string path)
    {
        if (OperatingSystem.IsWindows())
        {
            return $"{File.GetCreationTimeUtc(path).Ticks}";
        }

        if (!IsStableIn(Path.GetDirectoryName(path)!) || Of(path) is not { } file)
        {
            return null;
        }

        // A reboot may renumber devices, and Linux gives the inode of a deleted file to the next one.
        return OperatingSystem.IsLinux()
            && LinuxStat(WorkingDirectory, Encoding.UTF8.GetBytes(path + '\0'), 0, BirthField, out LinuxStatus at) == 0
            ? $"{file.Inode} {at.BirthSeconds}.{at.BirthNanoseconds:D9}"
            : $"{file.Inode}";
    }

    [DllImport("libc", EntryPoint = "statx")]
    private static extern int LinuxStat(int folder, byte[] path, int flags, uint mask, out LinuxStatus status);

    [DllImport("libc", EntryPoint = "stat")]
    private static extern int MacStat(byte[] path, out MacStatus status);

    [DllImport("libc", EntryPoint = "stat64")]
    private static extern int IntelMacStat(byte[] path, out MacStatus status);

    // struct statx in <linux/stat.h>, which is the same on every architecture.
    [StructLayout(LayoutKind.Explicit, Size = 256)]
    private readonly record struct LinuxStatus(
        [field: FieldOffset(32)] ulong Inode, // stx_ino
        [field: FieldOffset(80)] long BirthSeconds, // stx_btime
        [field: FieldOffset(88)] uint BirthNanoseconds,
        [field: FieldOffset(136)] ulong Device); // stx_dev_major and stx_dev_minor

    // struct stat in <sys/stat.h> with 64-bit inodes, which on Intel is struct stat64.
    [StructLayout(LayoutKind.Explicit, Size = 144)]
    private readonly record struct MacStatus(
        [field: FieldOffset(0)] uint Device, // st_dev
        [field: FieldOffset(8)] ulong Inode); // st_ino
}
