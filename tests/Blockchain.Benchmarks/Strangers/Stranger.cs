using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Text;
using System.Text.Json;
using Blockchain.Core.Bytes;
using Blockchain.Core.Messages;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Benchmarks.Strangers;

/// <summary>
/// Somebody at one address without an account or an invitation, who keeps as many connections open as the bank allows,
/// opens those again that it closes, and asks all the time: to join with ever new keys, for the counters, for the
/// ledger.
/// </summary>
/// <param name="bank">Whom it bothers.</param>
/// <param name="ledger">Names the ledger; a stranger can have heard it.</param>
/// <param name="rate">Requests and new connections in a second, together.</param>
internal sealed class Stranger(IPEndPoint bank, Hash ledger, int connections, int rate) : IAsyncDisposable
{
    // On Linux the whole of 127.0.0.0/8 is this machine; the members are at 127.0.0.1.
    private static readonly IPEndPoint Self = new(IPAddress.Parse("127.0.0.2"), 0);
    private static readonly TimeSpan TurnEvery = TimeSpan.FromMilliseconds(10);

    private readonly SemaphoreSlim _turns = new(0);
    private readonly CancellationTokenSource _stop = new();
    private readonly PeriodicTimer _timer = new(TurnEvery);
    private Task _running = Task.CompletedTask;
    private long _asked;

    /// <summary>Requests and new connections so far.</summary>
    public long Asked => Interlocked.Read(ref _asked);

    /// <summary>Begins.</summary>
    /// <exception cref="CliException">This machine has no second address.</exception>
    public void Start()
    {
        try
        {
            using Socket trial = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            trial.Bind(Self);
        }
        catch (SocketException fault)
        {
            throw new CliException(
                ExitCode.Failed, $"the stranger needs the address {Self.Address}, which Linux has by itself.", fault);
        }

        _running = Task.WhenAll(Enumerable.Range(0, connections).Select(_ => Task.Run(AskAsync)).Append(CountAsync()));
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _timer.Dispose();
        _turns.Dispose();
        _stop.Dispose();
    }

    private async Task CountAsync()
    {
        while (await _timer.WaitForNextTickAsync(_stop.Token))
        {
            _turns.Release((int)Math.Max(1, rate * TurnEvery.TotalSeconds));
        }
    }

    private async Task TakeTurnAsync()
    {
        await _turns.WaitAsync(_stop.Token);
        Interlocked.Increment(ref _asked);
    }

    private async Task AskAsync()
    {
        byte[][] requests = Requests();
        while (true)
        {
            await TakeTurnAsync();
            try
            {
                using Socket socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
                socket.Bind(Self);
                await socket.ConnectAsync(bank, _stop.Token);
                await using SslStream stream = new(new NetworkStream(socket), false, static (_, _, _, _) => true);
                await stream.AuthenticateAsClientAsync(bank.Address.ToString()).WaitAsync(_stop.Token);
                Task reading = stream.CopyToAsync(Stream.Null, _stop.Token);
                for (int i = 0; !reading.IsCompleted; i++)
                {
                    await TakeTurnAsync();
                    await stream.WriteAsync(requests[i % requests.Length], _stop.Token);
                }
            }
            catch (Exception closed) when (closed is IOException or SocketException or AuthenticationException)
            {
                // The bank has other things to do. The next turn opens another connection.
            }
        }
    }

    private byte[][] Requests()
    {
        using KeyPair keys = KeyPair.Create();
        JoinRequest join = new("stranger", keys.PublicKey, 1, 1, "https://192.0.2.1", null);
        string body = JsonSerializer.Serialize(
            JoinBody.Signed(ledger, join, keys.Sign), WireJson.Default.JoinBody);
        string head = $"HTTP/1.1\r\nHost: {bank}\r\n";
        return
        [
            Encoding.UTF8.GetBytes($"POST {BankRoutes.Join} {head}Content-Type: application/json\r\n"
                + $"Content-Length: {body.Length}\r\n\r\n{body}"),
            Encoding.UTF8.GetBytes($"GET {SharedRoutes.Metrics} {head}\r\n"),
            Encoding.UTF8.GetBytes($"GET {BankRoutes.Ledger} {head}\r\n"),
        ];
    }
}
