using System.Globalization;
using Blockchain.Client.Prompt;
using Blockchain.Client.Service;
using Blockchain.Core.Bytes;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Cli.Demo;

/// <summary>What the demonstration shows.</summary>
internal static class DemoText
{
    /// <summary>What a person can do next.</summary>
    public const string ThreeThings = """

        You are alice now. Three things to try:
          t bob 3.50 lunch  pay bob; the result appears above the prompt
          print chain       the chain that every client holds
          help              all commands; q quits the demo
        """;

    /// <summary>The transfers as a table, in the order that was agreed.</summary>
    public static IEnumerable<string> Outcomes(IEnumerable<TransferAnswer> transfers, Wording names)
    {
        TextTable table = new("request", "transfer", ">block", "outcome");
        foreach (TransferAnswer transfer in transfers.OrderBy(transfer => transfer.Index))
        {
            table.Add(
                $"({transfer.Clock},{transfer.Client})",
                names.Pays(transfer.From, transfer.To, transfer.Amount),
                Number(transfer.Index),
                $"{transfer.Status} {transfer.Reason}".TrimEnd());
        }

        return table.Lines().Select(Indent);
    }

    /// <summary>How a client re-sorted its chain, if it did.</summary>
    public static string[] Insert(string client, ObservedInsert? insert, Wording names)
    {
        if (insert is not var (late, before, after))
        {
            return [$"No re-sort was observed at {client}. Try a shorter --delay."];
        }

        return
        [
            $"{client} got {Sender(after)}'s block {after.Index} before {Sender(late)}'s block {late.Index}, and "
                + "re-sorted the chain:",
            $"  block {before.Index} appended  {Hashes(before)}",
            $"  block {late.Index} inserted  {Hashes(late)}",
            $"  block {after.Index} rehashed  {Hashes(after)}, was {Short(before.Hash)}",
        ];

        string Sender(BlockDto block) => names.Client(BlockJson.ToBlock(block).Key.Token.Client);

        static string Hashes(BlockDto block) => $"previous {Short(block.PreviousHash)}  hash {Short(block.Hash)}";

        static string Short(string hash) => new Hash(Convert.FromHexString(hash)).Short;
    }

    /// <summary>The accounts as a table.</summary>
    public static IEnumerable<string> Accounts(BalancesAnswer balances)
    {
        TextTable table = new(">client", "name", ">balance");
        foreach (BalanceLine account in balances.Accounts)
        {
            table.Add(account.Id.ToString(CultureInfo.InvariantCulture), account.Name, account.Balance);
        }

        table.Add(string.Empty, "total", balances.Total);
        return table.Lines().Select(Indent);
    }

    /// <summary>A chain as a table.</summary>
    public static IEnumerable<string> Chain(IEnumerable<BlockDto> blocks, Wording names)
    {
        StoredBlock[] chain =
        [
            .. blocks.Select(block => new StoredBlock(
                BlockJson.ToBlock(block), block.Index, new Hash(Convert.FromHexString(block.PreviousHash)),
                new Hash(Convert.FromHexString(block.Hash)), block.Settled)),
        ];
        return ChainTable.Chain(chain, names, Paragraphs.Columns - 2).Select(Indent);
    }

    private static string Number(long number) => number.ToString(CultureInfo.InvariantCulture);

    private static string Indent(string line) => "  " + line;
}
