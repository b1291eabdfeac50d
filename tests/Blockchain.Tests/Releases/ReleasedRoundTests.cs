using System.Text.Json.Nodes;
using Blockchain.Client.Hosting;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Tests.Client;
using Blockchain.Tests.Scenarios.Operations;

namespace Blockchain.Tests.Releases;

public sealed class ReleasedRoundTests
{
    [Fact]
    public async Task Followers_that_were_killed_in_a_round_and_in_line_pay_their_stored_transfers_once()
    {
        Release release = new("0.7.0");
        JsonNode expected = release.Expected("rounds-killed.tar.gz");
        await using SmallNetwork network = new();
        release.Unpack("rounds-killed.tar.gz", network.DataDirectory);
        await ReleasedLedgerTests.ShouldMatchAsync(Path.Combine(network.DataDirectory, "bank"), expected);

        await network.StartBankAsync();
        Task<ClientHost> alice = network.MemberAsync("alice");
        ClientHost[] followers = await Task.WhenAll(expected["followers"]!.AsArray().Select(name =>
            network.ClientAsync(new ClientOptions
            {
                Bank = network.Bank.Address,
                Name = $"{name}",
                DataDirectory = network.DataDirectory,
                Follow = true,
            })));

        foreach (JsonNode? pending in expected["pending"]!.AsArray())
        {
            TransferId.TryParse($"{pending!["txid"]}", out TransferId id).Should().BeTrue();
            await SmallNetwork.UntilAsync(await alice, process => process.Ledger.TryFind(id, out _, out _));
        }

        foreach (ClientHost client in followers.Append(await alice))
        {
            (await client.ScriptAsync("balance")).Should().Contain($"{expected["balancesAfterPending"]![client.Name]}");
        }
    }
}
