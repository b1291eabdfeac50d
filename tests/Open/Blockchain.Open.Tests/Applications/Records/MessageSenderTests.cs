using System.Net;
using System.Net.Sockets;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;
using Blockchain.Open.Applications.Records;
using Blockchain.Open.Applications.Wallet;
using Blockchain.Open.Core.Transactions;
using Blockchain.Open.Node;
using Blockchain.Open.Node.Tcp;
using Blockchain.Open.Tests.Node;
using Blockchain.Tests;
using Microsoft.Extensions.Logging.Abstractions;

namespace Blockchain.Open.Tests.Applications.Records;

/// <summary>What `message send` says over TCP, and what `record add` takes.</summary>
public sealed class MessageSenderTests
{
    private readonly OwnerKey _key = OwnerKeys.Of(Sample.Seed(1));
    private readonly WriteAttempt _attempt = new();

    [Fact]
    public async Task A_node_takes_the_message_and_its_signature()
    {
        List<Transaction> taken = [];
        await using TransactionPort port = TransactionPort.Start(
            new IPEndPoint(IPAddress.Loopback, 0),
            (message, _) =>
            {
                taken.Add(message);
                return Task.FromResult(Refusal.None);
            },
            static _ => { }, new NodeCounters(), TimeProvider.System, NullLogger.Instance);

        (await SendAsync(port.Port, "größer")).Should().BeTrue();

        taken.Should().ContainSingle().Which.Should().BeOfType<Transaction.Message>()
            .Which.Text.Should().Be("größer");
        (_attempt.Outcome, _attempt.Txid).Should().Be((WriteOutcome.Applied, $"{taken[0].Id}"));
    }

    [Theory]
    [InlineData("", 3, "*does not answer*")]
    [InlineData("\0\u0002{}", 1, "the answer of * is not {\"response\": true} or false*")]
    [InlineData("\0\u0001{", 1, "the answer of * is not {\"response\": true} or false*")]
    public async Task A_server_that_speaks_otherwise_is_one_clear_error(string answer, int exitCode, string expected)
    {
        using TcpListener server = new(IPAddress.Loopback, 0);
        server.Start();
        Task serving = ServeAsync(server, answer);

        Func<Task> send = () => SendAsync(((IPEndPoint)server.LocalEndpoint).Port, "hello");

        (await send.Should().ThrowAsync<CliException>()).WithMessage(expected).Which.ExitCode.Should().Be(exitCode);
        _attempt.Outcome.Should().Be(WriteOutcome.Unknown);
        await serving;
    }

    [Fact]
    public async Task A_rejected_message_is_not_applied()
    {
        using TcpListener server = new(IPAddress.Loopback, 0);
        server.Start();
        Task serving = ServeAsync(server, "\0\u0012{\"response\":false}");

        (await SendAsync(((IPEndPoint)server.LocalEndpoint).Port, "hello")).Should().BeFalse();

        _attempt.Outcome.Should().Be(WriteOutcome.NotApplied);
        await serving;
    }

    [Fact]
    public void A_file_that_is_called_JSON_must_be()
    {
        using TemporaryFolder folder = new();
        string file = folder.File("lamp.json");
        File.WriteAllText(file, "{\n  \"lamp\": [ true ]\n}\n");
        RecordCommands.TextOf("@" + file).Should().Be("{\"lamp\":[true]}");
        File.WriteAllText(file, "{\n  lamp\n}");

        Action read = () => RecordCommands.TextOf("@" + file);

        read.Should().Throw<CliException>().WithMessage("*lamp.json is not valid JSON: see line 2.");
    }

    private Task<bool> SendAsync(int port, string text) =>
        MessageSender.SendAsync(new Uri($"tcp://127.0.0.1:{port}"), _key, text, _attempt, CancellationToken.None);

    private static async Task ServeAsync(TcpListener server, string answer)
    {
        using Socket client = await server.AcceptSocketAsync();
        await client.ReceiveAsync(new byte[1_024]);
        await client.SendAsync(System.Text.Encoding.ASCII.GetBytes(answer));
        client.Shutdown(SocketShutdown.Send);
    }
}
