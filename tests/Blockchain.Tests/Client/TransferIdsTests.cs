using Blockchain.Client.Service;
using Blockchain.Core.Ledger;

namespace Blockchain.Tests.Client;

public sealed class TransferIdsTests
{
    [Fact]
    public void Ids_are_ascending_version_7_UUIDs_with_74_random_bits()
    {
        TransferId[] ids = TransferIds.Create(0x0123_4567_89AB, 1_000);

        ids.Should().BeInAscendingOrder().And.OnlyHaveUniqueItems();
        ids.Should().NotIntersectWith(TransferIds.Create(0x0123_4567_89AB, 1_000));
        ids.Aggregate((a, b) => new(a.Value & b.Value)).ToString().Should().Be("0123456789ab70008000000000000000");
        ids.Aggregate((a, b) => new(a.Value | b.Value)).ToString().Should().Be("0123456789ab7fffbfffffffffffffff");
    }
}
