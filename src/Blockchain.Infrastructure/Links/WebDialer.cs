using System.Collections.Concurrent;
using System.Net.WebSockets;

namespace Blockchain.Infrastructure.Links;

/// <summary>Opens a tab's WebSockets. Firefox delays each one by up to a minute after earlier ones have failed, and
/// queues even those that were abandoned. So after a failure, this dials only if the listener answers over HTTP, and a
/// caller that retries continues to wait for the same dial.</summary>
internal sealed class WebDialer(Uri listener)
{
    private static readonly TimeSpan DelayedDialTimeout = TimeSpan.FromSeconds(70);

    private readonly ConcurrentDictionary<Uri, Task<WebSocket>> _unfinished = new();
    private volatile bool _hasFailed;
    private volatile bool _wasUpgradeRefused;

    /// <exception cref="WebSocketException">With <see cref="WebSocketError.NotAWebSocket"/> if only HTTP gets through.
    /// </exception>
    public async Task<WebSocket> ConnectAsync(Uri address, CancellationToken cancel)
    {
        try
        {
            WebSocket socket = await (_hasFailed ? RedialAsync(address, cancel) : OpenAsync(address, cancel));
            (_hasFailed, _wasUpgradeRefused) = (false, false);
            return socket;
        }
        catch
        {
            _hasFailed = true;
            throw;
        }
    }

    private static async Task<WebSocket> OpenAsync(Uri address, CancellationToken cancel)
    {
        ClientWebSocket socket = new();
        try
        {
            await socket.ConnectAsync(address, cancel);
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private static async Task<WebSocket> OpenDelayedAsync(Uri address)
    {
        using CancellationTokenSource timeout = new(DelayedDialTimeout);
        return await OpenAsync(address, timeout.Token);
    }

    private async Task<WebSocket> RedialAsync(Uri address, CancellationToken cancel)
    {
        if (!_unfinished.TryRemove(address, out Task<WebSocket>? dial))
        {
            await ProbeAsync(cancel);
            dial = OpenDelayedAsync(address);
        }

        try
        {
            return await dial.WaitAsync(cancel);
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested)
        {
            _unfinished[address] = dial;
            if (!_wasUpgradeRefused)
            {
                throw;
            }
        }
        catch (WebSocketException)
        {
            // The network may have failed since the probe.
            await ProbeAsync(cancel);
            _wasUpgradeRefused = true;
        }

        // A browser does not reveal the status of a refused upgrade.
        throw new WebSocketException(WebSocketError.NotAWebSocket, "the bank may be busy, or a proxy may block it.");
    }

    // The first page is revalidated every time, and does not use up the rate limit that the link needs.
    private async Task ProbeAsync(CancellationToken cancel)
    {
        try
        {
            using HttpClient http = new();
            await http.GetByteArrayAsync(listener, cancel);
        }
        catch (OperationCanceledException)
        {
            _wasUpgradeRefused = false;
            throw;
        }
        catch (HttpRequestException fault)
        {
            _wasUpgradeRefused = false;
            throw new WebSocketException(WebSocketError.Faulted, $"{listener.Authority} did not answer", fault);
        }
    }
}
