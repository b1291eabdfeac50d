using Blockchain.WebTests.Support;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary>A test of the client in a browser tab.</summary>
public sealed class TabFactAttribute : SlowFactAttribute
{
    /// <param name="tool">Another program that it needs.</param>
    public TabFactAttribute(string? tool = null)
    {
        Skip = Environment.GetEnvironmentVariable("BLOCKCHAIN_BROWSER_FILES") is null
            ? "scripts/test --all builds the browser client"
            : Chromium.WhyNot;
        Skip ??= tool is not null && Find(tool) is null ? $"{tool} is not installed" : null;
    }

    public static string? Find(string tool) => $"{Environment.GetEnvironmentVariable("PATH")}"
        .Split(Path.PathSeparator).Append("/usr/sbin").Select(folder => Path.Combine(folder, tool))
        .FirstOrDefault(File.Exists);
}
