using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Blockchain.IntegrationTests.Tabs;

/// <summary>An HTTP proxy on loopback that counts the bytes of responses, and spoils chosen ones.</summary>
internal sealed class FaultyNetwork : IDisposable
{
    private const int PartBytes = 200_000;

    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly List<(string Path, Fault Fault)> _planned = [];
    private long _bytes;

    public FaultyNetwork() => _listener.Start();

    /// <summary>A status without a body, or a failure in the middle of a large response.</summary>
    public enum Fault
    {
        None = 0,
        Empty = 200,
        NotFound = 404,
        Busy = 429,
        Unavailable = 503,
        Cut,
        Stall,

        /// <summary>A cacheable response with <see cref="Replacement"/> as its body.</summary>
        Replaced,
    }

    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    public byte[] Replacement { get; set; } = [];

    public int PlannedFaults
    {
        get
        {
            lock (_planned)
            {
                return _planned.Count;
            }
        }
    }

    /// <summary>The bytes since the last call.</summary>
    public long TakeBytes() => Interlocked.Exchange(ref _bytes, 0);

    /// <summary>Spoils the next requests whose path contains this text.</summary>
    public void Plan(string path, Fault fault, int times = 1)
    {
        lock (_planned)
        {
            _planned.AddRange(Enumerable.Repeat((path, fault), times));
        }
    }

    /// <summary>Forwards to a port, until it is disposed.</summary>
    public async Task ForwardAsync(int port)
    {
        try
        {
            while (true)
            {
                _ = ServeAsync(await _listener.AcceptTcpClientAsync(), port);
            }
        }
        catch (Exception fault) when (fault is SocketException or InvalidOperationException)
        {
            // Disposed.
        }
    }

    public void Dispose() => _listener.Dispose();

    private Fault TakeFault(string requestLine)
    {
        lock (_planned)
        {
            int index = _planned.FindIndex(each => requestLine.Contains(each.Path, StringComparison.Ordinal));
            if (index < 0)
            {
                return Fault.None;
            }

            Fault fault = _planned[index].Fault;
            _planned.RemoveAt(index);
            return fault;
        }
    }

    private byte[] ResponseFor(Fault fault)
    {
        const string Cacheable = "Cache-Control: max-age=3600, immutable\r\nContent-Type: text/javascript\r\n";
        (int status, string headers, byte[] body) =
            fault == Fault.Replaced ? (200, Cacheable, Replacement) : ((int)fault, "", []);
        string head = $"HTTP/1.1 {status} {fault}\r\n{headers}Content-Length: {body.Length}\r\n\r\n";
        return [.. Encoding.ASCII.GetBytes(head), .. body];
    }

    private async Task ServeAsync(TcpClient browser, int port)
    {
        using TcpClient near = browser, far = new();
        (Fault fault, long passed) = (Fault.None, 0);
        await far.ConnectAsync(IPAddress.Loopback, port);
        await Task.WhenAny(PassRequestsAsync(), PassResponsesAsync());

        async Task PassRequestsAsync()
        {
            byte[] buffer = new byte[16 << 10];
            while (await near.GetStream().ReadAsync(buffer) is > 0 and var count)
            {
                (fault, passed) = (TakeFault(Encoding.ASCII.GetString(buffer, 0, count).Split('\r')[0]), 0);
                await (fault is Fault.None or Fault.Cut or Fault.Stall
                    ? far.GetStream().WriteAsync(buffer.AsMemory(0, count))
                    : near.GetStream().WriteAsync(ResponseFor(fault)));
            }
        }

        async Task PassResponsesAsync()
        {
            byte[] buffer = new byte[16 << 10];
            while (await far.GetStream().ReadAsync(buffer) is > 0 and var count
                && (fault != Fault.Cut || passed < PartBytes))
            {
                if (fault != Fault.Stall || passed < PartBytes)
                {
                    passed += count;
                    Interlocked.Add(ref _bytes, count);
                    await near.GetStream().WriteAsync(buffer.AsMemory(0, count));
                }
            }
        }
    }
}
