using System.Globalization;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Client.Application;

/// <summary>A request to return a transfer that the account has received.</summary>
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
        TransferId? id = TransferId.TryParse(Original, out TransferId txid) ? txid
            : IndexOf(Original) is { } index && await session.ReadBlocksAsync(index, 1) is [var stored]
                && stored.Index == index ? stored.Block.Movement?.Transfer.Id
            : null;
        return await session.ReadAsync(process => id is { } known && process.Ledger.TryFind(known, out long at, out _)
            ? Resolve(known, at, process, keys)
            : (null, new Rejection(
                RejectionCode.NotFound, $"{Original} is not a settled transfer. 'history' lists them.")));
    }

    private static long? IndexOf(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out long index) ? index : null;

    private static (TransferOrder?, Rejection?) Refuse(string message) => (null, new(RejectionCode.Refused, message));

    private (TransferOrder?, Rejection?) Resolve(
        TransferId id, long index, ClientProcess process, IdempotencyResolver keys)
    {
        if (process.Ledger.FindRefundable(id) is not { } original || original.Payee != process.Id)
        {
            return Refuse(
                $"block {index} cannot be refunded: it must be a successful transfer from another account to this one, "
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

        TransferOrder order = new($"{original.Payer}", amount, Memo, Key) { Terms = new TransferTerms.Refund(id) };
        return (order, null);
    }
}
