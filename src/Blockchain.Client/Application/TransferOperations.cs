using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Errors;

namespace Blockchain.Client.Application;

/// <summary>Pays, previews, looks up and cancels single transfers, with or without terms.</summary>
public sealed class TransferOperations(
    IClientSession session, ClientQueries queries, IdempotencyResolver keys, CopyGuard copy, WriteAttempt attempt)
{
    private RetryWatch? _retry;

    /// <summary>Validates an order against the chain as it is, without paying it.</summary>
    /// <param name="isListRow">Whether a list's plan has already decided on any hold.</param>
    public async Task<TransferResult> PreviewAsync(TransferOrder order, bool isListRow = false)
    {
        OrderCheck check = await CheckAsync(order, isListRow);
        return await KnownResultAsync(check) ?? await session.ReadAsync(process => new TransferResult.Preview(
            check.Transfer, process.Ledger.Decide(check.Transfer, process.HasSuspendedPayer(check.Transfer)))
        {
            Warnings = Warnings(check),
        });
    }

    /// <summary>Pays an order. A retry under the same key gets the result of the first attempt.</summary>
    /// <param name="wait">Null to return as soon as the transfer is stored.</param>
    public async Task<TransferResult> PayAsync(TransferOrder order, BankWait? wait, CancellationToken cancellation)
    {
        OrderCheck check;
        TransferResult? result;
        using (await keys.Locks.AcquireAsync([order.Key]))
        {
            attempt.Begin();
            (check, result) = await CheckAndSubmitAsync(order);
        }

        if (result is TransferResult.Accepted)
        {
            Array.ForEach(check.AcceptedTwins, session.Reported);
        }

        if (wait is not null && check.Key is { State: KeyState.Pending, First: { } first }
            && await PendingTransfers.AwaitAsync(session, [first.Id], wait, cancellation))
        {
            copy.OnOutcome();
        }

        result = result switch
        {
            null => (await KnownResultAsync(check))!,
            TransferResult.Rejected => result,
            TransferResult.Accepted { Submission: var submitted } when wait is not null =>
                await AwaitOutcomeAsync(order, check, submitted, wait, cancellation),
            _ => result with { Warnings = Warnings(check) },
        };
        attempt.End(result.Effect);
        return result;
    }

    /// <summary>What the chain and the pending transfers say about an order's key. Nothing is submitted.</summary>
    /// <returns>An earlier attempt or a conflict with one; null if there is neither.</returns>
    public async Task<TransferResult?> RecallAsync(TransferOrder order)
    {
        // Repeating the approval of a correction also makes the correction, which needs the bank.
        OrderCheck check = await CheckAsync(order);
        return check.Key.First is null || order.Terms is Setting.ApproveCorrection
            ? null
            : await KnownResultAsync(check);
    }

    /// <summary>What has become of a transfer that was accepted. One that has disappeared was cancelled.</summary>
    public async Task<TransferResult> StateOfAsync(Transfer transfer) => await FindAsync(transfer.Id) switch
    {
        null => new TransferResult.Cancelled(transfer),
        TransferResult.Held { Stored: var held } =>
            new TransferResult.Rejected(held.Rejection) { MayBeSent = held.State != HoldState.OtherHistory },
        var found => found,
    };

    /// <summary>A settled, pending or held transfer, or the rejection of one that was withdrawn or whose id was
    /// copied; null if this client does not know it.</summary>
    public async Task<TransferResult?> FindAsync(TransferId id)
    {
        (long? index, TransferResult? found) = await session.ReadAsync<(long?, TransferResult?)>(process =>
            process.Ledger.TryFind(id, out long at, out _) && !session.IsCopied(id)
                ? (at, null)
                : (null, FindUnrecorded(id, process)));
        if (found is TransferResult.Pending pending)
        {
            return pending with { WaitingFor = await queries.WaitingForAsync() };
        }

        return index is { } block ? await queries.RecordedAsync(block) : found;
    }

    /// <summary>The transfer that was paid under a key, else the pending one, else the latest that aborted.</summary>
    public Task<TransferId?> FindIdAsync(string key) => session.ReadAsync(process =>
    {
        keys.Refresh(process);
        return keys.FindLatest(key)?.Id;
    });

    /// <summary>Cancels a pending or held transfer if it can never be paid, even after a crash.</summary>
    public async Task<TransferResult> CancelAsync(TransferId id)
    {
        TransferResult? found = await FindAsync(id);
        HeldTransfer? held = (found as TransferResult.Held)?.Stored;
        if ((held?.Transfer ?? (found as TransferResult.Pending)?.Transfer) is { } transfer
            && await session.CancelAsync(id))
        {
            string[] batch = transfer.Terms is TransferTerms.Atomic ? ["its whole batch is cancelled."] : [];
            return new TransferResult.Cancelled(transfer)
            {
                Names = held?.Names,
                Warnings = [.. batch, .. await WarnIfPaidAsync(transfer.PaymentKey)],
            };
        }

        if (found is null or TransferResult.Pending)
        {
            await copy.RefreshAsync();
        }

        return new TransferResult.Rejected(await FindAsync(id) switch
        {
            null => NoRecordOf(id),
            TransferResult.Held waiting => (waiting.Stored with { State = HoldState.Unchecked }).Rejection,
            TransferResult.Rejected dropped => dropped.Reason with { Code = RejectionCode.NotFound },
            TransferResult.Recorded recorded => new(
                RejectionCode.TooLate, $"it is too late to cancel {id}: it settled in block {recorded.Index}."),
            _ => new(RejectionCode.TooLate, $"it is too late to cancel {id}: the bank may already have received it."),
        });
    }

    /// <summary>Sends a transfer that is held because it may have been paid elsewhere, and waits for its outcome.
    /// Repeating this reports the same transfer.</summary>
    public async Task<TransferResult> SendHeldAsync(TransferId id, BankWait wait, CancellationToken cancellation)
    {
        attempt.Begin();
        if (await FindAsync(id) is TransferResult.Held { Stored.State: HoldState.PaidElsewhere })
        {
            await session.SendHeldAsync(id);
        }

        if (await FindAsync(id) is TransferResult.Pending)
        {
            await PendingTransfers.AwaitAsync(session, [id], wait, cancellation);
        }

        int own = await session.ReadAsync(process => process.Id);
        TransferResult result = await FindAsync(id) switch
        {
            null => new TransferResult.Rejected(NoRecordOf(id)),
            TransferResult.Recorded { Block.Movement: { } other } when other.Transfer.Signer != own =>
                new TransferResult.Rejected(new(RejectionCode.NotFound, $"transfer {id} is another account's.")),
            TransferResult.Held held => new TransferResult.Rejected(held.Stored.Rejection),
            var found => found,
        };
        attempt.End(result.Effect);
        return result;
    }

    private static Rejection NoRecordOf(TransferId id) =>
        new(RejectionCode.NotFound, $"this client has no record of transfer {id}.");

    private static string[] Warnings(OrderCheck check) =>
        [.. new[] { check.Warning, check.PayeeWarning }.OfType<string>()];

    // Another device may have paid the key. This comes after canceling, which must not wait for the bank.
    private async Task<string[]> WarnIfPaidAsync(string key)
    {
        if (key is "")
        {
            return [];
        }

        await copy.RefreshAsync();
        return await FindIdAsync(key) is { } id
            && await FindAsync(id) is TransferResult.Recorded { Effect: WriteOutcome.Applied }
            ? ["the same order was already paid earlier, and stays paid."]
            : [];
    }

    private TransferResult ResultOf(Transfer order, SubmitResult submitted) => submitted.Fault switch
    {
        null => new TransferResult.Accepted(submitted),
        SubmitFault.Cancelled =>
            FindWithdrawn(submitted.Id) ?? new TransferResult.Cancelled(order with { Id = submitted.Id }),
        { } fault => new TransferResult.Rejected(Rejection.Of(fault)),
    };

    private TransferResult? FindUnrecorded(TransferId id, ClientProcess process)
    {
        if (session.IsCopied(id))
        {
            return new TransferResult.Rejected(Rejection.Of(SubmitFault.DuplicateId));
        }

        if (Array.Find(HeldTransfer.All(process, session), each => each.Transfer.Id == id) is { } held)
        {
            return new TransferResult.Held(held);
        }

        return process.Pending.FirstOrDefault(each => each.Id == id) is { } pending
            ? new TransferResult.Pending(pending, [])
            : FindWithdrawn(id);
    }

    private TransferResult? FindWithdrawn(TransferId id) => session.Rechecks?.Find(id) is { } withdrawn
        ? new TransferResult.Rejected(CollectionCheck.Held(withdrawn.Transfer, withdrawn.Cause))
        : default(TransferResult);

    /// <returns>No result if the check has found a rejection or an earlier attempt.</returns>
    private async Task<(OrderCheck Check, TransferResult? Result)> CheckAndSubmitAsync(TransferOrder order)
    {
        // Terms may need a call to the bank first.
        (OrderCheck check, SubmitResult? submitted) = await session.CheckAndSubmitAsync(
            process => Check(order, process),
            check => check is { IsNew: true, Transfer.Terms: null } ? check.Transfer : null, order.Call);
        if (submitted is not null)
        {
            return (check, ResultOf(check.Transfer, submitted));
        }

        return (check, check.IsNew ? await SubmitWithTermsAsync(order, check.Transfer) : null);
    }

    private Task<OrderCheck> CheckAsync(TransferOrder order, bool isListRow = false) =>
        session.ReadAsync(process => Check(order, process, isListRow));

    private OrderCheck Check(TransferOrder order, ClientProcess process, bool isListRow = false)
    {
        if (order.Key.Length > 0)
        {
            keys.Refresh(process);
        }

        KeyLookalikes lookalikes = order.IsStrict && !isListRow ? KeyLookalikes.Typed : new(Confirmed: true);
        OrderCheck check = OrderCheck.Of(order, process, keys, lookalikes);
        check = order.IsCommand ? UnreportedTwins.Review(check, order.IsStrict, process, session) : check;
        return CollectionCheck.Concerns(check)
            ? new CollectionCheck(process, session.Owed, keys).Review(check, order.IsStrict, isListRow)
            : check;
    }

    private async Task<TransferResult?> KnownResultAsync(OrderCheck check) => check switch
    {
        { Rejection: { } rejection } => new TransferResult.Rejected(rejection),
        { Key.First: { } first } =>
            await ReplayAsync(first) with { Warnings = check.Warning is { } text ? [text] : [] },
        _ => null,
    };

    private async Task<TransferResult> ReplayAsync(Transfer first)
    {
        TransferResult result = await StateOfAsync(first) with { IsReplay = true };
        if (result is TransferResult.Recorded && !session.BankReachable)
        {
            await copy.RefreshAsync();
        }

        return await queries.RefuseIfStoppedAsync() is { } stopped ? new TransferResult.Rejected(stopped) : result;
    }

    private async Task<TransferResult> SubmitWithTermsAsync(TransferOrder order, Transfer transfer)
    {
        await copy.AwaitFormatAsync(transfer.Terms!.Format);
        _retry = transfer.Terms is TransferTerms.Collection ? new RetryWatch(keys) : null;
        return ResultOf(transfer, await session.SubmitAsync(transfer, _retry?.Of(order), order.Call));
    }

    private async Task<TransferResult> AwaitOutcomeAsync(
        TransferOrder order, OrderCheck check, SubmitResult submitted, BankWait wait, CancellationToken cancellation)
    {
        bool hasEnded = await wait.UntilAsync(submitted.Settled, cancellation);
        if (hasEnded)
        {
            copy.OnOutcome();
        }

        // The task is cancelled if the transfer is, or is held, or the client stops; only then does the lookup throw.
        if (!hasEnded || submitted.Settled.IsCanceled)
        {
            return await StateOfAsync(check.Transfer with { Id = submitted.Id }) with { Warnings = Warnings(check) };
        }

        ClientEvent.Settled settled = await submitted.Settled;
        if (settled.Block.Outcome is Outcome.AlreadyPaid or Outcome.PaymentKeyUsed or Outcome.NotOwed
            && await KnownResultAsync(await CheckAsync(order)) is { } winner)
        {
            // The key was paid in a block that this client had not fetched yet.
            session.Reported(submitted.Id);
            return winner;
        }

        string[] late = !check.HasDoubt && _retry?.DescribeSent(order.Key) is { } sent
            ? [$"this may have been paid by hand: {sent}."]
            : [];
        return new TransferResult.Settled(settled) { Warnings = [.. Warnings(check), .. late] };
    }
}
