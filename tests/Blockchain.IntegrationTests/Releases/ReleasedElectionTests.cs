using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests.Releases;

namespace Blockchain.IntegrationTests.Releases;

/// <summary>What a voter of 0.7.0 remembers of an election.</summary>
public sealed class ReleasedElectionTests : IDisposable
{
    private static readonly Release Release = new("0.7.0");
    private readonly JsonNode _expected = Release.Expected("election.tar.gz");
    private readonly TempFolder _data = new();

    public ReleasedElectionTests() => Release.Unpack("election.tar.gz", _data.Path);

    public void Dispose() => _data.Dispose();

    [Fact]
    public async Task Its_own_chain_has_the_tally_and_the_record()
    {
        await using ProcessRunner node = StartNode();
        string address = await AddressOfAsync(node);

        RunResult tally = await AskAsync(address, "vote", "--election", "board", "-c", "d");
        RunResult records = await AskAsync(address, "record", "list");

        tally.ExitCode.Should().Be(0, tally.ToString());
        JsonNode found = JsonNode.Parse(tally.Lines[0])!;
        JsonNode.DeepEquals(found["tally"], _expected["tally"]).Should().BeTrue(tally.Output);
        ((int)found["height"]! + 1).Should().Be((int)_expected["blocks"]!);
        records.Output.Should().Contain($"{_expected["records"]![0]}");
    }

    [Fact]
    public async Task A_chain_without_the_election_gets_no_ballot_and_the_lost_ones_are_named()
    {
        Directory.Delete(_data.Sub("nodes"), recursive: true);
        await using ProcessRunner node = StartNode("--start-bits", "207fffff", "--window", "0", "--maturity", "1");

        RunResult result = await AskAsync(await AddressOfAsync(node), "vote", "--election", "board", "-c", "a 3 red");

        result.ExitCode.Should().Be(3, result.ToString());
        result.ToString().Should().ContainAll("\"retry\"", "Ann", "ann");
    }

    private static async Task<string> AddressOfAsync(ProcessRunner node) =>
        $"{JsonNode.Parse(await node.WaitForOutputAsync("listening"))!["address"]}";

    private ProcessRunner StartNode(params string[] options) =>
        ProcessRunner.Start(_data, ["node", "--alone", "--listen", "127.0.0.1:0", "--json", .. options]);

    private Task<RunResult> AskAsync(string node, params string[] command) =>
        ProcessRunner.RunAsync(_data, [.. command, "--json", "--node", node]);
}
