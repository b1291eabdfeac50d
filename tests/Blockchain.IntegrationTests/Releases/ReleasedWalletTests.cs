using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests.Releases;

namespace Blockchain.IntegrationTests.Releases;

/// <summary>The sent transactions and idempotency keys that the wallets of 0.10.0 stored.</summary>
public sealed class ReleasedWalletTests : IDisposable
{
    private static readonly Release Release = new("0.10.0");
    private readonly JsonNode _expected = Release.Expected("sent.tar.gz");
    private readonly TempFolder _data = new();
    private string _node = "";

    public ReleasedWalletTests() => Release.Unpack("sent.tar.gz", _data.Path);

    private IEnumerable<JsonNode> Payments => _expected["payments"]!.AsArray().OfType<JsonNode>();

    public void Dispose() => _data.Dispose();

    [Fact]
    public async Task Every_stored_transaction_is_known_and_is_made_once()
    {
        JsonNode chain = ReplyOf(await InProcess.RunAsync(_data, "verify", "node", "--json"))["sources"]![0]!;
        $"{chain["blocks"]} {chain["head"]}".Should().Be($"{_expected["blocks"]} {_expected["head"]}");
        await using (ProcessRunner idle = StartNode())
        {
            await ConnectAsync(idle);
            await ShouldShowStoredStateAsync();
            await ShouldRepeatKeysAsync();
            await ShouldRefuseConflictsAsync();
            (await MempoolAsync()).Should().Equal(TxidOf("rent-june"));

            await ShouldRepeatAsync(Payment("books"));
            ReplyOf(await RunAsync("wallet", "resend", TxidOf("books")));
            (await MempoolAsync()).Should().BeEquivalentTo(TxidOf("rent-june"), TxidOf("books"));
        }

        await using ProcessRunner miner =
            StartNode("--mine", "--slow", "100ms", "--reward", $"{_expected["addresses"]!["alice"]}");
        await ConnectAsync(miner);
        await ShouldRepeatAsync(Payment("rent-june"), "--wait");
        await ShouldRepeatAsync(Payment("books"), "--wait");
        ((decimal)(await BalanceAsync("bob"))["balance"]!).Should().Be((decimal)_expected["bobAfterMining"]!);
        (await RunAsync("record", "list")).Lines.Select(line => JsonNode.Parse(line)!["data"]!.ToJsonString())
            .Should().Equal($"{_expected["records"]![0]}");
    }

    private static JsonNode ReplyOf(RunResult result)
    {
        result.ExitCode.Should().Be(0, result.ToString());
        return JsonNode.Parse(result.Lines[0])!;
    }

    private async Task ShouldShowStoredStateAsync()
    {
        (await BalanceAsync("alice"))["unconfirmed"]!.AsArray().Select(each => $"{each!["txid"]} {each["state"]}")
            .Should().BeEquivalentTo($"{TxidOf("rent-june")} pending", $"{TxidOf("books")} unknown");
        foreach ((string name, JsonNode? balance) in _expected["balances"]!.AsObject())
        {
            JsonNode wallet = await BalanceAsync(name);
            $"{wallet["address"]}".Should().Be($"{_expected["addresses"]![name]}");
            ((decimal)wallet["balance"]!).Should().Be((decimal)balance!);
        }

        JsonNode election = ReplyOf(await RunAsync("vote", "--election", "board", "-c", "d"));
        JsonNode.DeepEquals(election["tally"], _expected["tally"]).Should().BeTrue($"{election}");
    }

    private async Task ShouldRepeatKeysAsync()
    {
        foreach (JsonNode payment in Payments
            .Where(each => each["key"] is not null && $"{each["state"]}" is "confirmed" or "pending"))
        {
            await ShouldRepeatAsync(payment);
        }

        RunResult record =
            await RunAsync("record", "add", $"{_expected["records"]![0]}", "--name", "alice", "--key", "lamp-1");
        ReplyOf(record).ToJsonString().Should().Contain($"{_expected["keyedRecord"]!["txid"]}");
    }

    private async Task ShouldRefuseConflictsAsync()
    {
        string[][] conflicts =
        [
            ["wallet", "send", "bob", "13", "--name", "alice", "--key", "rent-may"],
            ["wallet", "send", "carol", "10", "--name", "alice", "--key", "Mañana 1", "--fee", "0.002"],
            ["record", "add", "other", "--name", "alice", "--key", "lamp-1"],
            ["wallet", "send", "bob", "4", "--name", "carol", "--key", "gift"],
            ["wallet", "resend", $"{Payment("second-try")["repeats"]}"],
            ["vote", "--election", "board", "-c", "a 17 blue"],
        ];
        foreach (string[] command in conflicts)
        {
            RunResult result = await RunAsync(command);
            result.ExitCode.Should().Be(1, "'{0}' gave {1}", string.Join(' ', command), result);
        }
    }

    private async Task ShouldRepeatAsync(JsonNode payment, params string[] options)
    {
        string[] fee = payment["fee"] is { } given ? ["--fee", $"{given}"] : [];
        RunResult result = await RunAsync(
        [
            "wallet", "send", $"{payment["to"]}", $"{payment["amount"]}", "--name", $"{payment["wallet"]}",
            "--key", $"{payment["key"]}", .. fee, .. options,
        ]);
        $"{ReplyOf(result)["txid"]}".Should().Be($"{payment["txid"]}");
    }

    private JsonNode Payment(string key) => Payments.Single(each => $"{each["key"]}" == key);

    private string TxidOf(string key) => $"{Payment(key)["txid"]}";

    private async Task<JsonNode> BalanceAsync(string name) =>
        ReplyOf(await RunAsync("wallet", "balance", "--name", name));

    private async Task<IEnumerable<string>> MempoolAsync()
    {
        using HttpClient http = new();
        JsonNode pool = JsonNode.Parse(await http.GetStringAsync(new Uri(new Uri(_node), "/transactions")))!;
        return pool["transactions"]!.AsArray().Select(each => $"{each!["txid"]}");
    }

    private ProcessRunner StartNode(params string[] options) =>
        ProcessRunner.Start(_data, ["node", "--alone", "--listen", "127.0.0.1:0", "--json", .. options]);

    private async Task ConnectAsync(ProcessRunner node) =>
        _node = $"{JsonNode.Parse(await node.WaitForOutputAsync("listening"))!["address"]}";

    private Task<RunResult> RunAsync(params string[] command) =>
        InProcess.RunAsync(_data, [.. command, "--json", "--node", _node]);
}
