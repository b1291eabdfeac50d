using Blockchain.Bank.Contracts;
using Blockchain.Bank.Forks;
using Blockchain.Bank.Service;
using Blockchain.Bank.Store;
using Blockchain.Core;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Bank.Admin;

/// <summary>Describes the fork that has stopped the bank, and resolves it in favor of the bank's history.</summary>
public sealed class ForkResolver(BankService service, ILedgerStore store, BranchStore branches)
{
    public async Task<ForkDto> DescribeAsync(CancellationToken cancel)
    {
        if (service.Policy.Fork is not { } fork)
        {
            return new ForkDto(null, null, null);
        }

        Branch? branch = Array.Find(branches.ReadAll(), each => each.Report.Contains(fork.Divergence ?? fork.Block));
        if (branch is null || !await service.ReadAsync(bank => branch.DivergesFrom(bank.Ledger), cancel))
        {
            return Summarize(fork);
        }

        (long end, Dictionary<int, string> names) = await service.ReadAsync(
            static bank => (bank.DurableCount, bank.Ledger.Accounts.ToDictionary(each => each.Id, each => each.Name)),
            cancel);
        IEnumerable<Block> own = Read(branch.First.Index, end, cancel);
        string evidence = branches.LocationOf(branch);
        return Summarize(fork) with { Sides = ForkComparison.Compare(branch, own, names, evidence) };
    }

    public Task<ForkDto> ResolveAsync(string id, CancellationToken cancel)
    {
        Branch[] reported = branches.ReadAll();
        return service.ReadAsync(
            bank =>
            {
                if (bank.Policy.Fork is not { } fork || Summarize(fork).Fork != id)
                {
                    throw OrderRunner.Conflict("refused", "that fork is not stopping the bank. Run 'resolve' again.");
                }

                service.Log.AdminCommand("resolve", id);
                service.Step(new BankInput.SetPolicy(bank.Policy.WithForkResolved()));

                // The policy holds one fork at a time, and the clients of another may never report again.
                foreach (Branch branch in reported.Where(each => each.DivergesFrom(bank.Ledger)))
                {
                    service.Step(branch.Report);
                }

                return Summarize(fork) with { Resolved = true, AnotherFork = bank.Policy.Fork is not null };
            },
            cancel);
    }

    private static ForkDto Summarize(HeldCheckpoint fork) =>
        new(fork.Block.Hash.ToString()[..16], fork.Holder, fork.Block.Index);

    private IEnumerable<Block> Read(long from, long end, CancellationToken cancel)
    {
        for (; from < end; from += Limits.FetchBlocks)
        {
            cancel.ThrowIfCancellationRequested();
            foreach (StoredRow row in store.Read(from, (int)Math.Min(Limits.FetchBlocks, end - from)))
            {
                yield return Block.Decode(row.Bytes.Span);
            }
        }
    }
}
