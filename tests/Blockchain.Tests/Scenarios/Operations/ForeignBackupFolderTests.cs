using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using Blockchain.Client.Backup;
using Blockchain.Infrastructure;

namespace Blockchain.Tests.Scenarios.Operations;

[SupportedOSPlatform("linux")]
public sealed class ForeignBackupFolderTests
{
    private const uint Nobody = 65534;

    [LinuxRootFact]
    public async Task A_writable_folder_of_another_user_is_refused_because_it_cannot_be_made_private()
    {
        using TemporaryFolder folder = new();
        File.SetUnixFileMode(folder.Path, (UnixFileMode)0b111_111_111);
        Task backup;

        // This affects only the current thread, on which the backup runs until it first waits.
        _ = SetFileSystemUser(Nobody);
        try
        {
            backup = BackupFolder.CreateAsync(folder.Path, () => throw new InvalidOperationException("not private"));
        }
        finally
        {
            _ = SetFileSystemUser(0);
        }

        (await Assert.ThrowsAsync<CliException>(() => backup)).Message.Should().Contain("cannot be made private");
        Directory.GetFileSystemEntries(folder.Path).Should().BeEmpty();
    }

    [DllImport("libc", EntryPoint = "setfsuid")]
    private static extern int SetFileSystemUser(uint user);

    private sealed class LinuxRootFactAttribute : SlowFactAttribute
    {
        public LinuxRootFactAttribute() => Skip = OperatingSystem.IsLinux() && Environment.IsPrivilegedProcess
            ? null
            : "acting as another user needs root on Linux";
    }
}
