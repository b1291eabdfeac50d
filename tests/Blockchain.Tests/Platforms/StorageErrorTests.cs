using System.Runtime.InteropServices;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Tests.Platforms;

/// <summary>Error numbers and flushing, which differ between platforms.</summary>
public sealed class StorageErrorTests
{
    [Theory]
    [InlineData("LINUX", 122, "the disk is full")]
    [InlineData("LINUX", 69, "Check the disk")]
    [InlineData("OSX", 69, "the disk is full")]
    [InlineData("OSX", 122, "Check the disk")]
    [InlineData("OSX", 28, "the disk is full")]
    [InlineData("WINDOWS", 0x8007050F, "the disk is full")]
    [InlineData("WINDOWS", 0x80070020, "in use by another program")]
    public void An_error_number_is_read_as_its_platform_means_it(string platform, long error, string expected) =>
        StoreFaults.From(new IOException("failed", unchecked((int)error)), "file", OSPlatform.Create(platform))
            .Message.Should().Contain(expected);

    [Fact]
    public void On_Windows_denied_access_may_mean_an_open_file() =>
        StoreFaults.From(new UnauthorizedAccessException(), "file", OSPlatform.Windows)
            .Message.Should().Contain("Close any program that has it open");

    [Fact]
    public void On_Windows_a_rename_is_flushed_through_the_file() =>
        FlushMissingFile(OSPlatform.Windows).Should().BeOfType<StoreFaultException>();

    [UnixTheory("way to flush a folder")]
    [InlineData("OSX")]
    [InlineData("LINUX")]
    public void Elsewhere_a_rename_is_flushed_through_the_folder(string platform) =>
        FlushMissingFile(OSPlatform.Create(platform)).Should().BeNull();

    // Only the flush of a file needs that file to exist.
    private static Exception? FlushMissingFile(OSPlatform platform)
    {
        using TemporaryFolder folder = new();
        SharingRetry retry = new(platform, TimeSpan.Zero);

        DurableFile.Replace(folder.File("key"), "new"u8, isPrivate: true, retry);

        File.ReadAllText(folder.File("key")).Should().Be("new");
        return Record.Exception(() => DurableFile.FlushRename(folder.File("other"), retry));
    }
}
