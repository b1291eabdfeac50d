using System.Runtime.InteropServices;
using System.Text.RegularExpressions;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Tests.Platforms;

/// <summary>Renames on Windows, which fail while another program has the file open.</summary>
public sealed class SharingRetryTests
{
    private static readonly SharingRetry Windows = SharingRetry.Default with { Platform = OSPlatform.Windows };

    [Theory]
    [InlineData(0x80070005)]
    [InlineData(0x80070020)]
    public void Windows_retries_until_the_file_is_closed(uint error)
    {
        int attempts = 0;

        Windows.Run(() => _ = ++attempts < 3 ? throw new IOException("in use", (int)error) : 0);

        attempts.Should().Be(3);
    }

    [Theory]
    [InlineData("LINUX", 0x80070005)]
    [InlineData("OSX", 0x80070005)]
    [InlineData("WINDOWS", 0x80070070)]
    public void Other_errors_and_platforms_are_not_retried(string platform, uint error)
    {
        SharingRetry retry = Windows with { Platform = OSPlatform.Create(platform) };
        int attempts = 0;

        retry.Invoking(it => it.Run(() => throw new IOException($"attempt {++attempts}", (int)error)))
            .Should().Throw<IOException>().WithMessage("attempt 1");
    }

    [Fact]
    public void A_lasting_conflict_is_reported() =>
        (Windows with { Timeout = TimeSpan.Zero }).Invoking(it => it.Run(() => throw new UnauthorizedAccessException()))
            .Should().Throw<UnauthorizedAccessException>();

    // The lab renames only files that it has just unpacked, and cannot refer to Blockchain.Infrastructure.
    [Fact]
    public void Every_rename_is_retried() =>
        Repository.Files("src", "*.cs").Where(path => !path.StartsWith("src/Blockchain.Lab/", StringComparison.Ordinal))
            .Where(path => Path.GetFileName(path) != "FolderOwner.cs")
            .SelectMany(path => File.ReadLines(Repository.PathOf(path)))
            .Where(line => Regex.IsMatch(line, @"\b(File|Directory|FolderOwner)\.Move(Folder)?\("))
            .Should().NotBeEmpty().And.OnlyContain(line => line.Contains(".Run(() => "));
}
