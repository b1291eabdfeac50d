using Blockchain.Bookkeeping.Lists;
using Blockchain.Client.Application;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Http;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Client.Prompt;

/// <summary>The rows of a list and their results, as a table and as JSON.</summary>
internal static class ListReport
{
    public static Reply Render(BatchPlan plan, string[] warnings, Wording wording, PayList pay)
    {
        IReadOnlyList<BatchItem> items = plan.Items;
        PaymentLine[] rows =
        [
            .. items.Select(item => new PaymentLine(
                item.Line, item.Transfer.To, item.Order.Amount.ToString(), item.Order.Key, NameOf(item.Status),
                item.Reason, item.Index)
            {
                Memo = item.Order.Memo,
                Note = item.Note,
                From = pay.IsCollection ? item.Transfer.From : null,
            }),
        ];
        string memo = rows.Any(row => row.Memo.Length > 0) ? "memo" : string.Empty;
        TextTable table = new(">line", pay.IsCollection ? "from" : "to", ">amount", "key", "status", ">block", memo);
        foreach (PaymentLine row in rows)
        {
            table.Add(
                row.Line.ToString(), wording.Account(row.From ?? row.To), row.Amount, row.Key,
                StatusOf(row), $"{row.Index}", row.Memo);
        }

        string counts = string.Join(", ", rows.CountBy(row => row.Status).Select(each => $"{each.Value} {each.Key}"));
        string total = BatchPlan.Total(items);
        bool failed = items.Any(item => item.Reason is not null);
        IEnumerable<string> owing = plan.Owing
            .Select(owed => $"{wording.Account(owed.Key)} still owes {BatchPlan.Total(owed)}: "
                + string.Join("; ", owed.Select(item => OwedText.Explain(BatchPlan.CauseOf(item))).Distinct()));
        BatchItem[] held = [.. items.Where(item => item.Status == BatchStatus.Held)];
        string[] below =
        [
            .. owing,
            .. Findings.Of(held.Select(item => (item.Line, item.Reason!))).Lines.Select(line => $"held: {line}"),
            .. held.Any(item => item.MayBePaidByHand) ? [OwedText.HoldAdvice] : (string[])[],
        ];
        return new Reply(
            failed ? ExitCode.Failed : ExitCode.Done,
            rows.Length == 0 ? ["no payments"] : [.. table.Lines(), $"{total} in all: {counts}", .. below],
            new PaymentsAnswer(pay.IsCollection ? "collect" : "pay", pay.DryRun, rows, total)
            {
                Warnings = warnings,
            })
        {
            Outcomes = [.. items.Select(item => item.Settled).OfType<TransferId>()],
        };
    }

    /// <summary>Tells a person which held rows a yes would book. It is empty if there are none, or nobody is asked.
    /// </summary>
    public static string[] DescribeAnswer(BatchPlan plan, QuestionAction action) => action == QuestionAction.Ask
        && RowFilter.Note(
            "yes also books the held lines", plan.Items.Where(item => item.AwaitsAnswer).Select(item => item.Line))
            is { } held
            ? [$"{held}. To book only the other rows, answer no, and repeat the command with --strict."]
            : [];

    private static string StatusOf(PaymentLine row) =>
        $"{row.Status} {(row.Status == NameOf(BatchStatus.Held) ? null : row.Reason)}".TrimEnd()
            + (row.Note is null ? string.Empty : $" ({row.Note})");

    private static string NameOf(BatchStatus status) => status switch
    {
        BatchStatus.Ready => "READY",
        BatchStatus.Pending => "PENDING",
        BatchStatus.Success => "SUCCESS",
        BatchStatus.PaidBefore => "PAID_BEFORE",
        BatchStatus.Aborted => "ABORT",
        BatchStatus.Held => "HELD",
        BatchStatus.Forgiven => "FORGIVEN",
        _ => "REFUSED",
    };
}
