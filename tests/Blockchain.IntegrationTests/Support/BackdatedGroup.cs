using Blockchain.Bank;
using Blockchain.Client.Hosting;
using Blockchain.Client.Service;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.IntegrationTests.Support;

/// <summary>A bank and clients in this process, whose clocks show a day in the past. Real commands reach them through
/// the data folder.</summary>
internal sealed class BackdatedGroup(TempFolder data, Uri address, params string[] names) : IAsyncDisposable
{
    private readonly List<ClientHost> _clients = [];
    private BankHost? _bank;

    public async Task RestartOnAsync(DateOnly day)
    {
        await DisposeAsync();
        ShiftedClock clock = new(day.ToDateTime(new TimeOnly(12, 0)) - DateTime.UtcNow);
        _bank = BankHost.Build(
            new BankOptions { DataDirectory = data.Path, Listen = address.Authority, ChosenDeposit = new(0) },
            time: clock);
        await _bank.StartAsync(default);
        foreach (string name in names.Except(_bank.Service.Policy.Revoked))
        {
            ClientOptions options = new() { DataDirectory = data.Path, Name = name, Bank = address, Follow = true };
            _clients.Add(await ClientHost.StartAsync(options, null, default, clock));
        }

        foreach (ClientHost client in _clients)
        {
            await Conditions.UntilAsync(
                () => client.Session.ReadAsync(process => process.Phase == ClientPhase.Following),
                $"{client.Name} follows", ProcessRunner.Patience);
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (ClientHost client in _clients)
        {
            await client.LeaveAsync();
            await client.DisposeAsync();
        }

        _clients.Clear();
        await (_bank?.DisposeAsync() ?? ValueTask.CompletedTask);
    }

    private sealed class ShiftedClock(TimeSpan shift) : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + shift;
    }
}
