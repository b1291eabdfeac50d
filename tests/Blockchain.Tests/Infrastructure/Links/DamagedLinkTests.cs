using System.Collections.Concurrent;
using Blockchain.Client.Hosting;
using Blockchain.Client.Service;
using Blockchain.Core;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Keys;
using Blockchain.Infrastructure.Links;
using Blockchain.Tests.Bank.Listener;
using Blockchain.Tests.Client;
using Blockchain.Tests.Links;
using Blockchain.Tests.Listener;
using Blockchain.Tests.Scenarios.Operations;
using Microsoft.Extensions.Logging;

namespace Blockchain.Tests.Infrastructure.Links;

/// <summary>Real hosts behind a proxy that damages messages: no alarm, no lasting stall, and each payment once.
/// The numbers are the kinds of message in FORMAT.md.</summary>
public sealed class DamagedLinkTests : IAsyncLifetime
{
    private const int MaxRounds = 300;

    private readonly WebBank _bank = new();
    private readonly DamagingProxy _proxy = new(seed: 1);
    private readonly List<ClientHost> _clients = [];
    private readonly LogLines _log = new();
    private readonly ConcurrentDictionary<string, long> _paid = new();

    private Site Site => _bank.Site;

    public async ValueTask InitializeAsync() => await _bank.StartAsync();

    public async ValueTask DisposeAsync()
    {
        foreach (ClientHost client in _clients)
        {
            await client.DisposeAsync();
        }

        await _bank.DisposeAsync();
        _proxy.Dispose();
        _log.Dispose();
    }

    [Fact]
    public async Task The_messages_of_a_payment_are_repaired_and_the_log_says_why_the_link_closed()
    {
        _proxy.Plan(16, 32);
        ClientHost[] members = [await StartAsync("alice"), await StartAsync("bob")];
        await SmallNetwork.UntilAsync(members[1], process => process.ConnectedPeers.Contains(1));

        _proxy.Plan(1, 2, 6, 18, 35);
        await RepeatUntilDamagedAsync(() => PayAsync(members[1]));

        _log.Lines.Should().ContainMatch("link to the bank is down: *a message was damaged in transit*")
            .And.ContainMatch("link to client ? is down: a message was damaged in transit*");
    }

    [Slow]
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Each_kind_of_message_between_members_and_the_bank_is_repaired(bool damagesLength)
    {
        _proxy.DamagesLength = damagesLength;
        _proxy.Plan(1, 2, 4, 5, 6, 16, 17, 18, 19, 22, 23, 26, 27, 32, 35, 36, 37, 39, 40, 43, 44);
        ClientHost[] members = [await StartAsync("alice"), await StartAsync("bob")];

        await RepeatUntilDamagedAsync(async () =>
        {
            await Task.WhenAll(members.Select(PayAsync));
            await Site.StatusAsync();
            await Task.Delay(_proxy.Planned.Contains(5) ? 500 : 100);
        });
    }

    [Slow]
    [Fact]
    public async Task Each_kind_of_message_of_followers_and_rounds_is_repaired()
    {
        _proxy.Plan(24, 28, 29, 41, 45, 48, 49);
        await StartAsync("alice");
        ClientHost[] followers =
            await Task.WhenAll(Enumerable.Range(1, 4).Select(i => StartAsync($"follower-{i}", follows: true)));

        await RepeatUntilDamagedAsync(() => Task.WhenAll(followers.Select(PayAsync)));
    }

    [Slow]
    [Fact]
    public async Task The_messages_of_a_payer_that_waits_for_the_lock_are_repaired()
    {
        ClientHost holder = await StartAsync("alice", hold: TimeSpan.FromSeconds(2));
        ClientHost follower = await StartAsync("bob", follows: true);
        ClientHost late = await StartAsync("carol", follows: true);

        _proxy.Plan(25, 30, 47);
        await RepeatUntilDamagedAsync(async () =>
        {
            Task first = Task.WhenAll(PayAsync(holder), PayAsync(follower));
            await SmallNetwork.UntilAsync(holder, process => process.InCriticalSection || first.IsCompleted);
            await Task.WhenAll(first, PayAsync(late));
        });
    }

    [Slow]
    [Fact]
    public async Task A_restored_bank_recovers_its_blocks_over_a_damaged_link()
    {
        ClientHost[] members = [await StartAsync("alice"), await StartAsync("bob")];
        await Site.BackupAsync();
        await PayAsync(members[1]);
        await Site.CheckpointedAsync(members[1]);
        await Site.LoseBankAsync();
        await Site.RestoreAsync();

        _proxy.Plan(21, 38);
        await _bank.StartAsync();

        await RepeatUntilDamagedAsync(() => PayAsync(members[1]));
    }

