using System.Globalization;
using Blockchain.Bookkeeping.Statements;
using Blockchain.Client.Application;
using Blockchain.Client.Service;
using Blockchain.Core;
using Blockchain.Core.Bytes;
using Blockchain.Core.Exclusion;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary>Commands about the own chain.</summary>
/// <param name="columns">The width available at a prompt; null for the tables that scripts read.</param>
internal sealed class ChainCommands(IClientSession session, ClientQueries queries, Func<int>? columns)
{
    private const int DefaultBlocks = 100;
    private const int MaxBlocks = 10_000;
    private const int MinHashDigits = 4;

    /// <param name="full">Every field of every block, and not a table.</param>
    public async Task<Reply> ChainAsync(long? last, bool full = false)
    {
        // The queue is read first, so that a request which is released meanwhile does not go missing.
        QueueEntry[] queue = columns is null ? [] : await queries.PendingRequestsAsync();
        long count = await CountAsync();
        long shown = Math.Min(Math.Min(last ?? (full ? MaxBlocks : DefaultBlocks), MaxBlocks), count);
        List<StoredBlock> blocks = await ReadAsync(count - shown, shown);
        QueueEntry[] pending = [.. queue.ExceptBy(blocks.Select(each => each.Block.Key.Token), each => each.Token)];
        Wording names = await session.NamesAsync();
        List<string> lines = (full, columns) switch
        {
            (true, _) =>
            [
                .. Whole(blocks, folds: columns is not null && last is null),
                .. pending.Select(request => $"Pending:  {request.Token}  {names.Of(request.Transfers)}"),
            ],
            (_, not null) => [.. ChainTable.Chain(blocks, names, columns(), pending)],
            _ => [.. Table(blocks, names)],
        };
        if (shown < count)
        {
            string command = full ? "print full" : "print chain";
            lines.Insert(0, $"the last {shown} of {count} blocks; '{command} N' shows N, at most {MaxBlocks}");
        }

        return new Reply(
            ExitCode.Done, blocks.Count == 0 ? ["the chain is empty"] : lines,
            new ChainAnswer("chain", [.. blocks.Select(ToDto)], count - shown));
    }

    public async Task<Reply> BlockAsync(string which)
    {
        long settled = (await queries.StatusAsync()).Settled;
        bool isIndex = long.TryParse(which, NumberStyles.None, CultureInfo.InvariantCulture, out long index);
        StoredBlock? block = isIndex ? await FirstFromAsync(index, settled) : null;
        if (block is not null && block.Index != index)
        {
            return Reply.Error(ExitCode.Failed, "not-found", $"block {index} has not arrived yet.");
        }

        block ??= await FindByHashAsync(which);
        if (block is null)
        {
            return Reply.Error(
                ExitCode.Failed, "not-found",
                $"no block {which}. Give an index from 0, or the first {MinHashDigits} or more digits of a hash.");
        }

        StoredBlock? next = await FirstFromAsync(block.Index + 1, settled);
        return new Reply(ExitCode.Done, Whole(ToDto(block), next), new ChainAnswer("block", [ToDto(block)]));
    }

    public async Task<Reply> HistoryAsync(int? account, long? last, Zone zone)
    {
        int id = account ?? await queries.OwnAccountAsync();
        int most = (int)Math.Min(last ?? DefaultBlocks, MaxBlocks);
        Queue<StoredBlock> shown = new();
        long count = 0;
        await foreach (StoredBlock block in EachAsync())
        {
            if (block.Block.AffectedAccounts.Contains(id))
            {
                count++;
                shown.Enqueue(block);
                if (shown.Count > most)
                {
                    shown.Dequeue();
                }
            }
        }

        Wording wording = await session.NamesAsync();
        BookingTimes times = await queries.BookingTimesAsync();
        List<string> lines = count == 0
            ? [$"nothing about {wording.Client(id)}"]
            : columns is not null
                ? [$"History of {wording.Client(id)}", .. ChainTable.History(shown, wording, columns(), DateOf)]
            : [.. Table(shown, wording, DateOf)];
        if (shown.Count < count)
        {
            lines.Insert(
                0,
                $"the last {shown.Count} of {count} blocks; 'history {wording.Account(id)} last N' shows N, at most "
                    + $"{MaxBlocks}");
        }

        ChainAnswer answer = new("history", [.. shown.Select(ToDto)], count - shown.Count);
        return new Reply(ExitCode.Done, lines, answer with { Dates = [.. shown.Select(TimeOf)] });

        DateTime TimeOf(StoredBlock block) => Period.TimeOf(times.Of(block.Block, block.Index));
        DateOnly DateOf(StoredBlock block) => zone.DayOf(times.Of(block.Block, block.Index));
    }

