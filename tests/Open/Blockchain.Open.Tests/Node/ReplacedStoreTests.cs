using Blockchain.Open.Node.Service;
using Blockchain.Tests;

namespace Blockchain.Open.Tests.Node;

public sealed class ReplacedStoreTests
{
    [FileSwapTheory]
    [InlineData("node.db")]
    [InlineData("node.db-wal")]
    public async Task A_submission_has_an_unknown_outcome_and_its_repeat_counts_once(string name)
    {
        using TemporaryFolder folder = new();
        await using (HostedNode node = await HostedNode.StartAsync(1, folder.Path))
        {
            FileSwap.Apply(Path.Combine(folder.Path, "node1", name));

            await node.Awaiting(each => each.Host.Service.SubmitAsync(Sample.Message(), default))
                .Should().ThrowAsync<NodeBusyException>().WithMessage($"*outcome is unknown*{Sample.Message().Id}*");
        }

        await using HostedNode again = await HostedNode.StartAsync(1, folder.Path);
        await again.Host.Service.SubmitAsync(Sample.Message(), default);
        (await again.Host.Service.ReadAsync(node => node.Mempool.Entries.Single().Transaction.Id, default))
            .Should().Be(Sample.Message().Id);
    }
}
