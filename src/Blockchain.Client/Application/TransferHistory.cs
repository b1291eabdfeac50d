using System.Runtime.CompilerServices;
using Blockchain.Client.Service;
using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Loop;

namespace Blockchain.Client.Application;

/// <summary>The account's settled transfers in chain order: those that changed its balance, and its own aborts.
/// Another account's aborted attempt is left out, so that nobody mistakes it for income. So are settings.</summary>
public sealed class TransferHistory(IClientSession session, ClientQueries queries)
{
    public static bool Concerns(int account, Transfer transfer, Outcome outcome) => transfer.Terms is not Setting
        && (outcome == Outcome.Success
            ? transfer.From == account || transfer.To == account
            : transfer.Signer == account);

    /// <summary>The transfers from a block index up to the current end of the chain.</summary>
    public async IAsyncEnumerable<TransferResult.Recorded> ReadAsync(
        long from, [EnumeratorCancellation] CancellationToken cancellation)
    {
        await foreach (TransferResult.Recorded each in ReadAsync(from, await queries.StatusAsync(), cancellation))
        {
            yield return each;
        }
    }

    /// <summary>The same, and then each new transfer until the client stops. Events only wake the reader and the data
    /// comes from the chain, so there are no gaps.</summary>
    public async IAsyncEnumerable<TransferResult.Recorded> FollowAsync(
        long from, [EnumeratorCancellation] CancellationToken cancellation)
    {
        using Broadcast<ClientEvent>.Listener news = session.Events.Follow(
            static happened => happened is ClientEvent.Settled or ClientEvent.Received or ClientEvent.Affected
                or ClientEvent.Installed);
        do
        {
            while (news.Reader.TryRead(out _))
            {
            }

            ClientStatus status = await queries.StatusAsync();
            await foreach (TransferResult.Recorded each in ReadAsync(from, status, cancellation))
            {
                yield return each;
            }

            from = Math.Max(from, status.Settled);
        }
        while (await news.Reader.WaitToReadAsync(cancellation));
    }

    private async IAsyncEnumerable<TransferResult.Recorded> ReadAsync(
        long from, ClientStatus status, [EnumeratorCancellation] CancellationToken cancellation)
    {
        int own = await queries.OwnAccountAsync();
        for (; from < status.Settled; from += Limits.FetchBlocks)
        {
            cancellation.ThrowIfCancellationRequested();
            int count = (int)Math.Min(Limits.FetchBlocks, status.Settled - from);
            foreach (StoredBlock stored in await session.ReadBlocksAsync(from, count))
            {
                if (stored.Block.Movement is var (transfer, outcome) && Concerns(own, transfer, outcome))
                {
                    yield return new TransferResult.Recorded(stored.Block, stored.Index, stored.Hash);
                }
            }
        }
    }
}
