using System.Net.WebSockets;
using Blockchain.Infrastructure.Links;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Blockchain.Tests.Bank.Listener;

/// <summary>How many WebSockets a tab opens, against a stand-in for a proxy.</summary>
public sealed class WebDialerTests : IAsyncLifetime
{
    private readonly WebApplication _proxy = CreateProxy();
    private readonly TaskCompletionSource _arrived = new(), _released = new();
    private WebDialer _dialer = null!;
    private Uri _link = null!;
    private volatile bool _isDown = true;
    private int _dials;

    public async ValueTask InitializeAsync()
    {
        _proxy.Urls.Add("http://127.0.0.1:0");
        _proxy.UseWebSockets();
        _proxy.Run(ServeAsync);
        await _proxy.StartAsync();
        Uri listener = new(_proxy.Urls.Single());
        (_dialer, _link) = (new WebDialer(listener), new Uri($"ws://{listener.Authority}/link"));
    }

    public ValueTask DisposeAsync() => _proxy.DisposeAsync();

    [Fact]
    public async Task An_outage_costs_one_dial_and_a_slow_dial_is_not_repeated()
    {
        for (int i = 0; i < 10; i++)
        {
            await Assert.ThrowsAsync<WebSocketException>(() => _dialer.ConnectAsync(_link, default));
        }

        _dials.Should().Be(1);

        _isDown = false;
        for (int i = 0; i < 3; i++)
        {
            using CancellationTokenSource timeout = new();
            Task dial = _dialer.ConnectAsync(_link, timeout.Token);
            await _arrived.Task;
            await timeout.CancelAsync();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => dial);
        }

        _released.SetResult();
        using WebSocket socket = await _dialer.ConnectAsync(_link, default);
        _dials.Should().Be(2);
    }

    private static WebApplication CreateProxy()
    {
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore();
        return builder.Build();
    }

    private async Task ServeAsync(HttpContext context)
    {
        bool isDial = context.WebSockets.IsWebSocketRequest;
        context.Request.Path.Value.Should().Be(isDial ? "/link" : "/", "only static files have no rate limit");
        Interlocked.Add(ref _dials, isDial ? 1 : 0);
        if (_isDown)
        {
            context.Response.StatusCode = StatusCodes.Status502BadGateway;
        }
        else if (isDial)
        {
            _arrived.TrySetResult();
            await _released.Task.WaitAsync(context.RequestAborted);
            using WebSocket socket = await context.WebSockets.AcceptWebSocketAsync();
            await socket.CloseOutputAsync(WebSocketCloseStatus.NormalClosure, null, default);
        }
    }
}
