using System.Collections.Concurrent;
using Blockchain.Client.Application;
using Blockchain.Client.Prompt;
using Blockchain.Client.Service;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Client.Hosting.Prompt;

/// <summary>The payments that an earlier run of the client has left unfinished: whoever runs it next is told of each
/// once what came of it.</summary>
internal sealed class EarlierPayments(IClientSession session)
{
    private readonly ClientQueries _queries = new(session);
    private readonly ConcurrentDictionary<TransferId, bool> _told = new();

    /// <summary>Whether a payment is to be told now, and not again.</summary>
    public bool TryTell(TransferId id) => _told.TryAdd(id, true);

    /// <summary>What came of those that have settled since this was asked last.</summary>
    public async Task<IReadOnlyList<(Block.Payment Block, long Index, Hash Hash)>> TakeAsync()
    {
        Transfer[] open = [.. session.Unfinished.Where(transfer => !_told.ContainsKey(transfer.Id))];
        if (open.Length == 0)
        {
            return [];
        }

        Dictionary<TransferId, long> settled = await _queries.BlocksOfAsync(open);
        List<(Block.Payment, long, Hash)> blocks = [];
        foreach ((_, long index) in settled.OrderBy(each => each.Value).Where(each => TryTell(each.Key)))
        {
            StoredBlock block = (await session.ReadBlocksAsync(index, 1))[0];
            blocks.Add(((Block.Payment)block.Block, index, block.Hash));
        }

        return blocks;
    }

    /// <summary>Lines about those that have been held, or have lost their id, since this was asked last.</summary>
    public async Task<string[]> TakeNoticesAsync()
    {
        if (session.Unfinished.All(each => _told.ContainsKey(each.Id)))
        {
            return [];
        }

        HeldTransfer[] held =
            Array.FindAll(await _queries.HeldAsync(), each => each.IsHeld && TryTell(each.Transfer.Id));
        List<Transfer> copied =
            [.. session.Unfinished.Where(each => session.IsCopied(each.Id) && TryTell(each.Id))];
        copied.ForEach(each => session.Told(each.Id));
        return
        [
            .. HeldText.Lines(held),
            .. copied.Select(each => $"from before: transfer {each.Id} of {each.Amount}{Replies.Details(each)}: "
                + Rejection.Of(SubmitFault.DuplicateId).Message),
        ];
    }

    /// <summary>Completes when none is pending.</summary>
    public async Task SettleAsync(TimeProvider time, CancellationToken cancellationToken)
    {
        HashSet<TransferId> ids = [.. session.Unfinished.Select(transfer => transfer.Id)];
        using Lookout outcomes = new(session, time, Lookout.IsOutcome);
        while ((await _queries.PendingAsync()).Any(transfer => ids.Contains(transfer.Id)))
        {
            await outcomes.PauseAsync(BankWait.LookAgain, cancellationToken);
        }
    }
}
