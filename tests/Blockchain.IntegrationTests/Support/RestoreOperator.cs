using System.Text.Json.Nodes;

namespace Blockchain.IntegrationTests.Support;

internal static class RestoreOperator
{
    /// <summary>Releases a restored bank as the manual says: once every account has reported.</summary>
    public static async Task ReleaseAsync(TempFolder data)
    {
        await Conditions.UntilAsync(HaveAllReportedAsync, "every account has reported", ProcessRunner.Patience);
        RunResult released = await ProcessRunner.RunAsync(data, "admin", "release", "--yes");
        released.ExitCode.Should().Be(0, $"{released}");

        async Task<bool> HaveAllReportedAsync() =>
            await ProcessRunner.RunAsync(data, "admin", "status", "--json") is { ExitCode: 0 } result
            && JsonNode.Parse(result.Output) is { } status && $"{status["state"]}" == "awaiting"
            && status["awaited"]!.AsArray().All(name => status["accounts"]!.AsArray().Any(
                account => $"{account!["name"]}" == $"{name}" && (long)account["unrecoveredBlocks"]! > 0));
    }
}
