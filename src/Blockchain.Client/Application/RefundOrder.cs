using System.Globalization;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Client.Application;

/// <summary>A request to return a transfer that the account has received, or to reverse a deposit to it.</summary>
/// <param name="Original">Its block index or transfer id.</param>
/// <param name="Amount">Null for all that has not been refunded yet.</param>
internal sealed record RefundOrder(string Original, Money? Amount, string Memo, string Key)
{
    public static Rejection? CheckOriginal(string text) => TransferId.TryParse(text, out _) || IndexOf(text) is not null
        ? null
        : Rejection.Invalid($"{Rejection.Excerpt(text)} is not a block index or a transfer id.");

    /// <summary>The transfer that makes this refund, or why there is none.</summary>
    public async Task<(TransferOrder? Order, Rejection? Rejection)> ResolveAsync(
        IClientSession session, IdempotencyResolver keys)
    {
        await session.SyncAsync();
        TransferId? id = (await FindAsync(session, Original))?.Id;
        return await session.ReadAsync(process => id is { } known && process.Ledger.TryFind(known, out long at, out _)
            ? Resolve(known, at, process, keys)
            : (null, new Rejection(
                RejectionCode.NotFound, $"{Original} is not a settled transfer. 'history' lists them.")));
    }

    /// <summary>The settled transfer or deposit with this block index or id; null if there is none.</summary>
    public static async Task<Transfer?> FindAsync(IClientSession session, string original)
    {
        long? index = TransferId.TryParse(original, out TransferId id)
            ? await session.ReadAsync(process => process.Ledger.TryFind(id, out long at, out _) ? at : (long?)null)
            : IndexOf(original);
        return index is { } block && await session.ReadBlocksAsync(block, 1) is [{ Settled: true } stored]
            && stored.Index == block ? stored.Block.Movement?.Transfer : null;
    }

    private static long? IndexOf(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out long index) ? index : null;

    private static (TransferOrder?, Rejection?) Refuse(string message) => (null, new(RejectionCode.Refused, message));

    private (TransferOrder?, Rejection?) Resolve(
        TransferId id, long index, ClientProcess process, IdempotencyResolver keys)
    {
        if (process.Ledger.FindReversible(id) is not { } original || original.Payee != process.Id)
        {
            return Refuse(
                $"block {index} cannot be refunded: it must be a deposit or a successful transfer to this account, "
                    + "and not a refund.");
        }

        // A retry must repeat the first attempt's amount, which has reduced the remainder since.
        keys.Refresh(process);
        Transfer? first = keys.FindFirst(Key);
        Money amount = Amount ?? first?.Amount ?? original.Remaining;
        if (first is null && (original.Remaining == Money.Zero || amount.Minor > original.Remaining.Minor))
        {
            return Refuse(original.Remaining == Money.Zero
                ? $"block {index} is already fully refunded."
                : $"at most {original.Remaining} of block {index} can still be refunded.");
        }

        TransferOrder order = new($"{original.Payer}", amount, Memo, Key)
        {
            Terms = original.Payer == Core.Limits.Bank
                ? new TransferTerms.Correction(id, process.Id)
                : new TransferTerms.Refund(id),
        };
        return (order, null);
    }
}
