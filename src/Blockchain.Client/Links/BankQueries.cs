using Blockchain.Client.Files;
using Blockchain.Core.Ledger;
using Blockchain.Core.Messages;
using Blockchain.Core.Protocol.Client;
using Blockchain.Infrastructure.Links;
using Blockchain.Infrastructure.Loop;

namespace Blockchain.Client.Links;

/// <summary>Answers the bank's queries: settled blocks for a restored bank, and the state of the lock for its
/// operator.</summary>
internal sealed class BankQueries(ClientFolder folder, Inbox inbox, TimeProvider time)
{
    // Heartbeats queue behind a page on the link, so it must not take long on a slow uplink.
    private const int MaxPageBytes = 64 << 10;
    private const int MaxPageBlocks = 512;
    private static readonly TimeSpan WritePeriod = TimeSpan.FromMilliseconds(10);

    /// <summary>Answers on the connection that the query came on.</summary>
    public async ValueTask AnswerAsync(FromBank.Query query, LinkConnection connection, CancellationToken cancel)
    {
        // This is called on the socket thread, and may read the chain's file.
        await LoopThread.ToPoolAsync();
        ToBank answer = query is FromBank.GetBlocks wanted
            ? new ToBank.Blocks(query.Id, await ReadAsync(wanted.From, cancel).ConfigureAwait(false))
            : await inbox.AskAsync(process => DescribeLock(query.Id, process)).ConfigureAwait(false);
        connection.Send(MessageCodec.Encode(answer));
    }

    private static ToBank.LockState DescribeLock(long id, ClientProcess process)
    {
        int[] queue = [.. process.Queue.Select(entry => entry.Token.Client)];
        int place = Array.IndexOf(queue, process.Id);
        int[] waitingFor = place < 0 || process.InCriticalSection ? [] : [.. queue[..place].Union(process.Unheard)];
        return new ToBank.LockState(id, process.InCriticalSection, process.NextInQueue, waitingFor)
        {
            Ignored = process.Ignored,
        };
    }

    private async Task<IReadOnlyList<Block>> ReadAsync(long from, CancellationToken cancel)
    {
        long settled = await inbox.AskAsync(static process => process.Chain.SettledCount).ConfigureAwait(false);
        if (from >= settled)
        {
            return [];
        }

        // Settled blocks reach the file in the background.
        while (folder.Chain.Count < settled)
        {
            await Task.Delay(WritePeriod, time, cancel).ConfigureAwait(false);
        }

        int bytes = 0;
        return
        [
            .. folder.Chain.Read(from, (int)Math.Min(settled - from, MaxPageBlocks))
                .TakeWhile(block => (bytes += block.Canonical.Length) <= MaxPageBytes),
        ];
    }
}
