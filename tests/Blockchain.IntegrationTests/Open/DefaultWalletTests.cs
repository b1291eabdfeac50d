using System.Text.Json.Nodes;
using Blockchain.IntegrationTests.Support;

namespace Blockchain.IntegrationTests.Open;

/// <summary>The wallet that a command creates because it needs one.</summary>
public sealed class DefaultWalletTests(OpenNodeFixture node) : IClassFixture<OpenNodeFixture>
{
    private const string Passphrase = "correct horse";

    [Theory]
    [InlineData(Passphrase, ", encrypted")]
    [InlineData("", ", not encrypted")]
    public async Task A_miner_encrypts_it_if_there_is_a_passphrase(string passphrase, string said)
    {
        using TempFolder data = new();
        await using ProcessRunner miner = ProcessRunner.Start(
            data, new Dictionary<string, string> { ["BLOCKCHAIN_PASSPHRASE"] = passphrase },
            "node", "--alone", "--mine", "--listen", "127.0.0.1:0");

        (await miner.WaitForOutputAsync("rewards go to")).Should().EndWith(said);
        IsEncrypted(data).Should().Be(passphrase.Length > 0);
    }

    [UnixFact]
    public async Task A_signer_encrypts_and_opens_it_with_a_passphrase_from_a_pipe()
    {
        using TempFolder data = new();

        RunResult result = await ProcessRunner.RunAsync(
            data, Passphrase, ["record", "add", "lamp", "--node", node.Url, "--passphrase-file", "/dev/stdin"]);

        result.Errors.Should().NotContain("passphrase");
        IsEncrypted(data).Should().BeTrue("{0}", result);
    }

    private static bool IsEncrypted(TempFolder data) =>
        JsonNode.Parse(File.ReadAllText(data.Sub("wallets", "default.key")))!["cipher"] is not null;
}
