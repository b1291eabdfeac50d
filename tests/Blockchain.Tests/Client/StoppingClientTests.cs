using System.Net;
using System.Net.Sockets;
using Blockchain.Client.Hosting.Prompt;
using Blockchain.Client.Hosting.Remote;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Tests.Client;

/// <summary>A script connects to its running client just as that one stops.</summary>
public sealed class StoppingClientTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly TcpListener _client = new(IPAddress.Loopback, 0);
    private readonly StringWriter _output = new();
    private readonly FolderLock _lock;

    public StoppingClientTests()
    {
        _lock = FolderLock.Take(_folder.Path);
        _client.Start();
        File.WriteAllText(Path.Combine(_folder.Path, "token"), "secret");
        RunningAddress.Write(_folder.Path, new Uri($"http://{_client.LocalEndpoint}"), null);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_command_that_it_never_asked_for_is_known_not_to_have_run(bool resets)
    {
        Task<int> script = PayAsync();
        using (Socket connection = await _client.AcceptSocketAsync().WaitAsync(SmallNetwork.Patience))
        {
            await ReadUntilAsync(connection, "\r\n\r\n");
            connection.LingerState = new LingerOption(resets, 0);
            _client.Stop();
        }

        await Assert.ThrowsAsync<ClientGoneException>(() => script.WaitAsync(SmallNetwork.Patience));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_command_that_it_received_is_not_repeated(bool resets)
    {
        Task<int> script = PayAsync();
        using (Socket connection = await _client.AcceptSocketAsync().WaitAsync(SmallNetwork.Patience))
        {
            await ReadUntilAsync(connection, "\r\n\r\n");
            await connection.SendAsync("HTTP/1.1 100 Continue\r\n\r\n"u8.ToArray());
            await ReadUntilAsync(connection, "t bob 5");
            connection.LingerState = new LingerOption(resets, 0);
        }

        (await script.WaitAsync(SmallNetwork.Patience)).Should().Be(ExitCode.Unreachable);
        _output.ToString().Should().Contain("The outcome is unknown");
        _client.Pending().Should().BeFalse();
    }

    [Slow]
    [Fact]
    public async Task A_client_that_hangs_in_the_TLS_handshake_is_reported_and_not_waited_for()
    {
        RunningAddress.Write(_folder.Path, new Uri($"https://{_client.LocalEndpoint}"), null);

        (await PayAsync().WaitAsync(SmallNetwork.Patience)).Should().Be(ExitCode.Unreachable);

        _output.ToString().Should().Contain("the command was not run");
    }

    public void Dispose()
    {
        _client.Dispose();
        _lock.Dispose();
        _folder.Dispose();
    }

    private Task<int> PayAsync()
    {
        Script script = new(new StringReader("t bob 5"), _output, _output, new ScriptOptions(false, false));
        return script.RunAsync(new RemoteTarget(_folder.Path, script, json: false, bank: null), default);
    }

    private static async Task ReadUntilAsync(Socket connection, string end)
    {
        byte[] next = new byte[1];
        for (string text = ""; !text.EndsWith(end, StringComparison.Ordinal); text += (char)next[0])
        {
            (await connection.ReceiveAsync(next).WaitAsync(SmallNetwork.Patience)).Should().Be(1);
        }
    }
}
