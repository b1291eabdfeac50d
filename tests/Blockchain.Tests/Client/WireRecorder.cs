using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Blockchain.Tests.Client;

/// <summary>Stands between two processes, passes everything on and keeps a copy.</summary>
internal sealed class WireRecorder : IAsyncDisposable
{
    private readonly TcpListener _listener;
    private readonly CancellationTokenSource _stop = new();
    private readonly MemoryStream _heard = new();
    private readonly Task _serving;

    /// <param name="at">Where it stands; null for a free port.</param>
    public WireRecorder(int target, IPEndPoint? at = null)
    {
        _listener = new TcpListener(at ?? new IPEndPoint(IPAddress.Loopback, 0));
        _listener.Start();
        _serving = ServeAsync(target);
    }

    /// <summary>Rewrites what passes, read as Latin-1.</summary>
    public Func<string, string> Edit { get; set; } = text => text;

    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    public string Heard
    {
        get
        {
            lock (_heard)
            {
                return Encoding.Latin1.GetString(_heard.ToArray());
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        _listener.Stop();
        await _serving.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
    }

    private async Task ServeAsync(int target)
    {
        List<Task> passing = [];
        while (!_stop.IsCancellationRequested)
        {
            TcpClient caller = await _listener.AcceptTcpClientAsync(_stop.Token);
            TcpClient called = new();
            await called.ConnectAsync(IPAddress.Loopback, target, _stop.Token);
            passing.Add(PassAsync(caller, called));
            passing.Add(PassAsync(called, caller));
        }
    }

    private async Task PassAsync(TcpClient from, TcpClient to)
    {
        byte[] buffer = new byte[1 << 16];
        try
        {
            while (await from.GetStream().ReadAsync(buffer, _stop.Token) is > 0 and var count)
            {
                lock (_heard)
                {
                    _heard.Write(buffer, 0, count);
                }

                byte[] edited = Encoding.Latin1.GetBytes(Edit(Encoding.Latin1.GetString(buffer, 0, count)));
                await to.GetStream().WriteAsync(edited, _stop.Token);
            }
        }
        catch (Exception fault) when (fault is IOException or OperationCanceledException or InvalidOperationException)
        {
            // One of the two has gone.
        }

        from.Dispose();
        to.Dispose();
    }
}
