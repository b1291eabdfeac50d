using System.Net;
using System.Net.Sockets;
using System.Net.WebSockets;
using Blockchain.Infrastructure.Links;

namespace Blockchain.Tests.Infrastructure.Links;

/// <summary>However a dial fails, the caller gets one kind of exception and need not know the platform's.</summary>
public sealed class LinkDialTests
{
    [Theory]
    [InlineData("ws://0.0.0.0:1/link")]
    [InlineData("ws://no-such-host.invalid:1/link")]
    [InlineData("ws://127.0.0.1:0/link")]
    public async Task An_address_that_cannot_be_dialled_fails_as_every_failed_dial_does(string address) =>
        await FluentActions.Awaiting(() => LinkDial.ConnectAsync(new Uri(address), default))
            .Should().ThrowAsync<WebSocketException>();

    [Fact]
    public async Task A_side_that_does_not_answer_is_given_up_when_told_to()
    {
        using TcpListener server = new(IPAddress.Loopback, 0);
        server.Start();
        using CancellationTokenSource patience = new();
        Task<WebSocket> dialling = LinkDial.ConnectAsync(new Uri($"ws://{server.LocalEndpoint}/link"), patience.Token);
        using Socket silent = await server.AcceptSocketAsync();

        await patience.CancelAsync();

        await dialling.Invoking(task => task.WaitAsync(LinkPair.Patience)).Should()
            .ThrowAsync<OperationCanceledException>();
    }
}
