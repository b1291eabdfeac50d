using Blockchain.Client.Files;
using Blockchain.Client.Hosting;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Tests.Client;

public sealed class SavedBankAddressTests
{
    [Fact]
    public async Task A_new_address_is_saved_only_after_the_bank_there_accepts_the_client()
    {
        await using SmallNetwork own = await SmallNetwork.StartAsync();
        await using SmallNetwork other = await SmallNetwork.StartAsync();
        await (await own.MemberAsync("alice")).DisposeAsync();
        string identity = Path.Combine(ClientFolder.PathOf(own.DataDirectory, "alice"), "identity.json");

        ClientHost refused = await own.ClientAsync(own.Options("alice") with { Bank = other.Bank.Address });
        await Assert.ThrowsAsync<StoreFaultException>(() => refused.Completion.WaitAsync(SmallNetwork.Patience));
        await refused.DisposeAsync();

        ClientIdentity.Read(identity)!.Bank.Should().Be(own.Bank.Address.ToString());

        Uri alias = new($"http://localhost:{own.Bank.Address.Port}");
        ClientHost moved = await own.ClientAsync(own.Options("alice") with { Bank = alias });
        await SmallNetwork.UntilAsync(moved, client => client.Phase == ClientPhase.Member);

        ClientIdentity.Read(identity)!.Bank.Should().Be(alias.ToString());
    }
}
