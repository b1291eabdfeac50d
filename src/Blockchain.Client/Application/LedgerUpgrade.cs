using Blockchain.Client.Links;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Host.Http;
using Blockchain.Host.Loop;

namespace Blockchain.Client.Application;

/// <summary>Moves the ledger to format 3 before the first withdrawal, refund or atomic batch. It comes first, so that
/// nothing is stored that an older member could not read or the bank might never accept.</summary>
internal static class LedgerUpgrade
{
    /// <returns>Null once this client's chain has format 3; otherwise why it does not.</returns>
    public static async Task<Rejection?> EnsureAsync(IClientSession session, CancellationToken cancellation)
    {
        using Broadcast<ClientEvent>.Listener views = session.Events.Follow(each => each is ClientEvent.Installed);
        if (await IsUpgradedAsync())
        {
            return null;
        }

        try
        {
            await session.UpgradeLedgerAsync(cancellation);
            while (!await IsUpgradedAsync())
            {
                await views.Reader.WaitToReadAsync(cancellation).AsTask().WaitAsync(BankWait.Patience, cancellation);
                views.Reader.TryRead(out _);
            }

            return null;
        }
        catch (ApiException refused) when (refused.Status < 500)
        {
            return new Rejection(RejectionCode.UpgradeRequired, refused.Status == 404
                ? "this operation needs a bank of version 0.4.0 or later. Nothing was paid."
                : refused.Message);
        }
        catch (Exception error) when (
            (error is TimeoutException || BankCalls.IsExpected(error)) && !cancellation.IsCancellationRequested)
        {
            return new Rejection(
                RejectionCode.Unreachable,
                $"the bank at {session.BankAddress} did not confirm the move to ledger format 3. Nothing was paid, so "
                    + "it is safe to retry.");
        }

        Task<bool> IsUpgradedAsync() => session.ReadAsync(process => process.Ledger.Format >= Block.BookkeepingFormat);
    }
}
