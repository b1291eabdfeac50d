using System.Globalization;
using System.Net.Sockets;
using System.Text;
using Blockchain.Infrastructure;

namespace Blockchain.Benchmarks.Callers;

/// <summary>Posts keyed payments on a blocking socket. It shares the cores with the servers, so it avoids the thread
/// handoffs of <see cref="HttpClient"/>.</summary>
internal sealed class HttpCaller : ICaller
{
    private const int TimeoutMs = 40_000;

    private readonly Socket _socket =
        new(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true, ReceiveTimeout = TimeoutMs };

    private readonly byte[] _response = new byte[16_384];
    private readonly byte[] _request;
    private readonly int _keyOffset;

    public HttpCaller(Uri client, string token, string payee, decimal amount)
    {
        string body = FormattableString.Invariant($$"""{"to":"{{payee}}","amount":"{{amount}}"}""");
        string head = $"POST /transfers HTTP/1.1\r\nHost: {client.Authority}\r\nAuthorization: Bearer {token}\r\n"
            + $"Content-Type: application/json\r\nContent-Length: {body.Length}\r\nIdempotency-Key: ";
        _request = Encoding.ASCII.GetBytes($"{head}{Guid.Empty}\r\n\r\n{body}");
        _keyOffset = head.Length;
        _socket.Connect(client.Host, client.Port);
    }

    public void Pay()
    {
        Guid.NewGuid().TryFormat(_request.AsSpan(_keyOffset), out _);
        _socket.Send(_request);
        int length = 0;
        do
        {
            int read = _socket.Receive(_response.AsSpan(length));
            length += read > 0 ? read : throw Failure(length);
        }
        while (!IsComplete(_response.AsSpan(0, length)));

        if (_response.AsSpan(0, length).IndexOf("\"status\":\"SUCCESS\""u8) < 0)
        {
            throw Failure(length);
        }
    }

    public void Dispose() => _socket.Dispose();

    private static bool IsComplete(ReadOnlySpan<byte> response)
    {
        int end = response.IndexOf("\r\n\r\n"u8);
        if (end < 0)
        {
            return false;
        }

        ReadOnlySpan<byte> header = "\r\nContent-Length: "u8;
        int start = response[..end].IndexOf(header);
        if (start < 0)
        {
            return response.EndsWith("\r\n0\r\n\r\n"u8);
        }

        ReadOnlySpan<byte> value = response[(start + header.Length)..];
        return response.Length >= end + 4 + int.Parse(value[..value.IndexOf("\r"u8)], CultureInfo.InvariantCulture);
    }

    private CliException Failure(int length) => new(
        ExitCode.Failed,
        $"a payment did not succeed: '{Encoding.UTF8.GetString(_response, 0, length).ReplaceLineEndings(" ")}'");
}
