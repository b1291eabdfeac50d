using System.Net;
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
    /// <exception cref="WebSocketException">There is no connection; says why.</exception>
    /// <exception cref="LinkFaultException">Somebody answers who does not hold the key that belongs there.</exception>
    /// <exception cref="OperationCanceledException">It was given up.</exception>
    public static async Task<WebSocket> ConnectAsync(
        Uri address, CancellationToken cancellationToken, KeyPair? self = null)
    {
        ClientWebSocket socket = new() { Options = { CollectHttpResponseDetails = true } };
        try
        {
            using HttpMessageInvoker http = new(new DirectHandler(address, self));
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
}
