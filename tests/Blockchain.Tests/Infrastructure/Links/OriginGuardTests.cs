using System.Net;
using System.Net.Http.Headers;
using System.Net.WebSockets;
using Blockchain.Client.Hosting;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Client;

namespace Blockchain.Tests.Infrastructure.Links;

/// <summary>A page in a browser on this machine reads nothing of the bank and the clients here, and does
/// nothing.</summary>
public sealed class OriginGuardTests : IAsyncLifetime
{
    private SmallNetwork _network = null!;
    private ClientHost _client = null!;

    public async ValueTask InitializeAsync()
    {
        _network = await SmallNetwork.StartAsync();
        _client = await _network.MemberAsync("alice");
    }

    public async ValueTask DisposeAsync() => await _network.DisposeAsync();

    [Theory]
    [InlineData("evil.example", 421)]
    [InlineData("127.0.0.1.evil.example:8000", 421)]
    [InlineData("192.0.2.1", 421)]
    [InlineData("localhost:9", 200)]
    [InlineData("127.0.0.1", 200)]
    [InlineData("[::1]:9", 200)]
    public async Task Under_the_name_of_a_page_nothing_is_served(string host, int status) => await ShouldAnswerAsync(
        status, HttpMethod.Get, headers => headers.Host = host);

    [Theory]
    [InlineData("http://evil.example", 403)]
    [InlineData("http://127.0.0.1:9", 403)]
    [InlineData("null", 403)]
    [InlineData("http://localhost:9", 404)]
    public async Task A_page_of_another_origin_posts_nothing(string origin, int status) => await ShouldAnswerAsync(
        status, HttpMethod.Post, headers =>
        {
            headers.Host = "localhost:9";
            headers.Add("Origin", origin);
        });

    [Fact]
    public async Task A_page_of_another_origin_opens_no_link()
    {
        foreach (Uri process in (Uri[])[_network.Bank.Address, _client.Address])
        {
            using ClientWebSocket link = new();
            link.Options.SetRequestHeader("Origin", "http://evil.example");
            link.Options.CollectHttpResponseDetails = true;
            Uri address = new UriBuilder(process) { Scheme = Uri.UriSchemeWs, Path = SharedRoutes.Link }.Uri;

            await link.Invoking(socket => socket.ConnectAsync(address, default)).Should()
                .ThrowAsync<WebSocketException>();

            link.HttpStatusCode.Should().Be(HttpStatusCode.Forbidden);
        }
    }

    private async Task ShouldAnswerAsync(int status, HttpMethod method, Action<HttpRequestHeaders> pretend)
    {
        using HttpClient http = new();
        foreach (Uri process in (Uri[])[_network.Bank.Address, _client.Address])
        {
            string route = method == HttpMethod.Get ? SharedRoutes.Live : "/nowhere";
            using HttpRequestMessage request = new(method, new Uri(process, route));
            pretend(request.Headers);

            using HttpResponseMessage answer = await http.SendAsync(request);

            ((int)answer.StatusCode).Should().Be(status, "of {0}", process);
        }
    }
}
