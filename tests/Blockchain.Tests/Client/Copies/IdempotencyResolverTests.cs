using Blockchain.Client.Application;
using Blockchain.Core.Ledger;
using Blockchain.Tests.Core.Network;

namespace Blockchain.Tests.Client.Copies;

public sealed class IdempotencyResolverTests
{
    [Fact]
    public async Task A_transfer_that_settles_after_a_refresh_is_still_found()
    {
        using TemporaryFolder folder = new();
        TestNetwork network = new(clients: 2);
        NetworkSession session = new(network, 1, TimeProvider.System, folder.Path);
        IdempotencyResolver keys = IdempotencyResolver.Of(session);
        TransferId id = (await session.SubmitAsync(2, new Money(1_00), "", "dues-1")).Id;
        keys.Refresh(network[1]);

        network.RunFor(500);

        network[1].IsPending(id).Should().BeFalse();
        keys.Matching("Dues-1").Should().ContainSingle().Which.Id.Should().Be(id);
    }
}
