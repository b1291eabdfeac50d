using System.Net;
using System.Net.Sockets;

namespace Blockchain.Hosting.Http;

/// <summary>Tells a command that chooses its own port which ones to avoid.</summary>
public static class PortProbe
{
    // The kernel completes a loopback connection at once, but Windows takes seconds to report a refused one.
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromMilliseconds(100);

    /// <summary>Binding alone would not tell: macOS and Windows let a server take 127.0.0.1 on a port where another
    /// listens on all addresses, and then send it that server's local connections.</summary>
    public static bool IsBusy(IPEndPoint address) =>
        address.Port != 0 && (AcceptsConnections(address) || !CanBind(address));

    internal static bool AcceptsConnections(IPEndPoint address)
    {
        try
        {
            using Socket socket = new(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { Blocking = false };
            BeginConnect(socket, address);

            // A socket can connect to itself if the system happens to give it the same port.
            return socket.Poll(ConnectTimeout, SelectMode.SelectWrite)
                && socket.GetSocketOption(SocketOptionLevel.Socket, SocketOptionName.Error) is 0
                && socket.Connected && !address.Equals(socket.LocalEndPoint);
        }
        catch (SocketException)
        {
            return false;
        }
    }

    private static void BeginConnect(Socket socket, IPEndPoint address)
    {
        try
        {
            socket.Connect(address);
        }
        catch (SocketException pending) when (pending.SocketErrorCode == SocketError.WouldBlock)
        {
            // The socket becomes writable when the attempt ends.
        }
    }

    private static bool CanBind(IPEndPoint address)
    {
        try
        {
            using Socket socket = new(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            socket.Bind(address);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
