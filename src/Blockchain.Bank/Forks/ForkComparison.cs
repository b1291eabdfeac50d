using Blockchain.Bank.Contracts;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Bank.Forks;

/// <summary>Lists what only one side of a fork has. A transfer that was repeated under its idempotency key is on both.
/// </summary>
internal static class ForkComparison
{
    private const int MaxEntries = 5_000;

    /// <param name="own">The ledger's blocks from the divergence on.</param>
    /// <param name="names">The names of the ledger's accounts.</param>
    /// <param name="evidence">Where the branch is stored.</param>
    public static ForkSidesDto Compare(
        Branch branch, IEnumerable<Block> own, IReadOnlyDictionary<int, string> names, string evidence)
    {
        long from = branch.First.Index;
        List<Entry> bank = Describe(own, from, names);
        ILookup<bool, Entry> byCoverage = Describe([.. branch.Blocks, .. branch.Uncovered], from, names)
            .ToLookup(entry => entry.Index <= branch.Checkpoint.Index);
        long omitted = 0;
        ForkEntryDto[] onlyBank = Except(bank, byCoverage[true]);
        ForkEntryDto[] onlyClient = Except(byCoverage[true], bank);
        ForkEntryDto[] unconfirmed = Except(byCoverage[false], bank);
        return new ForkSidesDto(from, branch.Holder, evidence, onlyBank, onlyClient, unconfirmed, omitted);

        ForkEntryDto[] Except(IEnumerable<Entry> side, IEnumerable<Entry> other)
        {
            HashSet<string?> shared = [.. other.Select(entry => entry.Identity).OfType<string>()];
            Entry[] only = [.. side.Where(entry => !shared.Contains(entry.Identity))];
            omitted += Math.Max(0, only.Length - MaxEntries);
            return [.. only.Take(MaxEntries).Select(entry => new ForkEntryDto(entry.Index, entry.Text))];
        }
    }

    private static List<Entry> Describe(IEnumerable<Block> blocks, long from, IReadOnlyDictionary<int, string> known)
    {
        Dictionary<int, string> names = new(known);
        Wording wording = new(id => names.GetValueOrDefault(id));
        List<Entry> entries = [];
        foreach ((int offset, Block block) in blocks.Index().Where(each => each.Item is not Block.View))
        {
            // The two sides may have given one number to different accounts.
            if (block is Block.Open open)
            {
                names[open.Account] = open.Name;
            }

            string owner = block is Block.KeyChange change ? $" ({wording.Client(change.Account)})" : string.Empty;
            entries.Add(new Entry(from + offset, EntryText.Of(block, wording) + owner, Identify(block, wording)));
        }

        return entries;
    }

    private static string? Identify(Block block, Wording names) => block.Movement is var (transfer, outcome)
        ? $"{(transfer.PaymentKey is "" ? transfer.Id : transfer.PaymentKey)}\n{names.Of(transfer)}\n{outcome}"
        : null;

    /// <param name="Identity">Equal for the same transfer on both sides; null for any other block.</param>
    private readonly record struct Entry(long Index, string Text, string? Identity);
}
