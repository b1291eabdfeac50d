using Blockchain.Client.Links;
using Blockchain.Client.Service;
using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Host.Http;

namespace Blockchain.Client.Application;

/// <summary>Moves the ledger to a newer format before the first operation that needs it. That comes first, so that
/// nothing is stored that an older member could not read or the bank might never accept.</summary>
internal static class LedgerUpgrade
{
    /// <summary>Why a transfer with terms would upgrade the ledger only to abort; null if it would not.</summary>
    public static async Task<Outcome?> FindAbortAsync(IClientSession session, CopyGuard copy, Transfer order)
    {
        if (order.Terms!.Format == Block.BookkeepingFormat)
        {
            return await WouldAbortAsync(session, copy, order.Amount) ? Outcome.InsufficientFunds : null;
        }

        await (await HasFormatAsync(session, order.Terms.Format) ? Task.CompletedTask : copy.RefreshAsync());
        return await session.ReadAsync(process => process.Ledger.Format < order.Terms.Format
            && process.Ledger.Decide(order) is var outcome and not Outcome.Success ? outcome : (Outcome?)null);
    }

    /// <summary>Whether a valid order would upgrade the ledger only to abort. Before format 3 no account is closed, so
    /// that depends on the funds alone, of which the pending transfers take their share first.</summary>
    /// <param name="amount">What the order takes from the account.</param>
    public static async Task<bool> WouldAbortAsync(IClientSession session, CopyGuard copy, Money amount)
    {
        if (await session.ReadAsync(IsUpgraded))
        {
            return false;
        }

        await copy.RefreshAsync();
        return await session.ReadAsync(process => !IsUpgraded(process) && amount.Minor > process.Pending.Aggregate(
            process.Ledger.Find(process.Id)?.Available.Minor ?? 0,
            (left, each) => each.Amount.Minor <= left && process.Ledger.Decide(each) == Outcome.Success
                ? left - each.Amount.Minor
                : left));
    }

    /// <param name="transfers">How many transfers are about to be submitted.</param>
    /// <returns>Null once this client's chain has the format; otherwise why it does not.</returns>
    public static async Task<Rejection?> EnsureAsync(
        IClientSession session, byte format, int transfers, CancellationToken cancellation)
    {
        if (await HasFormatAsync(session, format))
        {
            return null;
        }

        if (await session.ReadAsync(process => process.Pending.Count) + transfers > Limits.PendingTransfers)
        {
            return Rejection.Of(SubmitFault.TooManyPending);
        }

        try
        {
            await session.UpgradeLedgerAsync(format, cancellation);
            using CancellationTokenSource timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
            timeout.CancelAfter(BankWait.Patience);
            await session.SyncAsync();
            while (!await HasFormatAsync(session, format))
            {
                await Task.Delay(BankWait.LookAgain, timeout.Token);
            }

            return null;
        }
        catch (ApiException refused) when (refused.Status < 500)
        {
            return new Rejection(RejectionCode.UpgradeRequired, refused.Message);
        }
        catch (Exception error) when (BankCalls.IsExpected(error) && !cancellation.IsCancellationRequested)
        {
            return new Rejection(
                RejectionCode.Unreachable,
                $"the bank at {session.BankAddress} did not confirm the move to ledger format {format}. This "
                    + "operation was not submitted, so it is safe to retry.");
        }
    }

    private static Task<bool> HasFormatAsync(IClientSession session, byte format) =>
        session.ReadAsync(process => process.Ledger.Format >= format);

    private static bool IsUpgraded(ClientProcess process) => process.Ledger.Format >= Block.BookkeepingFormat;
}
