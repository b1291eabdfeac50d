using Blockchain.Bank.Store;
using Blockchain.Infrastructure.Keys;
using Microsoft.Extensions.Hosting;

namespace Blockchain.Bank.Service;

/// <summary>Runs the bank from when it listens until the application stops. Nothing is written before the address is
/// the bank's, so a start that fails leaves the ledger as it was.</summary>
internal sealed class BankLoop(
    BankService service, LedgerFolder folder, KeyPair keys, IHostApplicationLifetime lifetime) : BackgroundService
{
    private readonly TaskCompletionSource _begun = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Completes when the first block is on disk, and the key has its name.</summary>
    public Task Begun => _begun.Task;

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        TaskCompletionSource listening = new(TaskCreationOptions.RunContinuationsAsynchronously);
        await using CancellationTokenRegistration started = lifetime.ApplicationStarted.Register(listening.SetResult);
        await listening.Task.WaitAsync(lifetime.ApplicationStopping);
        BankKeys.Keep(folder, keys);
        Task running = service.RunAsync(lifetime.ApplicationStopping);
        try
        {
            if (await Task.WhenAny(running, service.Begun) == service.Begun)
            {
                BankKeys.Confirm(folder);
                _begun.SetResult();
            }
        }
        catch
        {
            lifetime.StopApplication();
            await running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            throw;
        }

        await running;
    }
}
