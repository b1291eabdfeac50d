using System.Net.Sockets;
using System.Text;
using Blockchain.Client.Hosting;
using Blockchain.Core.Protocol.Client;
using Microsoft.Extensions.Logging;

namespace Blockchain.Tests.Client;

public sealed class ResetRequestTests
{
    [Fact]
    public async Task A_caller_that_resets_its_connection_during_a_request_is_not_logged_as_a_defect()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync();
        using PeerHandshakeLogTests.Warnings warnings = new();
        await using ClientHost alice = await ClientHost.StartAsync(
            network.Options("alice"), (logging, _) => logging.AddProvider(warnings), default);
        await SmallNetwork.UntilAsync(alice, process => process.Phase == ClientPhase.Member);
        string token = await File.ReadAllTextAsync(Path.Combine(network.DataDirectory, "clients", "alice", "token"));
        byte[] head = Encoding.ASCII.GetBytes(
            $"POST /transfers HTTP/1.1\r\nHost: {alice.Address.Authority}\r\nAuthorization: Bearer {token.Trim()}\r\n"
                + "Content-Type: application/json\r\nContent-Length: 50\r\nExpect: 100-continue\r\n\r\n");

        // The failed read races with Kestrel's own notice of the reset.
        for (int i = 0; i < 20; i++)
        {
            using Socket caller = new(SocketType.Stream, ProtocolType.Tcp) { LingerState = new LingerOption(true, 0) };
            await caller.ConnectAsync(alice.Address.Host, alice.Address.Port);
            await caller.SendAsync(head);
            byte[] answer = new byte[64];
            int length = await caller.ReceiveAsync(answer).WaitAsync(SmallNetwork.Patience);
            Encoding.ASCII.GetString(answer, 0, length).Should().StartWith("HTTP/1.1 100");
        }

        await alice.DisposeAsync();
        warnings.Names.Should().BeEmpty();
    }
}
