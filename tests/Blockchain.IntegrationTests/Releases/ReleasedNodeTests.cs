using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.Support;
using Blockchain.Open.Core.Chain;
using Blockchain.Open.Core.Proof;
using Blockchain.Open.Node.Store;
using Blockchain.Tests.Releases;
using Microsoft.Data.Sqlite;

namespace Blockchain.IntegrationTests.Releases;

public sealed class ReleasedNodeTests : IDisposable
{
    private readonly TempFolder _data = new();

    private string Folder => _data.Sub("nodes", "node");

    public void Dispose() => _data.Dispose();

    [Theory]
    [MemberData(nameof(Release.Between), MemberType = typeof(Release))]
    public Task The_releases_in_between_verify_and_resume(string version) =>
        A_node_folder_verifies_without_a_start_and_resumes_its_network(version);

    [Trait("Tier", "Quick")]
    [Theory]
    [MemberData(nameof(Release.OldestAndNewest), MemberType = typeof(Release))]
    public async Task A_node_folder_verifies_without_a_start_and_resumes_its_network(string version)
    {
        Release release = new(version);
        JsonNode expected = release.Expected("open.tar.gz");
        release.Unpack("open.tar.gz", _data.Path);
        File.WriteAllText(_data.Sub("chain.jsonl"), (await ProcessRunner.RunAsync(_data, "export", "node")).Output);
        string[] sources = [Folder, _data.Sub("chain.jsonl"), release.PathOf("open-export.jsonl")];
        foreach (string source in sources.Where(Path.Exists))
        {
            JsonNode found = (await RunAsync("verify", source))["sources"]![0]!;
            $"{found["blocks"]} {found["head"]}".Should().Be($"{expected["blocks"]} {expected["head"]}");
        }

        Genesis.Of(StoppedNode.FindNetwork(Folder)!).Hash.ToString().Should().Be($"{expected["networkId"]}");
        await using (ProcessRunner first = StartNode())
        {
            await ShouldResumeAsync(first, expected);
        }

        await using ProcessRunner second = StartNode();
        string url = await ShouldResumeAsync(second, expected);
        foreach ((string name, JsonNode? balance) in expected["balances"]!.AsObject())
        {
            JsonNode wallet = await RunAsync("wallet", "balance", "--name", name, "--node", url);
            $"{wallet["address"]} {wallet["balance"]}".Should().Be($"{expected["addresses"]![name]} {balance}");
        }

        JsonNode tally = await RunAsync("vote", "--election", $"{expected["election"]}", "-c", "d", "--node", url);
        tally["tally"]!.ToJsonString().Should().Be(expected["tally"]!.ToJsonString());
        if (expected["records"] is JsonArray records)
        {
            (await RunAsync("record", "list", "--node", url))["data"]!.ToJsonString()
                .Should().Be($"{records.Single()}");
        }

        string passphrase = _data.Sub("passphrase");
        File.WriteAllText(passphrase, $"{expected["passphrases"]!["bob"]}");
        await RunAsync("wallet", "send", "alice", "1", "--name", "bob", "--passphrase-file", passphrase, "--node", url);
    }

    [CommitFact(ReleasedProgram.Commit)]
    [Trait("Stage", "last-release")]
    public async Task A_node_of_the_last_release_serves_keyed_payments_and_their_status()
    {
        new Release(ReleasedProgram.Version).Unpack("open.tar.gz", _data.Path);
        await using ProcessRunner node = ProcessRunner.StartFile(
            "dotnet", _data, new Dictionary<string, string>(), await ReleasedProgram.BuildAsync(),
            "node", "--alone", "--listen", "127.0.0.1:0", "--json");
        string url = $"{JsonNode.Parse(await node.WaitForOutputAsync("listening"))!["address"]}";
        string[] send = ["wallet", "send", "bob", "1", "--key", "rent", "--name", "alice", "--node", url];

        string txid = $"{(await RunAsync(send))["txid"]}";

        $"{(await RunAsync(send))["txid"]}".Should().Be(txid);
        JsonNode balance = await RunAsync("wallet", "balance", "--name", "alice", "--node", url);
        balance["unconfirmed"]!.AsArray().Select(each => $"{each!["txid"]} {each["state"]}")
            .Should().Equal($"{txid} pending");
    }

    [Trait("Tier", "Quick")]
    [Theory]
    [InlineData("local", 10, true)]
    [InlineData("main", 2, true)]
    [InlineData("unusual", 10, false)]
    public void The_network_of_an_old_database_is_identified_by_its_hash(string name, int spacing, bool isKnown)
    {
        NetworkParameters network = NetworkParameters.Open("main") with { Name = name, SpacingSeconds = spacing };
        NodeStore.Open(Folder, Genesis.Of(network)).Dispose();
        Execute("DELETE FROM meta WHERE name = 'genesis'");

        StoppedNode.FindNetwork(Folder).Should().Be(isKnown ? network : null);
    }

    [Trait("Tier", "Quick")]
    [Fact]
    public async Task A_newer_database_is_refused_and_left_unchanged()
    {
        Release.First.Unpack("open.tar.gz", _data.Path);
        Execute("PRAGMA user_version = 99");
        byte[] newer = File.ReadAllBytes(Path.Combine(Folder, NodeStore.FileName));

        foreach (string command in (string[])["verify node", "node --alone --listen 127.0.0.1:0"])
        {
            RunResult result = await InProcess.RunAsync(_data, command.Split(' '));
            result.ToString().Should().StartWith("exit 1").And.Contain("written by a newer version");
        }

        File.ReadAllBytes(Path.Combine(Folder, NodeStore.FileName)).Should().Equal(newer);
    }

    private static async Task<string> ShouldResumeAsync(ProcessRunner node, JsonNode expected)
    {
        JsonNode started = JsonNode.Parse(await node.WaitForOutputAsync("listening"))!;
        $"{started["network"]} {(int)started["height"]! + 1}".Should()
            .Be($"{expected["network"]} {expected["blocks"]}");
        return $"{started["address"]}";
    }

    private ProcessRunner StartNode() =>
        ProcessRunner.Start(_data, "node", "--alone", "--listen", "127.0.0.1:0", "--json");

    private async Task<JsonNode> RunAsync(params string[] arguments)
    {
        RunResult result = await InProcess.RunAsync(_data, [.. arguments, "--json"]);
        result.ExitCode.Should().Be(0, result.ToString());
        return JsonNode.Parse(result.Lines[0])!;
    }

    private void Execute(string sql)
    {
        using SqliteConnection database = new($"Data Source={Path.Combine(Folder, NodeStore.FileName)};Pooling=False");
        database.Open();
        using SqliteCommand command = new(sql, database);
        command.ExecuteNonQuery();
    }
}
