using Blockchain.Client.Links;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.Service;

/// <summary>Decides whether a client's copy has reached the bank's ledger. It does no I/O itself, so that the
/// stale-copy model can run it on a simulated network.</summary>
internal sealed class LedgerSync(ISyncTarget client, TimeProvider time)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(10);

    /// <inheritdoc cref="IClientSession.TrySyncAsync"/>
    public async Task<bool> TrySyncAsync(TimeSpan timeout, CancellationToken cancellation)
    {
        if (client.IsJoinDeferred)
        {
            // No link will bring blocks. A command that needs the chain has caught up over HTTP before it runs.
            return client.HasCaughtUp;
        }

        using CancellationTokenSource timer = new(ClientSessionExtensions.SyncTimeout, time);
        using CancellationTokenSource either =
            CancellationTokenSource.CreateLinkedTokenSource(timer.Token, cancellation);
        try
        {
            long own = await client.ReadAsync(process => process.Ledger.Count);
            LedgerPageDto bank = await client.DescribeLedgerAsync(either.Token);
            timer.CancelAfter(timeout);

            // Without a link, another bank may have the address. A shorter ledger has been restored, and may fork.
            return bank.Count >= own && IsOwnLedger(bank) && await ReachAsync(bank.Count, either.Token)
                && await HasHeadAsync(bank);
        }
        catch (Exception error) when (BankCalls.IsExpected(error) && !cancellation.IsCancellationRequested)
        {
            return false;
        }
    }

    private bool IsOwnLedger(LedgerPageDto bank) =>
        bank.Blocks is [var first] && first.Hash == client.LedgerId?.ToString();

    private Task<bool> HasHeadAsync(LedgerPageDto bank) =>
        client.ReadAsync(process => process.Ledger.HashAt(bank.Count - 1).ToString() == bank.Head);

    /// <returns>False if the client has stopped.</returns>
    private async Task<bool> ReachAsync(long count, CancellationToken cancellation)
    {
        await client.RequestBlocksAsync(count, cancellation);
        while (await client.ReadAsync(process => (process.Ledger.Count, process.Phase))
            is (var own, not ClientPhase.Stopped))
        {
            if (own >= count)
            {
                return true;
            }

            // A canceled delay would resume on the thread pool, which would make the model nondeterministic.
            await Task.Delay(PollInterval, time, CancellationToken.None);
            cancellation.ThrowIfCancellationRequested();
        }

        return false;
    }
}
