using System.Net;
using System.Net.WebSockets;
using Blockchain.Infrastructure.Http;
using Blockchain.Open.Node;
using Blockchain.Open.Node.Http;
using Blockchain.Open.Node.Web;
using Blockchain.Tests;

namespace Blockchain.Open.Tests.Node;

/// <summary>A page in a browser reads nothing of a node or tracker on the same machine, and does nothing.</summary>
public sealed class OriginTests : IAsyncLifetime
{
    private readonly TemporaryFolder _folder = new();
    private readonly TrackerHost _tracker = TrackerHost.Build(new TrackerOptions { Listen = "127.0.0.1:0" });
    private HostedNode _node = null!;

    public async ValueTask InitializeAsync()
    {
        await _tracker.StartAsync(default);
        _node = await HostedNode.StartAsync(1, _folder.Path);
    }

    public async ValueTask DisposeAsync()
    {
        await _node.DisposeAsync();
        await _tracker.DisposeAsync();
        _folder.Dispose();
    }

    [Fact]
    public async Task Pages_of_other_origins_neither_read_nor_act()
    {
        (await AnswerAsync(HttpMethod.Get, "Host", "evil.example")).Should().AllBeEquivalentTo(421);
        (await AnswerAsync(HttpMethod.Get, "Host", "localhost")).Should().AllBeEquivalentTo(200);
        (await AnswerAsync(HttpMethod.Post, "Origin", "http://evil.example")).Should().AllBeEquivalentTo(403);
    }

    [Fact]
    public async Task Pages_of_other_origins_open_no_connection()
    {
        await ShouldRefuseAsync(_node.Host.Address, NodeRoutes.Peer);
        await ShouldRefuseAsync(_tracker.Address, TrackerRoutes.Track);
    }

    private static async Task ShouldRefuseAsync(Uri process, string route)
    {
        using ClientWebSocket socket = new();
        socket.Options.SetRequestHeader("Origin", "http://evil.example");
        socket.Options.CollectHttpResponseDetails = true;
        Uri address = new UriBuilder(process) { Scheme = Uri.UriSchemeWs, Path = route }.Uri;

        await socket.Invoking(link => link.ConnectAsync(address, default)).Should().ThrowAsync<WebSocketException>();

        socket.HttpStatusCode.Should().Be(HttpStatusCode.Forbidden);
    }

    private async Task<IEnumerable<int>> AnswerAsync(HttpMethod method, string header, string value)
    {
        using HttpClient http = new();
        List<int> answers = [];
        foreach (Uri process in (Uri[])[_node.Host.Address, _tracker.Address])
        {
            using HttpRequestMessage request = new(method, new Uri(process, SharedRoutes.Live));
            request.Headers.Add(header, value);
            using HttpResponseMessage answer = await http.SendAsync(request);
            answers.Add((int)answer.StatusCode);
        }

        return answers;
    }
}
