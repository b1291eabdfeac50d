using System.Collections.Concurrent;
using Blockchain.Client.Application;
using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Host.Terminal;

namespace Blockchain.Client.Prompt;

/// <summary>The payments that an earlier run of the client has left unfinished: whoever runs it next is told of each
/// once what came of it.</summary>
internal sealed class EarlierPayments(IClientSession session)
{
    private readonly ClientQueries _queries = new(session);
    private readonly ConcurrentDictionary<TransferId, bool> _told = new();

    /// <summary>Whether a payment is to be told now, and not again.</summary>
    public bool TryTell(TransferId id) => _told.TryAdd(id, true);

    /// <summary>What came of those that have settled since this was asked last.</summary>
    public async Task<IReadOnlyList<Reply>> TakeAsync()
    {
        Transfer[] open = [.. session.Unfinished.Where(transfer => !_told.ContainsKey(transfer.Id))];
        if (open.Length == 0)
        {
            return [];
        }

        Dictionary<TransferId, long> settled = await _queries.BlocksOfAsync(open);
        Wording wording = await session.NamesAsync();
        List<Reply> replies = [];
        foreach ((_, long index) in settled.OrderBy(each => each.Value).Where(each => TryTell(each.Key)))
        {
            StoredBlock block = (await session.ReadBlocksAsync(index, 1))[0];
            replies.Add(Replies.Earlier((Block.Payment)block.Block, index, block.Hash, wording));
        }

        return replies;
    }

    /// <summary>Completes when all have settled.</summary>
    public async Task SettleAsync(TimeProvider time, CancellationToken cancellationToken)
    {
        while ((await _queries.BlocksOfAsync(session.Unfinished)).Count < session.Unfinished.Count)
        {
            await Task.Delay(BankWait.LookAgain, time, cancellationToken);
        }
    }
}
