using System.Collections.Concurrent;
using Blockchain.Bank.Service;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Bank.Forks;

/// <summary>Assembles fork reports from their pages, and passes each complete one to the protocol.</summary>
internal sealed class ForkReceiver(BankService service, BranchStore branches)
{
    private static readonly ForkPageAnswer Done = new(null, null);

    // All reports share these, so an interrupted one resumes and a long branch is sent once. Each block leads to a
    // checkpoint, so no caller can make the bank hold more than it has signed.
    private readonly ConcurrentDictionary<BlockRef, Link> _verified = [];

    /// <param name="held">The page's checkpoint, whose signature has been verified.</param>
    /// <exception cref="FormatFaultException">The page is malformed, or does not lead to the checkpoint.</exception>
    public async Task<ForkPageAnswer> ReceiveAsync(HeldCheckpoint held, ForkPage page, CancellationToken cancel)
    {
        BlockRef start = new(
            page.From > 0 ? page.From - 1 : throw Parse.Fault("from"), Parse.Hash(page.Previous, "previous"));
        IReadOnlyList<Block> blocks = BlockStream.Read(page.Blocks);
        Block[] uncovered = [.. BlockStream.Read(page.Uncovered)];
        List<Link> links = [];
        BlockRef end = Follow(held.Block, links);
        if (blocks.Count == 0)
        {
            return await service.ReadAsync(bank => AnswerQuery(bank.Ledger, held.Block, start, end), cancel);
        }

        if (!await HoldsAsync(end, cancel))
        {
            Add(start, blocks, end);
            end = Follow(end, links);
            if (!await HoldsAsync(end, cancel))
            {
                return new ForkPageAnswer(end.Index, null);
            }
        }

        int count = await service.ReadAsync(bank => CountDiverged(bank.Ledger, held.Block, links), cancel);
        if (count > 0)
        {
            Block[] diverged = [.. links.Take(count).Reverse().Select(link => link.Block)];
            await SubmitAsync(new Branch(held.Holder, held.Checkpoint, links[count - 1].Parent, diverged, uncovered));
        }

        return Done;
    }

    private static ForkPageAnswer AnswerQuery(LedgerState ledger, BlockRef checkpoint, BlockRef start, BlockRef end)
    {
        bool isAhead = checkpoint.Index >= ledger.Count;
        if (ledger.Holds(checkpoint) || (isAhead && start == new BlockRef(ledger.Count - 1, ledger.Head)))
        {
            return Done;
        }

        // Even a known branch takes one page, which brings this client's blocks after the checkpoint.
        return new ForkPageAnswer(ledger.Holds(end) ? checkpoint.Index : end.Index, isAhead ? ledger.Count : null);
    }

    // Zero if one history merely continues the other.
    private static int CountDiverged(LedgerState ledger, BlockRef checkpoint, List<Link> links)
    {
        if (ledger.Holds(checkpoint))
        {
            return 0;
        }

        int count = links.FindLastIndex(link => !ledger.Holds(link.Parent)) + 2;
        return links[count - 1].Parent.Index == ledger.Count - 1 ? 0 : count;
    }

    private Task<bool> HoldsAsync(BlockRef block, CancellationToken cancel) =>
        service.ReadAsync(bank => bank.Ledger.Holds(block), cancel);

    /// <summary>Collects verified blocks going backward, and returns the first one that has not been sent.</summary>
    private BlockRef Follow(BlockRef block, List<Link> links)
    {
        while (_verified.TryGetValue(block, out Link? link))
        {
            links.Add(link);
            block = link.Parent;
        }

        return block;
    }

    private void Add(BlockRef start, IReadOnlyList<Block> blocks, BlockRef needed)
    {
        // Another client on the same fork may have sent some or all of this page in the meantime.
        long count = needed.Index - start.Index;
        Hash[] hashes = [start.Hash, .. Branch.HashesAfter(start.Hash, blocks)];
        if (count <= 0 || count > blocks.Count)
        {
            return;
        }

        if (hashes[count] != needed.Hash)
        {
            throw new FormatFaultException("the blocks do not lead to the checkpoint");
        }

        for (int i = 0; i < count; i++)
        {
            _verified[new BlockRef(start.Index + i + 1, hashes[i + 1])] =
                new Link(new BlockRef(start.Index + i, hashes[i]), blocks[i]);
        }
    }

    private async Task SubmitAsync(Branch branch)
    {
        try
        {
            branches.Keep(branch);
        }
        finally
        {
            // The fork counts even if its branch cannot be stored, or the client has gone.
            await service.ChangeAsync(_ => (branch.Report, true), CancellationToken.None);
        }
    }

    private sealed record Link(BlockRef Parent, Block Block);
}