    [Slow]
    [Fact]
    public async Task A_suspension_and_a_departure_arrive_over_a_damaged_link()
    {
        ClientHost alice = await StartAsync("alice");
        ClientHost bob = await StartAsync("bob");
        await Site.QuitAsync(await Site.MemberAsync("carol"));

        _proxy.Plan(20, 42);
        await Site.AdminAsync("suspend", "carol");
        await Site.QuitAsync(bob);
        _clients.Remove(bob);

        await RepeatUntilDamagedAsync(() => PayAsync(alice));
    }

    [Slow]
    [Fact]
    public async Task The_links_of_the_web_listener_are_repaired()
    {
        _bank.Transport = new WebTransport(_proxy.Before(_bank.Listener), _bank.BankPin, () => Task.CompletedTask);
        _proxy.Plan(16, 17, 18, 19, 32, 35, 37, 40);
        _clients.AddRange([await _bank.MemberAsync("alice"), await _bank.MemberAsync("bob")]);

        await RepeatUntilDamagedAsync(async () =>
        {
            await PayAsync(_clients[1]);
            await Task.Delay(100);
        });
    }

    [Slow]
    [Theory]
    [InlineData("\"hash\":\"")]
    [InlineData("\"signature\":\"")]
    [InlineData("\"ledger\":\"")]
    [InlineData("\"name\":\"")]
    [InlineData("\"bankKey\":\"04")]
    [InlineData("\"view\":{\"epoch\":")]
    [InlineData("\"id\":")]
    public async Task A_damaged_join_or_answer_is_repeated(string text)
    {
        await StartAsync("alice");

        _proxy.PlanAfter(text);
        ClientHost bob = await StartAsync("bob");

        _proxy.IsTextPlanned.Should().BeFalse();
        await RepeatUntilDamagedAsync(() => PayAsync(bob));
    }

    private async Task<ClientHost> StartAsync(string name, bool follows = false, TimeSpan hold = default)
    {
        ClientOptions options = new()
        {
            Bank = _proxy.Before(Site.Bank.Address),
            Name = name,
            DataDirectory = Site.Data,
            Follow = follows,
            Hold = hold,
        };
        ClientHost client = await ScopedTransport.RunAsync(
            new ProxiedPeers(_proxy),
            () => ClientHost.StartAsync(options, (logging, _) => logging.AddProvider(_log), default));
        lock (_clients)
        {
            _clients.Add(client);
        }

        await SmallNetwork.UntilAsync(client, process => process.IsReady || process.Phase == ClientPhase.Stopped);
        (await client.Service.ReadAsync(process => process.Phase)).Should().NotBe(ClientPhase.Stopped);
        return client;
    }

    // Everybody pays one cent to account 1, which pays account 2.
    private async Task PayAsync(ClientHost payer)
    {
        await SmallNetwork.UntilAsync(payer, process => process.Ledger.Find(2) is not null);
        await SmallNetwork.PayAsync(payer, payer.Name == "alice" ? 2 : 1, 1);
        _paid.AddOrUpdate(payer.Name, 1, static (_, count) => count + 1);
    }

    private async Task RepeatUntilDamagedAsync(Func<Task> round)
    {
        for (int i = 0; _proxy.Planned is not []; i++)
        {
            i.Should().BeLessThan(MaxRounds, "the kinds {0} should have passed", string.Join(", ", _proxy.Planned));
            await round();
        }

        await round();
        (await Site.StatusAsync()).State.Should().Be(Blockchain.Infrastructure.Http.BankStates.Serving);
        long fromAlice = _paid.GetValueOrDefault("alice");
        long toAlice = _paid.Values.Sum() - fromAlice;
        long opening = Site.Bank.Service.Policy.Deposit.Minor;
        foreach (ClientHost client in _clients)
        {
            await SmallNetwork.UntilAsync(client, process => process.IsReady && process.Ledger.Accounts.All(account =>
                account.Balance.Minor == opening - _paid.GetValueOrDefault(account.Name)
                    + account.Id switch { 1 => toAlice, 2 => fromAlice, _ => 0 }));
            (await client.Service.ReadAsync(process => process.Ignored)).Should().BeEmpty();
        }
    }

    private sealed class ProxiedPeers(DamagingProxy proxy) : ITransport
    {
        public bool ReachesPeers => true;

        public HttpMessageHandler CreateHandler(Uri address, KeyPair? self) =>
            DirectTransport.Instance.CreateHandler(address, self);

        public Task<DialedLink> DialAsync(Uri address, LinkParties parties, CancellationToken cancellationToken) =>
            DirectTransport.Instance.DialAsync(
                parties.Peer == Limits.Bank ? address : proxy.Before(address), parties, cancellationToken);
    }

    private sealed class LogLines : ILoggerProvider, ILogger
    {
        public ConcurrentQueue<string> Lines { get; } = [];

        public ILogger CreateLogger(string categoryName) => this;

        public bool IsEnabled(LogLevel logLevel) => true;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception,
            Func<TState, Exception?, string> formatter) => Lines.Enqueue(formatter(state, exception));

        public void Dispose() => Lines.Clear();
    }
}
