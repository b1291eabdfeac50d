using System.Security.Cryptography;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Releases;

/// <summary><c>scripts/publish</c> in a small checkout, with a GitHub CLI that only prints its arguments.</summary>
public sealed class PublishTests : IDisposable
{
    private static readonly string[] Archives =
    [
        .. new[] { "linux-x64.tar.gz", "linux-arm64.tar.gz", "osx-arm64.tar.gz", "win-x64.zip" }
            .Select(each => $"blockchain-1.2.3-{each}"),
    ];

    private readonly TempFolder _checkout = new();

    public PublishTests()
    {
        Directory.CreateDirectory(_checkout.Sub("scripts"));
        Directory.CreateDirectory(Release(""));
        File.Copy(Repository.PathOf("scripts", "publish"), _checkout.Sub("scripts", "publish"));
        File.WriteAllText(
            _checkout.Sub("scripts", "common.sh"),
            File.ReadAllText(Repository.PathOf("scripts", "common.sh")) + "gh() { echo \"gh $*\"; }\n");
        File.WriteAllText(_checkout.Sub("Directory.Build.props"), "    <Version>1.2.3</Version>\n");
        foreach (string archive in Archives.Append("blockchain-1.2.2-win-x64.zip"))
        {
            File.WriteAllBytes(Release(archive), [1]);
            File.WriteAllText(
                Release($"{archive}.sha256"), $"{Convert.ToHexStringLower(SHA256.HashData([1]))}  {archive}\n");
        }
    }

    public void Dispose() => _checkout.Dispose();

    [UnixFact]
    public async Task The_archives_of_the_tagged_version_are_uploaded_with_their_checksums()
    {
        RunResult result = await PublishAsync("upload", "v1.2.3");

        result.ExitCode.Should().Be(0, result.ToString());
        result.Lines[^1].Should().StartWith("gh release create v1.2.3 --verify-tag ").And.NotContain("1.2.2")
            .And.EndWith(string.Join(' ', Archives.Select(each => $"{each} {each}.sha256")));
    }

    [UnixFact]
    public async Task Nothing_is_published_under_another_tag_or_with_a_damaged_or_missing_archive()
    {
        await ShouldRefuseAsync("build", "v1.2.4", "must be v1.2.3");
        await ShouldRefuseAsync("upload", "v1.2.2", "must be v1.2.3");
        File.WriteAllBytes(Release(Archives[^1]), [2]);
        await ShouldRefuseAsync("upload", "v1.2.3", Archives[^1]);
        File.Delete(Release(Archives[0]));
        await ShouldRefuseAsync("upload", "v1.2.3", Archives[0]);
    }

    private async Task ShouldRefuseAsync(string step, string tag, string cause)
    {
        RunResult result = await PublishAsync(step, tag);
        result.ExitCode.Should().Be(1);
        result.Errors.Should().Contain(cause);
        result.Output.Should().NotContain("gh release");
    }

    private string Release(string file) => _checkout.Sub("artifacts", "release", file);

    private async Task<RunResult> PublishAsync(string step, string tag)
    {
        await using ProcessRunner script =
            ProcessRunner.StartFile("sh", _checkout, new Dictionary<string, string>(), "scripts/publish", step, tag);
        return await script.WaitForExitAsync();
    }
}