    /// <summary>The first block with at least this index. A late block leaves a gap among the provisional ones, so
    /// only a settled block's index is also its position.</summary>
    private async Task<StoredBlock?> FirstFromAsync(long index, long settled)
    {
        if (index < settled)
        {
            return (await session.ReadBlocksAsync(index, 1)).FirstOrDefault();
        }

        await foreach (StoredBlock block in EachAsync(settled))
        {
            if (block.Index >= index)
            {
                return block;
            }
        }

        return null;
    }

    private async Task<StoredBlock?> FindByHashAsync(string which)
    {
        if (which.Length < MinHashDigits)
        {
            return null;
        }

        await foreach (StoredBlock block in EachAsync())
        {
            if (block.Hash.ToString().StartsWith(which, StringComparison.OrdinalIgnoreCase))
            {
                return block;
            }
        }

        return null;
    }

    private async Task<long> CountAsync() => (await queries.StatusAsync()).Blocks;

    private async Task<List<StoredBlock>> ReadAsync(long from, long count)
    {
        List<StoredBlock> blocks = [];
        while (count > blocks.Count)
        {
            long wanted = Math.Min(count - blocks.Count, Limits.FetchBlocks);
            StoredBlock[] page = await session.ReadBlocksAsync(from + blocks.Count, (int)wanted);
            if (page.Length == 0)
            {
                break;
            }

            blocks.AddRange(page);
        }

        return blocks;
    }

    private async IAsyncEnumerable<StoredBlock> EachAsync(long from = 0)
    {
        while (await session.ReadBlocksAsync(from, Limits.FetchBlocks) is { Length: > 0 } page)
        {
            foreach (StoredBlock block in page)
            {
                yield return block;
            }

            from += page.Length;
        }
    }

    private static BlockDto ToDto(StoredBlock block) =>
        BlockJson.From(block.Block, block.Index, block.Previous, block.Hash, block.Settled);

    /// <param name="dateOf">If given, the date and memo are shown instead of the hash.</param>
    private static IEnumerable<string> Table(
        IEnumerable<StoredBlock> blocks, Wording wording, Func<StoredBlock, DateOnly>? dateOf = null)
    {
        string[] last = dateOf is not null ? ["settled", "date", "memo"] : ["hash", "settled"];
        TextTable table = new([">block", "key", "kind", "from", "to", ">amount", "status", .. last]);
        Block.View? before = null;
        foreach (StoredBlock block in blocks)
        {
            (string from, string to, string amount, string status) = block.Block switch
            {
                Block.Open open => (string.Empty, open.Name, open.Deposit.ToString(), $"account {open.Account}"),
                Block.View view => (string.Empty, string.Empty, string.Empty, Change(before, view, wording)),
                Block.KeyChange change => (string.Empty, wording.Account(change.Account), string.Empty, "new key"),
                OperatorBlock { Order: var order } => (
                    string.Empty, wording.Account(order.Account), ToDto(block).Amount ?? string.Empty, string.Empty),
                ImportBlock { Terms: var terms } => (
                    string.Empty, wording.Account(terms.Account), $"{new Money(-terms.Debt.Minor)}", "imported"),
                Block.Payment payment => (
                    wording.Account(payment.Transfer.From),
                    payment.Transfer.To == Limits.Bank ? string.Empty : wording.Account(payment.Transfer.To),
                    payment.Transfer.Amount.ToString(), Wording.Of(payment.Outcome)),
                _ => throw new InvariantException("the kinds of block are closed"),
            };
            string settled = block.Settled ? "yes" : "no";
            string memo = Wording.Plain(block.Block.Memo);
            last = dateOf is not null ? [settled, $"{dateOf(block):yyyy-MM-dd}", memo] : [block.Hash.Short, settled];
            table.Add(
            [
                block.Index.ToString(), Wording.Of(block.Block.Key), block.Block.Operation, from, to, amount, status,
                .. last,
            ]);
            before = block.Block as Block.View ?? before;
        }

        return table.Lines();
    }

