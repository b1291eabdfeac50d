using Blockchain.Core.Protocol;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Bookkeeping.Statements;

/// <summary>A report as text or CSV. Only the rows of accounts have a number in the first column.</summary>
internal static class ReportTable
{
    public static void WriteText(Report report, TextWriter writer)
    {
        Tables.WriteText(
            writer, Labels.Title(report), [">account", "name", ">opening", ">money in", ">money out", ">closing"],
            [
                .. report.Accounts.Select(
                    line => (string[])[$"{line.Account}", Labels.Name(line.Name, line.DisplayName), .. Amounts(line)]),
                ["", "total", .. Amounts(report)],
                .. report.Flows.Select(flow => (string[])["", $"  {Labels.Of(flow)}", .. Amounts(flow)]),
            ]);
        IEnumerable<string> terms = report.Flows.Where(flow => flow.Net != "0.00").Select(
            flow => $" {(flow.Net.StartsWith('-') ? '-' : '+')} {Labels.Of(flow)} {flow.Net.TrimStart('-')}");
        writer.WriteLine($"opening {report.OpeningBalance}{string.Concat(terms)} = closing {report.ClosingBalance}");
        if (report.Unpaid.Count > 0)
        {
            Tables.WriteText(
                writer, "\nUnpaid collections, which no balance includes", [">block", "from", "to", ">amount", "memo"],
                report.Unpaid.Select(each =>
                    (string[])[$"{each.Block}", each.Payer, each.Collector, each.Amount, Wording.Plain(each.Memo)]));
        }
    }

    public static void WriteCsv(Report report, TextWriter writer) => Tables.WriteCsv(
        writer,
        ["account", "name", "display_name", "opening_balance", "money_in", "money_out", "closing_balance", "note"],
        ["display_name"],
        [
            .. report.Accounts.Select(
                line => (string?[])[$"{line.Account}", line.Name, line.DisplayName, .. Amounts(line)]),
            ["", "total", "", .. Amounts(report), report.Note],
            .. report.Flows.Select(flow => (string?[])["", $"of which {Labels.Of(flow)}", "", .. Amounts(flow)]),
        ]);

    private static string[] Amounts(ReportLine line) =>
        [line.OpeningBalance, line.MoneyIn, line.MoneyOut, line.ClosingBalance];

    private static string[] Amounts(Report report) =>
        [report.OpeningBalance, report.MoneyIn, report.MoneyOut, report.ClosingBalance];

    private static string[] Amounts(ReportFlow flow) => ["", flow.MoneyIn, flow.MoneyOut, ""];
}
