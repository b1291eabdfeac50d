using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Blockchain.Infrastructure.Files;

/// <summary>A file, folder or link on Linux, held by a descriptor, so that renaming or replacing it cannot redirect
/// later operations.</summary>
internal sealed class PinnedEntry : IDisposable
{
    private const int OpenPath = 0x200000, CloseOnExec = 0x80000, CreateExclusively = 0xc0, EmptyPath = 0x1000;
    private const int NotPermitted = 1, AccessDenied = 13, AlreadyExists = 17;
    private const int TypeMask = 0xf000, FolderType = 0x4000, LinkType = 0xa000;
    private const uint BasicStatus = 0x7ff;
    private readonly SafeFileHandle _handle;
    private readonly Status _status;

    private PinnedEntry(SafeFileHandle handle, Status status) => (_handle, _status) = (handle, status);

    /// <summary>Older C libraries lack statx.</summary>
    public static bool IsSupported => OperatingSystem.IsLinux()
        && NativeLibrary.TryGetExport(NativeLibrary.GetMainProgramHandle(), nameof(statx), out _);

    /// <summary>A path that leads to this very entry until it is disposed of.</summary>
    public string Path => $"/proc/self/fd/{_handle.DangerousGetHandle()}";

    public uint User => _status.User;

    public bool IsSymbolicLink => (_status.Mode & TypeMask) == LinkType;

    public bool IsHardLinked => (_status.Mode & TypeMask) != FolderType && _status.Links > 1;

    private static int NoFollow =>
        RuntimeInformation.ProcessArchitecture is Architecture.Arm64 or Architecture.Arm ? 0x8000 : 0x20000;

    /// <returns>Null if nothing is there.</returns>
    public static PinnedEntry? Open(string path, bool followsLink) =>
        From(open(path, OpenPath | CloseOnExec | (followsLink ? 0 : NoFollow), 0));

    /// <summary>The path, through this folder, of the entry with the same name as <paramref name="path"/>.</summary>
    public string Child(string path) => $"{Path}/{System.IO.Path.GetFileName(path)}";

    /// <returns>Null if the name is taken, even by a dangling link.</returns>
    public PinnedEntry? CreateFile(string path, UnixFileMode mode)
    {
        int descriptor = open(Child(path), CreateExclusively | CloseOnExec, (uint)mode);
        return IsCreated(descriptor, path) ? From(descriptor) : null;
    }

    /// <returns>False if the name is taken.</returns>
    public bool CreateFolder(string path, UnixFileMode mode) => IsCreated(mkdir(Child(path), (uint)mode), path);

    public bool TryCopyOwner(PinnedEntry from) =>
        fchownat(_handle, [0], from._status.User, from._status.Group, EmptyPath) == 0;

    public void Dispose() => _handle.Dispose();

    private static bool IsCreated(int result, string path) => (result < 0 ? Marshal.GetLastPInvokeError() : 0) switch
    {
        0 => true,
        AlreadyExists => false,
        NotPermitted or AccessDenied => throw new UnauthorizedAccessException($"Access to '{path}' is denied."),
        var error => throw new IOException($"{Marshal.GetPInvokeErrorMessage(error)}: '{path}'", error),
    };

    private static PinnedEntry? From(int descriptor)
    {
        SafeFileHandle? handle = descriptor < 0 ? null : new(descriptor, ownsHandle: true);
        if (handle is not null && statx(handle, [0], EmptyPath, BasicStatus, out Status status) == 0)
        {
            return new PinnedEntry(handle, status);
        }

        handle?.Dispose();
        return null;
    }

    /// <summary>Linux's <c>struct statx</c>, which is the same on every architecture.</summary>
    [StructLayout(LayoutKind.Explicit, Size = 256)]
    private readonly record struct Status(
        [field: FieldOffset(16)] uint Links, [field: FieldOffset(20)] uint User, [field: FieldOffset(24)] uint Group,
        [field: FieldOffset(28)] ushort Mode);

#pragma warning disable IDE1006 // The names are the platform's.
    [DllImport("libc", SetLastError = true, CharSet = CharSet.Ansi, BestFitMapping = false,
        ThrowOnUnmappableChar = true)]
    private static extern int open([MarshalAs(UnmanagedType.LPUTF8Str)] string path, int flags, uint mode);

    [DllImport("libc", SetLastError = true, CharSet = CharSet.Ansi, BestFitMapping = false,
        ThrowOnUnmappableChar = true)]
    private static extern int mkdir([MarshalAs(UnmanagedType.LPUTF8Str)] string path, uint mode);

    [DllImport("libc")]
    private static extern int statx(SafeFileHandle handle, byte[] path, int flags, uint mask, out Status status);

    [DllImport("libc")]
    private static extern int fchownat(SafeFileHandle handle, byte[] path, uint user, uint group, int flags);
#pragma warning restore IDE1006
}
