using System.Net;
using System.Net.Sockets;
using System.Text;
using Blockchain.Infrastructure;

namespace Blockchain.Benchmarks.Callers;

/// <summary>Executes a prepared statement that must return true, on a blocking socket. Npgsql takes several times the
/// CPU time of <see cref="HttpCaller"/>, which would bias the comparison against PostgreSQL.</summary>
internal sealed class PostgresCaller : ICaller
{
    private const int TimeoutMs = 40_000;

    private static readonly byte[] Sync = Message("S", "");
    private static readonly byte[] Ready = Message("Z", "I");
    private static readonly byte[] Committed =
        [.. Message("D", "\0\u0001\0\0\0\u0001t"), .. Message("C", "SELECT 1\0"), .. Ready];

    // Binds the statement "pay" without parameters, and executes it without a row limit.
    private static readonly byte[] Execute =
        [.. Message("B", "\0pay\0\0\0\0\0\0\0"), .. Message("E", "\0\0\0\0\0"), .. Sync];

    private readonly Socket _socket =
        new(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true, ReceiveTimeout = TimeoutMs };

    private readonly byte[] _response = new byte[16_384];

    public PostgresCaller(int port, string user, string statement)
    {
        _socket.Connect(IPAddress.Loopback, port);

        // Startup with protocol 3.0, then Parse.
        Exchange(Message("", $"\0\u0003\0\0user\0{user}\0database\0postgres\0\0"), Ready);
        Exchange([.. Message("P", $"pay\0{statement}\0\0\0"), .. Sync], [.. Message("1", ""), .. Ready]);
    }

    public void Pay() => Exchange(Execute, Committed);

    public void Dispose() => _socket.Dispose();

    private static byte[] Message(string type, string body) =>
    [
        .. Encoding.ASCII.GetBytes(type), .. BitConverter.GetBytes(IPAddress.HostToNetworkOrder(4 + body.Length)),
        .. Encoding.ASCII.GetBytes(body),
    ];

    private void Exchange(byte[] request, byte[] expectedEnd)
    {
        _socket.Send(request);
        int length = 0;
        int read;
        do
        {
            read = _socket.Receive(_response.AsSpan(length));
            length += read;
        }
        while (read > 0 && !_response.AsSpan(0, length).EndsWith(Ready));

        if (!_response.AsSpan(0, length).EndsWith(expectedEnd))
        {
            string text = string.Concat(_response[..length].Select(code => code < ' ' ? ' ' : (char)code));
            throw new CliException(ExitCode.Failed, $"a payment did not succeed in PostgreSQL: '{text}'");
        }
    }
}
