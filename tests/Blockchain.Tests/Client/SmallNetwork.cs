using Blockchain.Bank;
using Blockchain.Bank.Postgres;
using Blockchain.Client.Hosting;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Tests.Client;

/// <summary>A bank and its clients in one process, each as it ships, over real sockets and files.</summary>
internal sealed class SmallNetwork : IAsyncDisposable
{
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private readonly TemporaryFolder _data = new();
    private readonly List<ClientHost> _clients = [];
    private BankHost? _bank;
    private Uri _address = null!;

    // The bank is restarted on it, and an ephemeral port could go to another test meanwhile.
    private readonly int _port = IntegrationTests.Support.Ports.Free();

    public BankHost Bank => _bank!;

    public string DataDirectory => _data.Path;

    public bool Tls { get; private init; }

    /// <summary>Connection string of the ledger; null for SQLite.</summary>
    public string? Store { get; init; }

    public static async Task<SmallNetwork> StartAsync(bool tls = false)
    {
        SmallNetwork network = new() { Tls = tls };
        await network.StartBankAsync();
        return network;
    }

    public async Task StartBankAsync(TimeProvider? time = null)
    {
        BankOptions options =
            new BankOptions { Listen = $"127.0.0.1:{_port}", DataDirectory = DataDirectory, Tls = Tls }.WithTestLease();
        options.Store = Store is null ? null : PostgresAddress.Parse(Store);
        TakenLedger? taken = Store is null ? null : await BankStandby.TakeAsync(options, static _ => { }, default);
        _bank = BankHost.Build(options, time: time, taken: taken);
        await Bank.StartAsync(default);
        _address = Bank.Invitation ?? Bank.Address;
        WatchfulOperator.Attend(Bank.Service);
    }

    public async Task StopBankAsync()
    {
        await Bank.StopAsync();
        await Bank.DisposeAsync();
        _bank = null;
        await IntegrationTests.Support.Ports.UntilReleasedAsync(_port);
    }

    public ClientOptions Options(string? name) =>
        new() { Bank = _address, Name = name, DataDirectory = DataDirectory, Tls = Tls };

    public Task<ClientHost> ClientAsync(string? name) => ClientAsync(Options(name));

    public async Task<ClientHost> ClientAsync(ClientOptions options, TimeProvider? time = null)
    {
        ClientHost client = await ClientHost.StartAsync(options, null, default, time);
        _clients.Add(client);
        return client;
    }

    public async Task<ClientHost> MemberAsync(string name)
    {
        ClientHost client = await ClientAsync(name);
        await UntilAsync(client, process => process.Phase == ClientPhase.Member);
        return client;
    }

    public static async Task UntilAsync(ClientHost client, Func<ClientProcess, bool> holds)
    {
        using CancellationTokenSource patience = new(Patience);
        using PeriodicTimer timer = new(TimeSpan.FromMilliseconds(20));
        while (!await client.Service.ReadAsync(holds))
        {
            await timer.WaitForNextTickAsync(patience.Token);
        }
    }

    public static async Task<ClientEvent.Settled> PayAsync(ClientHost from, int to, long minor, string memo = "")
    {
        SubmitResult result = await from.Service.SubmitAsync(to, new Money(minor), memo).WaitAsync(Patience);
        result.Fault.Should().BeNull();
        return await result.Settled.WaitAsync(Patience);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (ClientHost client in _clients)
        {
            await client.DisposeAsync();
        }

        if (_bank is not null)
        {
            await _bank.DisposeAsync();
        }

        _data.Dispose();
    }
}
