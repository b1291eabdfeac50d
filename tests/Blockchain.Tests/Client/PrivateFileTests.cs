using System.Runtime.Versioning;
using System.Security.AccessControl;
using System.Security.Principal;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Tests.Client;

public sealed class PrivateFileTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Only_its_owner_can_read_it_though_everybody_could_read_the_one_before()
    {
        string path = Path.Combine(_folder.Path, "key.pem");
        File.WriteAllText(path, "for everybody");

        using (StreamWriter writer = new(PrivateFile.Create(path)))
        {
            writer.Write("for its owner");
        }

        File.ReadAllText(path).Should().Be("for its owner");
        if (OperatingSystem.IsWindows())
        {
            ReadersOf(path).Should().Equal(WindowsIdentity.GetCurrent().User!.Value);
        }
        else
        {
            File.GetUnixFileMode(path).Should().Be(UnixFileMode.UserRead | UnixFileMode.UserWrite);
        }
    }

    [SupportedOSPlatform("windows")]
    private static IEnumerable<string> ReadersOf(string path) => new FileInfo(path).GetAccessControl()
        .GetAccessRules(includeExplicit: true, includeInherited: true, typeof(SecurityIdentifier))
        .Cast<FileSystemAccessRule>().Select(rule => rule.IdentityReference.Value);
}
