using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests.Releases;

namespace Blockchain.IntegrationTests.Releases;

/// <summary>Ledgers keep the keys that a release derived for the rows of a list. Other keys would pay them again.
/// </summary>
public sealed class ReleasedListTests
{
    private const string Archive = "lists.tar.gz";

    public static TheoryData<string> Versions =>
        [.. Release.All.Where(release => release.Has(Archive)).Select(release => release.Version)];

    [Theory]
    [MemberData(nameof(Versions))]
    public async Task A_list_that_a_release_booked_with_derived_keys_is_not_booked_again(string version)
    {
        Release release = new(version);
        JsonNode expected = release.Expected(Archive);
        using TempFolder data = new();
        release.Unpack(Archive, data.Path);
        await using ProcessRunner bank = ProcessRunner.Start(data, "bank", "--json", "--listen", "127.0.0.1:0");
        string address = $"{JsonNode.Parse(await bank.WaitForOutputAsync("listening"))!["address"]}";

        foreach (JsonNode? recorded in expected["commands"]!.AsArray())
        {
            // With --yes, no question about the list hides a changed key.
            string command = $"{recorded} --yes".Replace(" --strict", "");
            RunResult result = command.StartsWith("deposit", StringComparison.Ordinal)
                ? await ProcessRunner.RunAsync(data, ["admin", .. command.Split(' '), "--json"])
                : await ProcessRunner.RunAsync(
                    data, "client", "--name", "club", "--bank", address, "--json", "-c", command);

            result.ToString().Should().Contain("_BEFORE", command).And.NotContain("SUCCESS", command);
        }

        RunResult report = await ProcessRunner.RunAsync(data, "report", address, "--format", "json");
        JsonNode.Parse(report.Output)!["accounts"]!.AsArray().Select(each => $"{each!["closingBalance"]}")
            .Should().Equal(expected["balances"]!.AsObject().Select(each => $"{each.Value}"));
    }
}
