using System.Text.Json.Nodes;
using Blockchain.Infrastructure.Http;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests.Releases;

namespace Blockchain.IntegrationTests.Releases;

/// <summary>A successor ledger of 0.7.0, beside its predecessor and a member who has not moved yet.</summary>
public sealed class ReleasedSuccessorTests : IDisposable
{
    private static readonly Release Release = new("0.7.0");
    private readonly JsonNode _expected = Release.Expected("successor.tar.gz");
    private readonly TempFolder _data = new();

    public ReleasedSuccessorTests() => Release.Unpack("successor.tar.gz", _data.Path);

    public void Dispose() => _data.Dispose();

    [Fact]
    [Trait("Tier", "Quick")]
    public async Task Both_ledgers_and_the_earlier_chains_verify()
    {
        await ShouldEndAtAsync(_expected, "bank", "clients/alice", "clients/bob", "clients/maria");
        await ShouldEndAtAsync(_expected["old"]!, "old-bank", "earlier/1", "clients/carol");
        foreach ((_, JsonNode? chain) in _expected["earlier"]!.AsObject())
        {
            await ShouldEndAtAsync(chain!, $"{chain!["path"]}");
        }
    }

    [Fact]
    public async Task The_ledger_keeps_its_keys_and_debts_and_takes_in_the_last_member()
    {
        await using ProcessRunner bank = ProcessRunner.Start(_data, "bank", "--json", "--listen", "127.0.0.1:0");
        string address = $"{JsonNode.Parse(await bank.WaitForOutputAsync("\"address\""))!["address"]}";
        string[] alice = ["client", "--name", "alice", "--bank", address, "--json", "-c"];
        JsonNode[] blocks = [.. (await RunAsync("export", address)).Lines.Select(line => JsonNode.Parse(line)!)];
        foreach (JsonNode? key in _expected["paymentKeys"]!.AsArray())
        {
            JsonNode block = blocks.Single(each => JsonNode.DeepEquals(each["index"], key!["index"]));
            string[] fields = ["kind", "amount", "paymentKey", "valueDate"];
            fields.Select(name => $"{block[name]}").Should().Equal(fields.Select(name => $"{key![name]}"));
        }

        JsonNode owed = JsonNode.Parse((await RunAsync([.. alice, "owed"])).Output)!;
        _expected["owed"]!["alice"]!.AsObject().Should()
            .OnlyContain(field => JsonNode.DeepEquals(field.Value, owed[field.Key]));
        await ShouldBookNothingAgainAsync(alice);
        await RunAsync(
            "client", "--claim", _data.Sub("bank", "invitations", "carol.txt"), "--successor", "--yes", "--bank",
            address, "-c", "t alice 1");

        using IBankApi api = Rest.Bank(new Uri(File.ReadAllText(_data.Sub("bank", "invitation"))));
        (await api.GetAccountsAsync(default)).Select(account => $"{account.Name} {account.Balance}").Should()
            .Equal("alice 41.63", "bob 6.37", "carol 9.00", "maria -10.00", "omar 23.00", "erin 0.00");
        JsonNode status = JsonNode.Parse((await RunAsync("admin", "status", "--json")).Output)!;
        ((bool)status["accounts"]![5]!["revoked"]!).Should().BeTrue();
    }

    private async Task ShouldBookNothingAgainAsync(string[] client)
    {
        foreach (string list in Directory.GetFiles(_data.Sub("lists")))
        {
            File.Copy(list, _data.Sub(Path.GetFileName(list)));
        }

        foreach ((string command, JsonNode? statuses) in _expected["repeats"]!.AsObject())
        {
            string[] arguments = command.Split("client> ") is [_, var line] ? [.. client, line] : command.Split(' ');
            RunResult result = await ProcessRunner.RunAsync(_data, arguments);
            result.Lines.Should().NotBeEmpty(result.ToString());
            JsonNode answer = JsonNode.Parse(result.Lines[0])!;

            // That release held the row that both downloads have.
            (answer["rows"] ?? answer["payments"])!.AsArray().Select(row => $"{row!["status"]}").Should().Equal(
                statuses!.AsArray().GetValues<string>().Select(each => each == "HELD" ? "DEPOSITED_BEFORE" : each),
                command);
        }
    }

    private async Task ShouldEndAtAsync(JsonNode expected, params string[] folders)
    {
        RunResult result =
            await InProcess.RunAsync(_data, ["verify", .. folders.Select(each => _data.Sub(each)), "--json"]);
        result.ExitCode.Should().Be(0, result.ToString());
        JsonNode first = JsonNode.Parse(result.Output)!["sources"]![0]!;
        $"{first["blocks"]} {first["head"]}".Should().Be($"{expected["blocks"]} {expected["head"]}");
    }

    private async Task<RunResult> RunAsync(params string[] arguments)
    {
        RunResult result = await ProcessRunner.RunAsync(_data, arguments);
        result.ExitCode.Should().Be(0, result.ToString());
        return result;
    }
}
