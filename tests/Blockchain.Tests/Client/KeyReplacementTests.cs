using Blockchain.Client;
using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Host.Keys;
using Blockchain.IntegrationTests.Support;
using Blockchain.Tests.Operations;

namespace Blockchain.Tests.Client;

public sealed class KeyReplacementTests
{
    [Fact]
    public async Task A_key_is_replaced_at_the_second_address_after_a_failover()
    {
        await using Site site = await Site.StartAsync();
        ClientHost alice = await site.MemberAsync("alice");
        await Site.CheckpointedAsync(alice);
        await Site.QuitAsync(alice);
        Uri stopped = new UriBuilder(site.Invitation!) { Port = Ports.Free() }.Uri;

        await KeyReplacement.RunAsync(
            site.Data, "alice", BankAddresses.Join(stopped, [site.Invitation!.Authority]), default);

        using KeyPair keys = ClientFolder.ReadKeysOf(ClientFolder.PathOf(site.Data, "alice"));
        site.Bank.Service.FindKey(1).Should().Be(keys.PublicKey).And.NotBe(alice.PublicKey);
    }
}
