using System.Diagnostics;
using System.Net.Sockets;

namespace Blockchain.Benchmarks.Downloads;

/// <summary>A downlink that loopback connections share. What they read passes it in order, at a fixed rate.</summary>
internal sealed class SharedLink(double bytesPerSecond)
{
    private const int TurnBytes = 4 << 10;
    private const int WindowBytes = 16 << 10;
    private const int SegmentBytes = 1_460;
    private const int LinuxMaxSegmentOption = 2;

    private readonly Lock _gate = new();
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private TimeSpan _freeAt;
    private long _bytes;

    /// <summary>All that has passed, including HTTP headers.</summary>
    public long Bytes => Interlocked.Read(ref _bytes);

    /// <summary>With loopback's large buffers and segments, the kernel would take whole files from the server at once.
    /// </summary>
    public static void ShrinkWindow(Socket socket)
    {
        socket.ReceiveBufferSize = WindowBytes;
        if (OperatingSystem.IsLinux())
        {
            socket.SetRawSocketOption(
                (int)SocketOptionLevel.Tcp, LinuxMaxSegmentOption, BitConverter.GetBytes(SegmentBytes));
        }
    }

    /// <summary>Receives one turn's bytes, and completes when they have passed the link.</summary>
    public async Task<int> ReceiveAsync(Socket socket, byte[] buffer)
    {
        int count = await socket.ReceiveAsync(buffer.AsMemory(0, TurnBytes));
        await PassAsync(count, CancellationToken.None);
        return count;
    }

    public async ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken cancel)
    {
        Socket socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            ShrinkWindow(socket);
            await socket.ConnectAsync(context.DnsEndPoint, cancel);
            return new PacedStream(socket, this);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private Task PassAsync(int bytes, CancellationToken cancel)
    {
        Interlocked.Add(ref _bytes, bytes);
        lock (_gate)
        {
            TimeSpan now = _clock.Elapsed;
            _freeAt = (_freeAt > now ? _freeAt : now) + TimeSpan.FromSeconds(bytes / bytesPerSecond);
            return Task.Delay(_freeAt - now, cancel);
        }
    }

    private sealed class PacedStream(Socket socket, SharedLink link) : NetworkStream(socket, ownsSocket: true)
    {
        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            int count = await base.ReadAsync(buffer[..Math.Min(buffer.Length, TurnBytes)], cancellationToken);
            if (count > 0)
            {
                await link.PassAsync(count, cancellationToken);
            }

            return count;
        }
    }
}
