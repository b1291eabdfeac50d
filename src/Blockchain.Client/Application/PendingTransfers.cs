using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Loop;

namespace Blockchain.Client.Application;

/// <summary>Waits for transfers that an earlier request has submitted.</summary>
internal static class PendingTransfers
{
    /// <summary>Waits until each of them has settled, been cancelled or been held.</summary>
    /// <returns>False if the wait ended first.</returns>
    public static async Task<bool> AwaitAsync(
        IClientSession session, IEnumerable<TransferId> ids, BankWait wait, CancellationToken cancellation)
    {
        HashSet<TransferId> all = [.. ids];
        if (all.Count == 0)
        {
            return true;
        }

        using Broadcast<ClientEvent>.Listener ends = session.Events.Follow(
            each => SubmitResult.EndOfWait(each) is { } id && all.Contains(id));
        HashSet<TransferId> open = await session.ReadAsync(
            process => process.Pending.Select(each => each.Id).Where(all.Contains).ToHashSet());
        Task<bool> ended = ReadAsync();
        return await wait.UntilAsync(ended, cancellation)
            && (await ended ? true : throw new OperationCanceledException("the client has stopped"));

        async Task<bool> ReadAsync()
        {
            while (open.Count > 0 && await ends.Reader.WaitToReadAsync(cancellation))
            {
                while (ends.Reader.TryRead(out ClientEvent? end))
                {
                    open.Remove(SubmitResult.EndOfWait(end)!.Value);
                }
            }

            return open.Count == 0;
        }
    }
}
