using System.Net;
using System.Net.Sockets;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Tests.Client;

namespace Blockchain.Tests.Platforms;

/// <summary>A failed TLS handshake is blamed on a server without TLS only if the server has none.</summary>
public sealed class HandshakeErrorTests
{
    [Fact]
    public async Task A_key_that_cannot_be_loaded_is_reported_as_a_local_problem()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync(tls: true);
        KeyPair unusable = KeyPair.Create();
        unusable.Dispose();

        (await FailureAsync(network.Bank.Invitation!, unusable)).Should()
            .Match("this computer could not load the account's key for TLS*disposed*");
    }

    [Theory]
    [InlineData("", "* closed the connection during the TLS handshake*", HttpRequestError.ConnectionError)]
    [InlineData("15030300020228", "the TLS handshake with * failed: *")] // A handshake_failure alert.
    [InlineData("485454502f312e31203430300d0a0d0a", "* does not support https *")] // HTTP/1.1 400
    public async Task The_message_depends_on_what_the_server_sent(
        string reply, string expected, HttpRequestError error = HttpRequestError.SecureConnectionError)
    {
        using TcpListener server = new(IPAddress.Loopback, 0);
        server.Start();

        Task<string> failure = FailureAsync(new Uri($"https://{server.LocalEndpoint}"), null, error);
        using Socket connection = await server.AcceptSocketAsync();
        await connection.SendAsync(Convert.FromHexString(reply));
        connection.Shutdown(SocketShutdown.Send);

        (await failure).Should().Match(expected);
    }

    private static async Task<string> FailureAsync(
        Uri address, KeyPair? key, HttpRequestError error = HttpRequestError.SecureConnectionError)
    {
        using HttpClient http = new(new DirectHandler(address, key));
        HttpRequestException failure = await Assert.ThrowsAsync<HttpRequestException>(() => http.GetAsync(address));
        failure.HttpRequestError.Should().Be(error);
        return failure.Message;
    }
}
