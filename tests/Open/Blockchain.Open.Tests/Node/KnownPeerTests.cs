using Blockchain.Open.Node;
using Blockchain.Open.Node.Web;
using Blockchain.Tests;
using Microsoft.Extensions.Time.Testing;

namespace Blockchain.Open.Tests.Node;

public sealed class KnownPeerTests
{
    [Fact]
    public async Task A_peer_that_is_learned_just_before_a_stop_is_saved()
    {
        const string Peer = "http://127.0.0.1:1";
        using TemporaryFolder folder = new();
        NodeOptions options = new() { Parameters = HostedNode.Easy, Folder = folder.Path, Listen = "127.0.0.1:0" };

        // Time stands still, so the node neither dials nor saves periodically.
        await using (NodeHost first = NodeHost.Build(options, time: new FakeTimeProvider(DateTimeOffset.UtcNow)))
        {
            await first.StartAsync(CancellationToken.None);
            first.Service.Book.Add([Peer]);
            await first.StopAsync();
        }

        await using NodeHost second = NodeHost.Build(options, time: new FakeTimeProvider(DateTimeOffset.UtcNow));
        await second.StartAsync(CancellationToken.None);
        second.Service.Book.List().Should().Equal(Peer);
    }
}
