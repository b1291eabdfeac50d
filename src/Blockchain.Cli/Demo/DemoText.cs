using System.Globalization;
using Blockchain.Core.Protocol;
using Blockchain.Host.Http;
using Blockchain.Host.Terminal;

namespace Blockchain.Cli.Demo;

/// <summary>What the demonstration shows.</summary>
internal static class DemoText
{
    private const int HashDigits = 8;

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
        TextTable table = new(">block", "key", "kind", "from", "to", ">amount", "status", "previous", "hash");
        foreach (List<BlockDto> run in FoldMembership(blocks))
        {
            BlockDto block = run[0];
            if (run.Count > 1)
            {
                table.Add(
                    $"{block.Index}-{run[^1].Index}", string.Empty,
                    string.Join(", ", run.CountBy(one => one.Kind).Select(kind => $"{kind.Value} {kind.Key}")),
                    string.Empty, string.Empty, string.Empty, string.Empty, block.PreviousHash[..HashDigits],
                    run[^1].Hash[..HashDigits]);
                continue;
            }

            table.Add(
                Number(block.Index),
                block.Seq == 0 ? $"({block.Clock},{block.Client})" : $"({block.Clock},{block.Client})#{block.Seq}",
                block.Kind,
                Name(block.From),
                Name(block.To ?? block.Account),
                block.Amount ?? string.Empty,
                block.Kind == "VIEW" ? Members(block.Members ?? []) : block.Status ?? string.Empty,
                block.PreviousHash[..HashDigits],
                block.Hash[..HashDigits]);
        }

        return table.Lines().Select(Indent);

        string Name(int? account) => account is { } id ? names.Account(id) : string.Empty;

        string Members(int[] members) =>
            members.Length == 0 ? "no members" : $"members {string.Join(' ', members.Select(names.Account))}";
    }

    // Joining alternates VIEW and OPEN blocks, so a run includes both.
    private static List<List<BlockDto>> FoldMembership(IEnumerable<BlockDto> blocks)
    {
        List<List<BlockDto>> runs = [];
        foreach (BlockDto block in blocks)
        {
            if (runs.Count == 0 || !IsMembership(block) || !IsMembership(runs[^1][0]))
            {
                runs.Add([]);
            }

            runs[^1].Add(block);
        }

        return runs;

        static bool IsMembership(BlockDto block) => block.Kind is "VIEW" or "OPEN";
    }

    private static string Number(long number) => number.ToString(CultureInfo.InvariantCulture);

    private static string Indent(string line) => "  " + line;
}
