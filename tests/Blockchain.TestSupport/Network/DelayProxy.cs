using System.Net;
using System.Net.Sockets;
using Blockchain.Benchmarks.Downloads;

namespace Blockchain.Benchmarks.Distance;

/// <summary>Forwards connections to a loopback port with half a round trip of delay each way. A new connection costs
/// one more round trip, for the TCP handshake.</summary>
internal sealed class DelayProxy : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly DelayLine _line;
    private readonly SharedLink? _downlink;
    private long _bytes;

    /// <param name="downlink">Limits the bandwidth from the target; null for no limit.</param>
    public DelayProxy(DelayLine line, int targetPort, SharedLink? downlink = null)
    {
        _line = line;
        _downlink = downlink;
        _listener.Start();
        _ = AcceptAsync(targetPort);
    }

    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    /// <summary>TCP payload so far, in both directions.</summary>
    public long Bytes => Interlocked.Read(ref _bytes);

    /// <summary>Until this completes, connections stay open and deliver nothing.</summary>
    public Task Resumed { get; set; } = Task.CompletedTask;

    /// <summary>Sends one byte back and forth through a proxy until stopped, at least once.</summary>
    /// <returns>The round trips, in milliseconds.</returns>
    public static async Task<List<double>> ProbeAsync(DelayLine line, CancellationToken stop)
    {
        using TcpListener echo = new(IPAddress.Loopback, 0);
        echo.Start();
        using DelayProxy proxy = new(line, ((IPEndPoint)echo.LocalEndpoint).Port);
        using Socket near = new(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        await near.ConnectAsync(IPAddress.Loopback, proxy.Port, CancellationToken.None);
        using Socket far = await echo.AcceptSocketAsync(CancellationToken.None);
        byte[] ping = new byte[1];
        List<double> times = [];
        while (times.Count < 2 || !stop.IsCancellationRequested)
        {
            TimeSpan start = line.Now;
            near.Send(ping);
            await far.ReceiveAsync(ping, CancellationToken.None);
            far.Send(ping);
            await near.ReceiveAsync(ping, CancellationToken.None);
            times.Add((line.Now - start).TotalMilliseconds);
        }

        // The first one includes the handshake.
        return times[1..];
    }

    /// <summary>Stops accepting. Open connections last until their ends close them.</summary>
    public void Dispose() => _listener.Dispose();

    private async Task DeliverAsync(Task arrival, Task previous, Socket to, byte[] bytes)
    {
        await arrival;
        await previous;
        await Resumed;
        try
        {
            if (bytes is [])
            {
                to.Shutdown(SocketShutdown.Send);
            }
            else
            {
                await to.SendAsync(bytes);
            }
        }
        catch (SocketException)
        {
            // The receiver has gone. The opposite direction passes that on.
        }
    }

    private async Task AcceptAsync(int targetPort)
    {
        while (true)
        {
            // Disposing of the listener ends this loop with an exception.
            _ = ServeAsync(await _listener.AcceptSocketAsync(), targetPort);
        }
    }

    private async Task ServeAsync(Socket accepted, int targetPort)
    {
        TimeSpan established = _line.Now + _line.RoundTrip;
        using Socket near = accepted;
        using Socket far = new(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        near.NoDelay = true;
        if (_downlink is not null)
        {
            SharedLink.ShrinkWindow(far);
        }

        await far.ConnectAsync(IPAddress.Loopback, targetPort);
        await Task.WhenAll(PumpAsync(near, far, established, null), PumpAsync(far, near, established, _downlink));
    }

    private async Task PumpAsync(Socket from, Socket to, TimeSpan established, SharedLink? link)
    {
        byte[] buffer = new byte[65_536];
        Task delivered = Task.CompletedTask;
        int count;
        do
        {
            try
            {
                count = await (link?.ReceiveAsync(from, buffer) ?? from.ReceiveAsync(buffer));
            }
            catch (SocketException)
            {
                count = 0;
            }

            Interlocked.Add(ref _bytes, count);
            Task arrival = _line.ArrivalAsync(_line.Now > established ? _line.Now : established);
            delivered = DeliverAsync(arrival, delivered, to, buffer[..count]);
        }
        while (count > 0);

        await delivered;
    }
}
