using Blockchain.Client.Service;
using Blockchain.Core.Exclusion;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary>A block, or consecutive membership blocks from <paramref name="Index"/> on, in words.</summary>
public sealed record ChainRow(
    long Index, string Block, string Timestamp, string Entry, string Status, string Previous, string Hash,
    bool IsSettled)
{
    /// <summary>Whether it was inserted before blocks that had arrived earlier.</summary>
    public bool IsLate { get; init; }

    /// <summary>Its hash until a late block was inserted before it; null if none was.</summary>
    public string? FormerHash { get; init; }
}

/// <summary>Blocks as tables for people, at the prompt and in the demo. The entry column wraps to fit.</summary>
public static class ChainTable
{
    private const int EntryColumn = 2;
    private const int MinEntryWidth = 16;

    /// <summary>The chain with its hashes. Consecutive membership blocks share a row.</summary>
    /// <param name="pending">Queued requests, which are listed where their blocks will go.</param>
    public static IEnumerable<string> Chain(
        IReadOnlyCollection<StoredBlock> blocks, Wording names, int columns, params QueueEntry[] pending)
    {
        IEnumerable<string[]> rows = Fold(blocks)
            .Select(run => (run[0].Block.Key.Token, Cells: Cells(RowOf(run, names))))
            .Concat(pending.Select(request => (request.Token, Cells: Cells(request, names))))
            .OrderBy(row => row.Token).Select(row => row.Cells);
        return Fit([">block", "timestamp", "entry", "status", "previous", "hash"], [.. rows], columns)
            .Concat(Footnote(blocks));
    }

    public static IEnumerable<ChainRow> Rows(IEnumerable<StoredBlock> blocks, Wording names) =>
        Fold(blocks).Select(run => RowOf(run, names));

    public static IEnumerable<string> History(
        IReadOnlyCollection<StoredBlock> blocks, Wording names, int columns, Func<StoredBlock, DateOnly> dateOf)
    {
        return Fit([">block", "date", "entry", "status"], [.. blocks.Select(Row)], columns).Concat(Footnote(blocks));

        string[] Row(StoredBlock each) =>
        [
            IndexOf(each), $"{dateOf(each):yyyy-MM-dd}",
            Entry(each.Block, names) + (each.Block.Memo.Length > 0 ? $" \"{Wording.Plain(each.Block.Memo)}\"" : ""),
            each.Block is Block.Payment payment ? Wording.Of(payment.Outcome) : string.Empty,
        ];
    }

    private static string[] Cells(ChainRow row) =>
        [row.Block, row.Timestamp, row.Entry, row.Status, row.Previous, row.Hash];

    private static string[] Cells(QueueEntry request, Wording names) =>
        ["", $"{request.Token}", names.Of(request.Transfers), "pending", "", ""];

    private static ChainRow RowOf(List<StoredBlock> run, Wording names) => run is [var one]
        ? new(
            one.Index, IndexOf(one), Wording.Of(one.Block.Key), Entry(one.Block, names),
            (one.Block as Block.Payment)?.Outcome.Status() ?? string.Empty, one.Previous.Short, one.Hash.Short,
            one.Settled)
        : new(
            run[0].Index, $"{run[0].Index}-{IndexOf(run[^1])}", string.Empty, $"{run.Count} membership blocks",
            string.Empty, run[0].Previous.Short, run[^1].Hash.Short, run[^1].Settled);

    private static string Entry(Block block, Wording names) => block switch
    {
        Block.Payment payment => names.Of(payment.Transfer),
        Block.Open open => $"{open.Name} opens with {open.Deposit}",
        Block.View view => $"membership: view {view.Epoch}",
        Block.KeyChange change => $"{names.Client(change.Account)} has a new key",
        OperatorBlock signed => names.Of(signed.Order),
        ImportBlock import => names.Of(import.Terms),
        _ => throw new ArgumentOutOfRangeException(nameof(block)),
    };

    private static string IndexOf(StoredBlock block) => block.Settled ? $"{block.Index}" : $"{block.Index}*";

    private static string[] Footnote(IEnumerable<StoredBlock> blocks) =>
        blocks.All(block => block.Settled) ? [] : ["* provisional: its hash changes if an earlier block arrives"];

    // Joining alternates VIEW and OPEN blocks, so a run includes both.
    public static List<List<StoredBlock>> Fold(IEnumerable<StoredBlock> blocks)
    {
        List<List<StoredBlock>> runs = [];
        foreach (StoredBlock block in blocks)
        {
            if (runs.Count == 0 || !IsMembership(block) || !IsMembership(runs[^1][0]))
            {
                runs.Add([]);
            }

            runs[^1].Add(block);
        }

        return runs;

        static bool IsMembership(StoredBlock stored) => stored.Block is Block.View or Block.Open;
    }

    private static IEnumerable<string> Fit(string[] headings, string[][] rows, int columns)
    {
        int taken = headings.Index().Where(column => column.Index != EntryColumn).Sum(column =>
            2 + rows.Select(row => row[column.Index]).Append(column.Item.TrimStart('>')).Max(cell => cell.Length));
        TextTable table = new(headings);
        foreach (string[] row in rows)
        {
            foreach ((int line, string part) in
                TextWrap.Lines(row[EntryColumn], Math.Max(MinEntryWidth, columns - taken), indent: 2).Index())
            {
                table.Add([.. row.Select((cell, i) => i == EntryColumn ? part : line == 0 ? cell : string.Empty)]);
            }
        }

        return table.Lines();
    }
}