    // A list of members would be the widest column; 'block' shows it.
    private static string Change(Block.View? before, Block.View view, Wording wording)
    {
        int[] came = [.. view.Members.Except(before?.Members ?? view.Members)];
        int[] left = [.. (before?.Members ?? []).Except(view.Members)];
        return (came, left) switch
        {
            ([var one], []) => $"{wording.Account(one)} joins",
            ([], [var one]) => $"{wording.Account(one)} leaves",
            _ => view.Members.Count switch
            {
                0 => "no members",
                1 => "1 member",
                int count => $"{count} members",
            },
        };
    }

    private static string Fields(SettingDto setting) =>
        $"setting={System.Text.Json.JsonSerializer.Serialize(setting, WireJson.Default.SettingDto)} ";

    /// <param name="folds">Whether consecutive membership blocks share one line.</param>
    private static IEnumerable<string> Whole(List<StoredBlock> blocks, bool folds)
    {
        return folds ? ChainTable.Fold(blocks).SelectMany(Folded) : blocks.SelectMany(Fields);

        int PositionOf(StoredBlock block) =>
            block.Settled ? (int)(block.Index - blocks[0].Index) : blocks.LastIndexOf(block);

        string[] Fields(StoredBlock block) => Whole(ToDto(block), blocks.ElementAtOrDefault(PositionOf(block) + 1));

        string[] Folded(List<StoredBlock> run) => run is [var one]
            ? Fields(one)
            : [$"Blocks {run[0].Index}-{run[^1].Index}:  {run.Count} membership blocks; "
                + $"'print full {blocks.Count - PositionOf(run[0])}' shows them"];
    }

    private static string[] Whole(BlockDto block, StoredBlock? next)
    {
        string content = block.Kind switch
        {
            "OPEN" => $"  account: id={block.Account} name='{block.Name}' deposit={block.Amount}",
            "VIEW" => $"  view: epoch={block.Epoch} members=[{string.Join(", ", block.Members ?? [])}]",
            "KEY" => $"  key: account={block.Account} public_key={block.PublicKey}",
            "DEPOSIT" => $"  deposit: account={block.Account} amount={block.Amount} timestamp='{block.Timestamp}' "
                + $"memo='{Wording.Plain(block.Memo!)}' payment_key='{Wording.Plain(block.PaymentKey ?? "")}' "
                + (block.ValueDate is null ? string.Empty : $"value_date={block.ValueDate:O} ")
                + $"txid={block.Txid}",
            "LIMIT" => $"  limit: account={block.Account} amount={block.Amount} timestamp='{block.Timestamp}'",
            "CLOSE" => $"  close: account={block.Account} timestamp='{block.Timestamp}'",
            "IMPORT" => $"  import: account={block.Account} debt={block.Amount} limit={block.CreditLimit} "
                + string.Concat(block.Settings!.Select(Fields)).TrimEnd(),
            _ => $"  transaction: sender_id={block.From} recipient_id={block.To} amount={block.Amount} "
                + $"sender_logic_clock={block.Clock} timestamp='{block.Timestamp}' status='{block.Status}'"
                + $"{(block.Reason is null ? string.Empty : $" reason='{block.Reason}'")} "
                + $"memo='{Wording.Plain(block.Memo!)}' "
                + (block.PaymentKey is null ? string.Empty : $"payment_key='{Wording.Plain(block.PaymentKey)}' ")
                + (block.Booked is null ? string.Empty : $"booked='{block.Booked}' ")
                + (block.Withdrawal ? "withdrawal=true " : string.Empty)
                + (block.RefundOf is null ? string.Empty : $"refund_of={block.RefundOf} ")
                + (block.Batch is null ? string.Empty : $"batch={block.Batch} ")
                + (block.Collection ? "collection=true " : string.Empty)
                + (block.CorrectionOf is null ? string.Empty : $"correction_of={block.CorrectionOf} ")
                + (block.PaysClaim is null ? string.Empty : $"pays_claim='{Wording.Plain(block.PaysClaim)}' ")
                + (block.Setting is null ? string.Empty : Fields(block.Setting))
                + $"txid={block.Txid}",
        };
        string following = next is null ? "None" : $"{next.Block.Kind} {Wording.Of(next.Block.Key)} {next.Hash.Short}";
        return
        [
            $"Block {block.Index}:  {block.Kind}  key ({block.Clock},{block.Client})#{block.Seq}  epoch {block.Epoch}  "
                + (block.Settled ? "settled" : "provisional"),
            content,
            $"  previous_hash: {block.PreviousHash}",
            $"  hash: {block.Hash}",
            $"  next_block: {following}",
        ];
    }
}
