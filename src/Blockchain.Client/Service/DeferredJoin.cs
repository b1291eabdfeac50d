using Blockchain.Client.Links;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.Service;

/// <summary>Holds back the join of a client that may only want to read, because joining and leaving each add a block.
/// Until then the client catches up over HTTP, and verifies the blocks as usual.</summary>
internal sealed class DeferredJoin(bool isDeferred, Inbox inbox, BankCalls calls)
{
    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(2);
    private readonly TaskCompletionSource _wanted = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Completes when the client is to join.</summary>
    public Task Wanted => isDeferred ? _wanted.Task : Task.CompletedTask;

    /// <summary>Whether the last <see cref="TryCatchUpAsync"/> has succeeded.</summary>
    public bool HasCaughtUp { get; private set; }

    public void Request() => _wanted.TrySetResult();

    /// <returns>False if the client must join instead: the bank is unreachable or not ready, or its ledger does not
    /// extend the client's. Only a join lets the bank recover lost blocks or detect a fork.</returns>
    public async Task<bool> TryCatchUpAsync(CancellationToken cancellation)
    {
        if (Wanted.IsCompleted)
        {
            return false;
        }

        try
        {
            return HasCaughtUp = await FindHeadAsync(cancellation) is { } head && await FetchAsync(head, cancellation);
        }
        catch (Exception error) when (BankCalls.IsExpected(error) && !cancellation.IsCancellationRequested)
        {
            return HasCaughtUp = false;
        }
    }

    private async Task<Checkpoint?> FindHeadAsync(CancellationToken cancellation)
    {
        using CancellationTokenSource timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(ProbeTimeout);
        (long count, Hash own) = await inbox.AskAsync(process => (process.Ledger.Count, process.Ledger.Head));
        using HttpResponseMessage ready = await calls.Bank.GetReadyAsync(timeout.Token);
        return ready.IsSuccessStatusCode
            && await calls.Bank.GetLedgerAsync(count - 1, 1, timeout.Token) is ([var block], var total, _)
            && block.Hash == own.ToString()
                ? WireConvert.ToCheckpoint(await calls.Bank.GetCheckpointAtAsync(total - 1, timeout.Token)).Checkpoint
                : null;
    }

    private async Task<bool> FetchAsync(Checkpoint head, CancellationToken cancellation)
    {
        await inbox.PostAsync(new ClientInput.CatchUpTo(head), cancellation);
        while (await inbox.AskAsync(process => process.IsGaining))
        {
            await Task.Delay(PollInterval, cancellation);
        }

        return await inbox.AskAsync(process => process.Phase != ClientPhase.Stopped && process.Ledger.Count > head.Index
            && process.Checkpoint?.Index >= head.Index);
    }
}
