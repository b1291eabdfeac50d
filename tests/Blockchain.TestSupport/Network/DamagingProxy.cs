using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Blockchain.Tests.Links;

/// <summary>Forwards plain connections on loopback, and flips one bit in the next link message of chosen kinds.
/// </summary>
internal sealed class DamagingProxy(int seed) : IDisposable
{
    private const int HandshakeMessages = 2;

    private readonly Dictionary<int, TcpListener> _listeners = [];
    private readonly ConcurrentDictionary<int, bool> _planned = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly Random _random = new(seed);
    private string? _plannedText;

    /// <summary>Whether to lengthen the WebSocket's frame instead, so that the receiver expects more bytes.</summary>
    public bool DamagesLength { get; set; }

    /// <summary>The kinds that were planned and have not passed yet.</summary>
    public int[] Planned => [.. _planned.Keys.Order()];

    public bool IsTextPlanned => Volatile.Read(ref _plannedText) is not null;

    public void Plan(params int[] kinds) => Array.ForEach(kinds, kind => _planned[kind] = true);

    /// <summary>Damages the character after the next occurrence of this text in an HTTP request or response.</summary>
    public void PlanAfter(string text) => Volatile.Write(ref _plannedText, text);

    /// <summary>The address that leads to a server through this proxy.</summary>
    public Uri Before(Uri server)
    {
        lock (_listeners)
        {
            if (!_listeners.TryGetValue(server.Port, out TcpListener? listener))
            {
                _listeners[server.Port] = listener = new TcpListener(IPAddress.Loopback, 0);
                listener.Start();
                _ = AcceptAsync(listener, server.Port);
            }

            return new UriBuilder(server) { Port = ((IPEndPoint)listener.LocalEndpoint).Port }.Uri;
        }
    }

    public void Dispose()
    {
        _stop.Cancel();
        _stop.Dispose();
        lock (_listeners)
        {
            _listeners.Values.ToList().ForEach(listener => listener.Dispose());
        }
    }

    private static bool IsEnd(Exception fault) =>
        fault is IOException or SocketException or OperationCanceledException or InvalidOperationException;

    private static async Task<byte[]> ReadAsync(Stream from, int count)
    {
        byte[] bytes = new byte[count];
        await from.ReadExactlyAsync(bytes);
        return bytes;
    }

    private async Task AcceptAsync(TcpListener listener, int port)
    {
        try
        {
            while (true)
            {
                _ = ServeAsync(await listener.AcceptTcpClientAsync(_stop.Token), port);
            }
        }
        catch (Exception fault) when (IsEnd(fault))
        {
            // Disposed.
        }
    }

    private async Task ServeAsync(TcpClient caller, int port)
    {
        using TcpClient near = caller, far = new() { NoDelay = true };
        try
        {
            near.NoDelay = true;
            await far.ConnectAsync(IPAddress.Loopback, port, _stop.Token);
            await await Task.WhenAny(
                PassAsync(near.GetStream(), far.GetStream()), PassAsync(far.GetStream(), near.GetStream()))
                .WaitAsync(_stop.Token);
        }
        catch (Exception fault) when (IsEnd(fault))
        {
            // One side has closed the connection.
        }
    }

    private async Task PassAsync(Stream from, Stream to)
    {
        StringBuilder read = new();
        while (read.Length < 4 || read.ToString(read.Length - 4, 4) != "\r\n\r\n")
        {
            read.Append((char)(await ReadAsync(from, 1))[0]);
        }

        string head = read.ToString();
        await to.WriteAsync(DamageText(Encoding.Latin1.GetBytes(head)));
        if (head.Contains("upgrade: websocket", StringComparison.OrdinalIgnoreCase))
        {
            await PassFramesAsync(from, to);
        }

        byte[] buffer = new byte[64 << 10];
        while (await from.ReadAsync(buffer) is > 0 and var count)
        {
            await to.WriteAsync(DamageText(buffer[..count]));
        }
    }

    private byte[] DamageText(byte[] bytes)
    {
        if (Volatile.Read(ref _plannedText) is { } text
            && bytes.AsSpan(..^1).IndexOf(Encoding.ASCII.GetBytes(text)) is >= 0 and var start
            && Interlocked.Exchange(ref _plannedText, null) is not null)
        {
            // A hexadecimal digit stays one, so that the text still parses.
            ref byte next = ref bytes[start + text.Length];
            next = (byte)(next == '1' ? '2' : '1');
        }

        return bytes;
    }

    private async Task PassFramesAsync(Stream from, Stream to)
    {
        for (int count = 0; ; count++)
        {
            byte[] start = await ReadAsync(from, 2);
            int length = start[1] & 127;
            byte[] extended = await ReadAsync(from, length switch { 126 => 2, 127 => 8, _ => 0 });
            length = extended is [] ? length : extended.Aggregate(0, static (sum, next) => (sum << 8) | next);
            byte[] mask = await ReadAsync(from, start[1] > 127 ? 4 : 0);
            byte[] payload = await ReadAsync(from, length);
            byte[] plain = mask is [] ? payload : [.. payload.Select((value, i) => (byte)(value ^ mask[i % 4]))];
            byte[] frame = [.. start, .. extended, .. mask, .. payload];
            if (count >= HandshakeMessages && start[0] == 0x82 && TakePlanned(plain) is var (offset, size))
            {
                Damage(frame, frame.Length - length + offset, size);
            }

            await to.WriteAsync(frame);
        }
    }

    private void Damage(byte[] frame, int start, int size)
    {
        lock (_random)
        {
            if (!DamagesLength)
            {
                frame[start + _random.Next(size)] ^= (byte)(1 << _random.Next(8));
            }
            else if ((frame[1] & 127) == 126)
            {
                frame[2] ^= 0x80;
            }
            else
            {
                frame[1] |= 127;
            }
        }
    }

    // Finds a message of a planned kind. The header with the checksum is skipped, since it has no format byte.
    private (int Offset, int Size)? TakePlanned(byte[] payload)
    {
        for (int offset = 0; offset + 6 <= payload.Length;)
        {
            long size = 4L + BinaryPrimitives.ReadUInt32BigEndian(payload.AsSpan(offset));
            if (size > payload.Length - offset)
            {
                return null;
            }

            if (payload[offset + 4] == 2 && _planned.TryRemove(payload[offset + 5], out _))
            {
                return (offset, (int)size);
            }

            offset += (int)size;
        }

        return null;
    }
}
