using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Releases;

public sealed class CachedBuildTests
{
    [Theory]
    [InlineData("program")]
    [InlineData("SHA256SUMS")]
    public async Task A_build_is_reused_unless_a_file_is_truncated_or_missing(string file)
    {
        using TempFolder cache = new();
        int builds = 0;

        (await EnsureAsync()).Should().Be("build 1");
        (await EnsureAsync()).Should().Be("build 1");
        File.WriteAllText(cache.Sub("entry", file), "");
        (await EnsureAsync()).Should().Be("build 2");
        File.Delete(cache.Sub("entry", file));
        (await EnsureAsync()).Should().Be("build 3");

        async Task<string> EnsureAsync()
        {
            await CachedBuild.EnsureAsync(
                cache.Sub("entry"),
                output => File.WriteAllTextAsync(Path.Combine(output, "program"), $"build {++builds}"));
            return File.ReadAllText(cache.Sub("entry", "program"));
        }
    }
}
