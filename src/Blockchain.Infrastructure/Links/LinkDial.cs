using System.Net;
using System.Net.Sockets;
using System.Net.WebSockets;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Infrastructure.Links;

/// <summary>Opens the WebSocket of a link, on the side that calls (RFC 6455, section 4.1).</summary>
public static class LinkDial
{
    /// <summary>Connects to a process, directly: no proxy is asked.</summary>
    /// <param name="address">With scheme ws, or wss and the pin (<see cref="Pin"/>).</param>
    /// <param name="self">The own key, to show that there is an account; null for none.</param>
    /// <param name="opened">Gets the TCP socket, once it is connected.</param>
    /// <exception cref="WebSocketException">There is no connection; says why.</exception>
    /// <exception cref="LinkFaultException">Somebody answers who does not hold the key that belongs there.</exception>
    /// <exception cref="OperationCanceledException">It was given up.</exception>
    public static async Task<WebSocket> ConnectAsync(
        Uri address, CancellationToken cancellationToken, KeyPair? self = null, Action<Socket>? opened = null)
    {
        ClientWebSocket socket = new() { Options = { CollectHttpResponseDetails = true } };
        try
        {
            DirectHandler handler = new(address, self);
            ((SocketsHttpHandler)handler.InnerHandler!).ConnectCallback =
                (context, cancel) => OpenAsync(context.DnsEndPoint, opened, cancel);
            using HttpMessageInvoker http = new(handler);
            await socket.ConnectAsync(address, http, cancellationToken).ConfigureAwait(false);
            return socket;
        }
        catch (WebSocketException fault) when (fault.InnerException is HttpRequestException cause)
        {
            socket.Dispose();
            throw cause is WrongKeyException
                ? new LinkFaultException(cause.Message, fault)
                : new WebSocketException(fault.WebSocketErrorCode, cause.Message, fault);
        }
        catch (WebSocketException fault) when (socket.HttpStatusCode >= HttpStatusCode.InternalServerError)
        {
            // Who should take the link is not there, or not ready.
            int status = (int)socket.HttpStatusCode;
            socket.Dispose();
            throw new WebSocketException(WebSocketError.Faulted, $"the response status was {status}", fault);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private static async ValueTask<Stream> OpenAsync(EndPoint address, Action<Socket>? opened, CancellationToken cancel)
    {
        Socket socket = new(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(address, cancel).ConfigureAwait(false);
            opened?.Invoke(socket);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
