using System.Net;
using System.Net.Sockets;
using System.Text;
using Blockchain.Payments;

namespace Blockchain.Tests.Client;

public sealed class StreamReconnectTests
{
    [Fact]
    public async Task The_loop_of_the_readme_survives_a_killed_client_and_resumes_after_its_last_block()
    {
        using TemporaryFolder folder = new();
        File.WriteAllText(folder.File("token"), "token");
        using TcpListener listener = new(IPAddress.Loopback, 0);
        listener.Start();
        using IAccountApi account = PaymentApi.ConnectAccount($"http://{listener.LocalEndpoint}", folder.Path);
        using CancellationTokenSource stop = new(SmallNetwork.Patience);
        List<long?> blocks = [];
        Task following = FollowAsync(account, payment => blocks.Add(payment.Block), stop.Token);

        await ServeAsync(listener, 7, stop.Token);
        await ServeAsync(listener, null, stop.Token);
        string resumed = await ServeAsync(listener, 8, stop.Token);
        (await ServeAsync(listener, null, stop.Token)).Should().Contain("Last-Event-ID: 8");
        await stop.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => following);
        resumed.Should().Contain("Last-Event-ID: 7");
        blocks.Should().Equal(7, 8);
        string loop = Unindented("src/Blockchain.Payments/README.md").Split("```csharp")[^1].Split("```")[0];
        Unindented("tests/Blockchain.Tests/Client/StreamReconnectTests.cs").Should().Contain(loop);
    }

    private static string Unindented(string path) =>
        string.Join('\n', File.ReadLines(Repository.PathOf(path)).Select(line => line.Trim()));

    private static async Task FollowAsync(IAccountApi account, Action<Payment> process, CancellationToken cancellation)
    {
        long? last = null;
        TimeSpan pause = TimeSpan.Zero;
        while (true)
        {
            try
            {
                await foreach (Payment payment in account.StreamAsync(last, cancellation))
                {
                    process(payment);
                    last = payment.Block;
                }
            }
            catch (Exception error) when (error is IOException or Refit.ApiRequestException)
            {
                // The client is down.
            }

            await Task.Delay(pause, cancellation);
        }
    }

    /// <summary>Closes a connection as a killed process does: after one event, or before any response.</summary>
    /// <returns>The request's headers.</returns>
    private static async Task<string> ServeAsync(TcpListener listener, int? block, CancellationToken cancellation)
    {
        using TcpClient connection = await listener.AcceptTcpClientAsync(cancellation);
        using StreamReader reader = new(connection.GetStream());
        StringBuilder headers = new();
        while (await reader.ReadLineAsync(cancellation) is { Length: > 0 } line)
        {
            headers.AppendLine(line);
        }

        string events = $": keep-alive\n\nevent: transfer\ndata: {{\"block\":{block}}}\nid: {block}\n\n";
        string response = "HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nTransfer-Encoding: chunked\r\n\r\n"
            + $"{events.Length:x}\r\n{events}\r\n";
        await connection.GetStream().WriteAsync(Encoding.ASCII.GetBytes(block is null ? "" : response), cancellation);
        return headers.ToString();
    }
}
