using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Host.Loop;

namespace Blockchain.Client.Application;

/// <summary>Pays, previews, looks up and cancels single transfers, withdrawals and refunds.</summary>
internal sealed class TransferOperations(IClientSession session, ClientQueries queries, KeyIndex keys)
{
    /// <summary>Validates an order against the ledger without paying it.</summary>
    public async Task<TransferResult> PreviewAsync(TransferOrder order)
    {
        OrderCheck check = await CheckAsync(order);
        return await KnownResultAsync(check) ?? await session.ReadAsync(process =>
        {
            Transfer transfer = new(default, process.Id, check.To, order.Amount, order.Memo, 0, order.Key)
            {
                Terms = order.Terms,
            };
            return new TransferResult.Preview(transfer, process.Ledger.Decide(transfer)) { Warnings = Warnings(check) };
        });
    }

    /// <summary>Previews an order, or pays it and waits.</summary>
    public Task<TransferResult> RunAsync(
        TransferOrder order, bool dryRun, BankWait wait, CancellationToken cancellation) =>
        dryRun ? PreviewAsync(order) : PayAsync(order, wait, cancellation);

    /// <summary>Previews a refund, or pays it and waits.</summary>
    public async Task<TransferResult> RunAsync(
        RefundOrder refund, bool dryRun, BankWait wait, CancellationToken cancellation) =>
        await refund.ResolveAsync(session) switch
        {
            ({ } order, _) => await RunAsync(order, dryRun, wait, cancellation),
            (_, var rejection) => new TransferResult.Rejected(rejection!),
        };

    /// <summary>Pays an order. A retry under the same key gets the result of the first attempt.</summary>
    /// <param name="wait">Null to return as soon as the transfer is stored.</param>
    public async Task<TransferResult> PayAsync(TransferOrder order, BankWait? wait, CancellationToken cancellation)
    {
        OrderCheck check = await CheckAsync(order);
        if (check is { Original: { } pending, PaidAt: null } && wait is not null)
        {
            return await AwaitPendingAsync(pending.Id, wait, cancellation) with { IsReplay = true };
        }

        // The event loop rejects an invalid payee itself, which reports it in the event stream and the history file.
        if (!check.HasInvalidPayee && await KnownResultAsync(check) is { } known)
        {
            return known;
        }

        if (order.Terms is not null && await LedgerUpgrade.EnsureAsync(session, cancellation) is { } outdated)
        {
            return new TransferResult.Rejected(outdated);
        }

        SubmitResult submitted = await session.SubmitAsync(
            new PaymentOrder(check.To, order.Amount, order.Memo, order.Key) { Terms = order.Terms });
        if (submitted.Fault is { } fault)
        {
            return new TransferResult.Rejected(Rejection.Of(fault));
        }

        if (wait is null)
        {
            return new TransferResult.Accepted(submitted) { Warnings = Warnings(check) };
        }

        // The task is cancelled when the transfer is, and when the client stops; only then does the lookup throw.
        if (!await wait.UntilAsync(submitted.Settled, cancellation) || submitted.Settled.IsCanceled)
        {
            return await CurrentStateAsync(submitted.Id) with { Warnings = Warnings(check) };
        }

        ClientEvent.Settled settled = await submitted.Settled;
        if (settled.Block.Outcome is Outcome.AlreadyPaid or Outcome.PaymentKeyUsed
            && await KnownResultAsync(await CheckAsync(order)) is { } winner)
        {
            // A concurrent request with the same key was first.
            session.Told(submitted.Id);
            return winner;
        }

        return new TransferResult.Settled(settled) { Warnings = Warnings(check) };
    }

    /// <summary>A settled or pending transfer; null if this client does not know it.</summary>
    public async Task<TransferResult?> FindAsync(TransferId id)
    {
        (long? index, Transfer? pending) = await session.ReadAsync(process =>
            process.Ledger.TryFind(id, out long at, out _)
                ? (at, null)
                : ((long?)null, process.Pending.FirstOrDefault(transfer => transfer.Id == id)));
        return index is { } block ? await queries.RecordedAsync(block)
            : pending is null ? null
            : new TransferResult.Pending(pending, await queries.WaitingForAsync());
    }

    /// <summary>The transfer that was paid under a key, else the pending one, else the latest that aborted.</summary>
    public Task<TransferId?> FindIdAsync(string key) => session.ReadAsync(process => (
        process.Ledger.FindPaid(process.Id, key)
            ?? process.Pending.FirstOrDefault(transfer => transfer.PaymentKey == key)
            ?? process.Ledger.Find(process.Id)?.KeyedTransfers.LastOrDefault(each => each.PaymentKey == key))?.Id);

    /// <summary>Cancels a pending transfer if it can never be paid, even after a crash.</summary>
    public async Task<TransferResult> CancelAsync(TransferId id)
    {
        if (await FindAsync(id) is TransferResult.Pending pending && await session.CancelAsync(id))
        {
            return new TransferResult.Cancelled(pending.Transfer)
            {
                Warnings = pending.Transfer.Terms is TransferTerms.Atomic ? ["its whole batch is cancelled."] : [],
            };
        }

        return new TransferResult.Rejected(await FindAsync(id) switch
        {
            null => new(RejectionCode.NotFound, $"this client has no record of transfer {id}."),
            TransferResult.Recorded recorded => new(
                RejectionCode.TooLate, $"it is too late to cancel {id}: it settled in block {recorded.Index}."),
            _ => new(RejectionCode.TooLate, $"it is too late to cancel {id}: the bank may already have received it."),
        });
    }

    private static string[] Warnings(OrderCheck check) =>
        [.. new[] { check.Warning, check.PayeeWarning }.OfType<string>()];

    private Task<OrderCheck> CheckAsync(TransferOrder order) => session.ReadAsync(process =>
    {
        if (order.Key.Length > 0)
        {
            keys.Refresh(process);
        }

        return OrderCheck.Of(order, process, keys, fromSpreadsheet: false);
    });

    private async Task<TransferResult?> KnownResultAsync(OrderCheck check) =>
        check.Rejection is { } rejection ? new TransferResult.Rejected(rejection)
        : check.Original is { } original ? await CurrentStateAsync(original.Id) with { IsReplay = true }
        : null;

    // Only cancellation makes an accepted transfer disappear.
    private async Task<TransferResult> CurrentStateAsync(TransferId id) =>
        await FindAsync(id) ?? new TransferResult.Rejected(Rejection.Of(SubmitFault.Cancelled));

    private async Task<TransferResult> AwaitPendingAsync(TransferId id, BankWait wait, CancellationToken cancellation)
    {
        using Broadcast<ClientEvent>.Listener end = session.Events.Follow(each => SubmitResult.EndOf(each) == id);
        if (await FindAsync(id) is TransferResult.Pending)
        {
            await wait.UntilAsync(end.Reader.WaitToReadAsync(cancellation).AsTask(), cancellation);
        }

        return await CurrentStateAsync(id);
    }
}
