using System.Net;
using System.Net.Sockets;
using Blockchain.Infrastructure.Http;
using Blockchain.Tests.Client;

namespace Blockchain.Tests.Infrastructure.Links;

public sealed class ResetConnectionTests
{
    /// <summary>Callers retry only after an <see cref="HttpRequestException"/>.</summary>
    [Fact]
    public async Task A_connection_that_is_reset_as_it_opens_is_an_ordinary_failed_request()
    {
        using TcpListener server = new(IPAddress.Loopback, 0);
        server.Start();
        Uri address = new($"http://{server.LocalEndpoint}");
        DirectHandler handler = new(address);
        using HttpClient http = new(handler);

        // The callback only fixes the timing: the reset arrives before .NET first looks at the socket.
        ((SocketsHttpHandler)handler.InnerHandler!).ConnectCallback = async (_, cancel) =>
        {
            Socket socket = new(SocketType.Stream, ProtocolType.Tcp);
            await socket.ConnectAsync(server.LocalEndpoint, cancel);
            NetworkStream stream = new(socket, ownsSocket: true);
            (await server.AcceptSocketAsync(cancel)).Close(timeout: 0);
            socket.Poll(SmallNetwork.Patience, SelectMode.SelectRead);
            return stream;
        };

        await http.Awaiting(client => client.GetAsync(address)).Should().ThrowAsync<HttpRequestException>();
    }
}
