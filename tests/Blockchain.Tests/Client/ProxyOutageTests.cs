using System.Net;
using System.Net.Sockets;
using Blockchain.Client.Hosting;

namespace Blockchain.Tests.Client;

/// <summary>A TCP proxy accepts connections although its bank is down, and then closes or resets them.</summary>
public sealed class ProxyOutageTests
{
    [Theory]
    [InlineData("http", false)]
    [InlineData("http", true)]
    [InlineData("https", false)]
    [InlineData("https", true)]
    public async Task The_client_names_the_outage_and_keeps_waiting(string scheme, bool resets)
    {
        using TemporaryFolder data = new();
        using TcpListener proxy = new(IPAddress.Loopback, 0);
        using CancellationTokenSource stop = new(SmallNetwork.Patience);
        proxy.Start();
        Task dropping = DropAsync(proxy, resets, stop.Token);
        Uri bank = new($"{scheme}://{proxy.LocalEndpoint}");

        await using ClientHost alice = await ClientHost.StartAsync(
            new() { Bank = bank, Name = "alice", DataDirectory = data.Path }, null, default);
        await SmallNetwork.UntilAsync(alice, _ => alice.Session.BankTrouble is not null);

        alice.Session.BankTrouble.Should().Match("*closed the connection*proxy*down*").And.NotContain("https");
        alice.Session.IsAnswered.Should().BeFalse("the bank may come back");
        await stop.CancelAsync();
        await dropping.ConfigureAwait(
            ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
    }

    [Fact]
    public async Task A_bank_that_does_require_https_is_not_waited_for()
    {
        await using SmallNetwork network = await SmallNetwork.StartAsync(tls: true);

        ClientHost alice = await network.ClientAsync(
            network.Options("alice") with { Bank = new($"http://{network.Bank.Address.Authority}"), Tls = false });
        await SmallNetwork.UntilAsync(alice, _ => alice.Session.BankTrouble is not null);

        alice.Session.BankTrouble.Should().Contain("requires https");
        alice.Session.IsAnswered.Should().BeTrue();
    }

    private static async Task DropAsync(TcpListener proxy, bool resets, CancellationToken stop)
    {
        byte[] request = new byte[16 << 10];
        while (true)
        {
            using Socket caller = await proxy.AcceptSocketAsync(stop);
            await caller.ReceiveAsync(request, stop);
            caller.LingerState = new LingerOption(resets, 0);
        }
    }
}
