using System.Net;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Threading.Channels;
using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol;
using Blockchain.Hosting.Http;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Keys;
using Blockchain.Infrastructure.Links;
using Blockchain.Tests.Infrastructure.Links;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Logging.Abstractions;

namespace Blockchain.Tests.Client;

/// <summary>A loop that lags must not speak on a connection whose beginning it has not come to.</summary>
public sealed class BankLinkTests : IAsyncDisposable
{
    private readonly TemporaryFolder _data = new();
    private readonly KeyPair _bankKeys = KeyPair.Create();
    private readonly Channel<LinkConnection> _accepted = Channel.CreateUnbounded<LinkConnection>();
    private readonly Channel<ToBank> _received = Channel.CreateUnbounded<ToBank>();
    private readonly Inbox _inbox = new();
    private readonly ClientFolder _folder;
    private WebApplication? _bank;
    private BankLink? _link;
    private BankAddresses? _banks;

    public BankLinkTests()
    {
        _folder = ClientFolder.Open(_data.Path, "anna", "http://127.0.0.1:8000/");
        _folder.Update(_folder.Identity with { Id = 1, Ledger = Hash.Empty, BankKey = _bankKeys.PublicKey });
    }

    public async ValueTask DisposeAsync()
    {
        _inbox.Drop();
        await _link!.StopAsync(default);
        _link.Dispose();
        await _bank!.StopAsync();
        await _bank.DisposeAsync();
        _folder.Dispose();
        _bankKeys.Dispose();
        _data.Dispose();
    }

    [Fact]
    public async Task What_is_said_while_a_new_connection_is_up_unheard_does_not_go_there()
    {
        BankLink link = await StartAsync();
        LinkConnection first = await NextAsync(_accepted);
        await HearAsync<ClientInput.BankConnected>();
        _ = first.CloseAsync("for a test");
        await NextAsync(_accepted);

        link.Send(new ToBank.Leave());
        link.Flush();
        await HearAsync<ClientInput.BankDisconnected>();
        link.Send(new ToBank.Leave());
        await HearAsync<ClientInput.BankConnected>();
        link.Send(new ToBank.Heartbeat(1, 2));
        link.Flush();

        (await NextAsync(_received)).Should().Be(new ToBank.Heartbeat(1, 2), "a hello must not reach a later link");
    }

    [Fact]
    public async Task Relaying_a_full_batch_to_a_large_group_does_not_close_the_link()
    {
        BankLink link = await StartAsync();
        await HearAsync<ClientInput.BankConnected>();
        Transfer transfer = new(new TransferId(1), 1, 2, new Money(1), string.Empty, 0);
        PeerMessage.Request request = new(new Token(1, 1), [.. Enumerable.Repeat(transfer, 8_000)]);

        int sent = Enumerable.Range(2, 59)
            .Count(peer => link.Send(new ToBank.Relay(new Frame(1, 1, peer, 1, 0, 1, request))));
        link.Send(new ToBank.Heartbeat(1, 2));
        link.Flush();

        int relayed = 0;
        while (await NextAsync(_received) is not ToBank.Heartbeat)
        {
            relayed++;
        }

        relayed.Should().Be(sent).And.BeInRange(20, 58, "the rest are left to retransmission");
    }

    [Fact]
    public async Task Of_several_addresses_the_bank_that_answers_is_found_beside_one_that_hangs_and_one_that_is_gone()
    {
        using TcpListener hanging = new(IPAddress.Loopback, 0);
        hanging.Start();
        using TcpListener gone = new(IPAddress.Loopback, 0);
        gone.Start();
        string[] others = [gone.LocalEndpoint.ToString()!, hanging.LocalEndpoint.ToString()!];
        gone.Stop();

        await StartAsync(
            addresses: bank => BankAddresses.Join(new Uri($"http://{others[1]}"), [others[0], bank.Authority]));
        await HearAsync<ClientInput.BankConnected>();

        _banks!.Current.Port.Should().Be(new Uri(_bank!.Urls.First()).Port);
        _banks.All.Select(address => address.Authority).Should().StartWith([others[1], others[0]]);
    }

    [Fact]
    public async Task Of_one_name_with_several_addresses_the_bank_that_answers_is_found()
    {
        await StartAsync(
            addresses: static bank => new Uri($"http://bank.invalid:{bank.Port}"),
            lookUp: static (_, _) => Task.FromResult<IPAddress[]>([IPAddress.Parse("127.0.0.2"), IPAddress.Loopback]));
        await HearAsync<ClientInput.BankConnected>();

        _banks!.Current.Host.Should().Be("127.0.0.1");
    }

    [Fact]
    public async Task A_bank_whose_proxy_lets_no_links_through_is_named_as_the_trouble()
    {
        BankLink link = await StartAsync(takesLinks: false);

        SpinWait.SpinUntil(() => link.Trouble is not null, LinkPair.Patience);

        link.Trouble.Should().StartWith("it responds, but the WebSocket upgrade failed: ").And.Contain("404");
    }

    private static async Task<T> NextAsync<T>(Channel<T> channel) =>
        await channel.Reader.ReadAsync().AsTask().WaitAsync(LinkPair.Patience);

    // What the loop does when it comes to an input.
    private async Task HearAsync<T>()
    {
        InboxItem item = await _inbox.Items.ReadAsync().AsTask().WaitAsync(LinkPair.Patience);
        item(null!).Should().BeOfType<T>();
    }

    private async Task<BankLink> StartAsync(
        bool takesLinks = true, Func<Uri, Uri>? addresses = null,
        Func<string, CancellationToken, Task<IPAddress[]>>? lookUp = null)
    {
        _bank = ServiceDefaults.CreateBuilder(new(System.Net.IPAddress.Loopback, 0), WireJson.Default, default).Build();
        _bank.UseWebSockets();
        _bank.Map(takesLinks ? SharedRoutes.Link : "/elsewhere", async context =>
        {
            using WebSocket socket = await context.WebSockets.AcceptWebSocketAsync();
            await TestHandshake.AcceptAsync(
                socket, Hash.Empty, Limits.Bank, _bankKeys, _ => _folder.Keys.PublicKey, context.RequestAborted);
            LinkConnection connection = new(socket, hasChecksums: true);
            _accepted.Writer.TryWrite(connection);
            await connection.RunAsync(
                frame => _ = MessageCodec.DecodeToBank(frame.Span) is var message and not ToBank.WallClock
                    && _received.Writer.TryWrite(message),
                context.RequestAborted);
        });
        Uri address = await WebListening.StartAsync(_bank, "a free port", default);
        _banks = new BankAddresses(addresses?.Invoke(address) ?? address, lookUp);
        DelayLine delay = new(PeerDelays.None, _inbox, TimeProvider.System);
        _link = new BankLink(_banks, _folder, _inbox, delay, TimeProvider.System, NullLogger<BankLink>.Instance);
        _link.Open();
        await _link.StartAsync(default);
        return _link;
    }
}
