using System.Security.Cryptography;
using Blockchain.IntegrationTests.Faults;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests;

namespace Blockchain.IntegrationTests.Releases;

[Collection(ProcessFaults.Name)]
[Trait("Stage", "packages")]
public sealed class ReproducibleSiteTests
{
    [LongFact]
    public async Task A_copy_of_the_source_in_another_folder_builds_the_same_site()
    {
        using TempFolder folder = new();
        string copy = Directory.CreateDirectory(folder.Sub("another folder")).FullName;
        string script = """
            tar -C "$1" --exclude=bin --exclude=obj -cf - src scripts .editorconfig global.json LICENSE \
                Directory.Build.props Directory.Packages.props | tar -C "$2" -xf -
            for root; do sh -euc '. "$0"; need_browser' "$root/scripts/common.sh"; done
            """;
        Dictionary<string, string> environment = new() { ["MSBUILDDISABLENODEREUSE"] = "1" };

        await using ProcessRunner build =
            ProcessRunner.StartFile("sh", folder, environment, "-euc", script, "sh", Repository.PathOf(), copy);
        RunResult built = await build.WaitForExitAsync(TimeSpan.FromMinutes(15));

        built.ExitCode.Should().Be(0, "{0}", built);
        Digests(copy).Should().ContainMatch("*.wasm *").And.Equal(Digests(Repository.PathOf()));
    }

    private static IEnumerable<string> Digests(string root) =>
        from file in Directory.GetFiles(Path.Combine(root, "artifacts", "browser"), "*", SearchOption.AllDirectories)
        orderby file
        select $"{Path.GetRelativePath(root, file)} {Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(file)))}";
}
