using System.Net;
using System.Net.Sockets;
using Blockchain.Hosting.Http;

namespace Blockchain.Tests.Bank.Listener;

/// <summary>The web listener's connections, all from one address, as behind a proxy.</summary>
public sealed class WebConnectionTests : IAsyncLifetime
{
    // Larger than the buffers of a loopback connection.
    private const int LargeBytes = 32 << 20;

    private readonly WebBank _bank = new();
    private readonly List<TcpClient> _idle = [];

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        _idle.ForEach(static each => each.Dispose());
        await _bank.DisposeAsync();
    }

    [Fact]
    [Slow]
    public async Task A_class_keeps_six_connections_for_each_phone()
    {
        _bank.Options = _bank.Options with { ClassSize = 400 };
        await _bank.StartAsync();

        await OpenIdleAsync(400 * ConnectionRoom.PerBrowser);

        foreach (TcpClient connection in _idle)
        {
            (await AskAsync(connection)).Should().Be("HTTP/1.1 200 OK");
        }
    }

    [Fact]
    [Slow]
    public async Task Idle_connections_beyond_the_limit_do_not_cut_an_older_download()
    {
        await File.WriteAllBytesAsync(Path.Combine(_bank.Options.Files, "large.wasm"), new byte[LargeBytes]);
        await _bank.StartAsync();
        using HttpClient phone = new();
        await using Stream download = await phone.GetStreamAsync(new Uri(_bank.Listener, "large.wasm"));

        await OpenIdleAsync(ServiceDefaults.UnprovenConnections + 50);

        using MemoryStream received = new();
        await download.CopyToAsync(received);
        received.Length.Should().Be(LargeBytes);
        (await AskAsync(_idle[0])).Should().BeNull("it has been idle longest");
    }

    private async Task OpenIdleAsync(int count)
    {
        while (_idle.Count < count)
        {
            _idle.Add(new TcpClient());
            await _idle[^1].ConnectAsync(IPAddress.Loopback, _bank.Listener.Port);
            (await AskAsync(_idle[^1])).Should().Be("HTTP/1.1 200 OK");
        }
    }

    /// <returns>The status line; null if the connection has ended.</returns>
    private static async Task<string?> AskAsync(TcpClient connection)
    {
        try
        {
            await connection.GetStream().WriteAsync("HEAD / HTTP/1.1\r\nHost: localhost\r\n\r\n"u8.ToArray());
            using StreamReader reader = new(connection.GetStream(), leaveOpen: true);
            string? status = await reader.ReadLineAsync();
            while (await reader.ReadLineAsync() is { Length: > 0 })
            {
                // Skips the headers.
            }

            return status;
        }
        catch (IOException)
        {
            return null;
        }
    }
}
