using System.Globalization;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure;

namespace Blockchain.Client.Application;

/// <summary>A request to return a transfer that the account has received, or to reverse a deposit to it.</summary>
/// <param name="Original">Its block index or transfer id.</param>
/// <param name="Amount">Null for all that has not been refunded yet.</param>
internal sealed record RefundOrder(string Original, string? Amount) : Order
{
    public override Requirement Requirement => Requirement.ResolvedOrder;

    public static Rejection? CheckOriginal(string text) => TransferId.TryParse(text, out _) || IndexOf(text) is not null
        ? null
        : Rejection.Invalid($"{Rejection.Excerpt(text)} is not a block index or a transfer id.");

    public override async Task<Resolution> ResolveAsync(IClientSession session, IdempotencyResolver keys)
    {
        Block? block = await FindAsync(session, Original);
        return await session.ReadAsync(process =>
            block?.Movement?.Transfer.Id is { } id && process.Ledger.TryFind(id, out long at, out _)
                ? Resolve(id, at, process, keys)
                : new Rejection(
                    RejectionCode.NotFound, $"{Original} is not a settled transfer.",
                    block is Block.Open ? Advice.Withdraw : Advice.ListTransfers));
    }

    /// <summary>The settled block with this index or transfer id; null if there is none.</summary>
    public static async Task<Block?> FindAsync(IClientSession session, string original)
    {
        long? index = TransferId.TryParse(original, out TransferId id)
            ? await session.ReadAsync(process => process.Ledger.TryFind(id, out long at, out _) ? at : (long?)null)
            : IndexOf(original);
        return index is { } block && await session.ReadBlocksAsync(block, 1) is [{ Settled: true } stored]
            && stored.Index == block ? stored.Block : null;
    }

    protected override Rejection? Check() => CheckOriginal(Original) ?? CheckAmount(Amount);

    private static long? IndexOf(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out long index) ? index : null;

    private Resolution Resolve(TransferId id, long index, ClientProcess process, IdempotencyResolver keys)
    {
        string what = IndexOf(Original) is null ? "this transfer" : $"block {index}";
        if (process.Ledger.FindReversible(id) is not { } original || original.Payee != process.Id)
        {
            return Rejection.Refused(
                $"{what} cannot be refunded: it must be a deposit or a successful transfer to this account, "
                    + "and not a refund.");
        }

        // A retry must repeat the first attempt's amount, which has reduced the remainder since.
        keys.Refresh(process);
        Transfer? first = keys.FindFirst(Key ?? string.Empty);
        Money amount = Amount is null ? first?.Amount ?? original.Remaining : AmountOf(Amount);
        if (first is null && (original.Remaining == Money.Zero || amount.Minor > original.Remaining.Minor))
        {
            return Rejection.Refused(original.Remaining == Money.Zero
                ? $"{what} is already fully refunded."
                : $"at most {original.Remaining} of {what} can still be refunded.");
        }

        return ToTransfer($"{original.Payer}", amount, original.Payer == Core.Limits.Bank
            ? new TransferTerms.Correction(id, process.Id)
            : new TransferTerms.Refund(id));
    }
}
