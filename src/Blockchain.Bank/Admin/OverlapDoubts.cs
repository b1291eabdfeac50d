using Blockchain.Core.Ledger;
using Blockchain.Host.Csv;
using Blockchain.Host.Http;

namespace Blockchain.Bank.Admin;

/// <summary>Words the doubts about rows that may be deposited already. A command gets one for each kind of match, and
/// the treasurer's page one for each row.</summary>
internal sealed class OverlapDoubts(bool isStrict, bool isFromPage)
{
    private const string DepositSingly =
        " If a held row is a further payment, deposit it singly, with the key, date and memo in its row.";

    private string Advice => isStrict
        ? DepositSingly
        : " If they are the same, add --strict, which skips such rows and deposits the rest. If they are further "
            + "deposits, add --allow-similar.";

    public static ListDoubt DescribeReversed(DatedRow row)
    {
        string text = $"{row.Name} has given back a deposit of {row.Amount} with this date. If it was this payment, "
            + "leave the row skipped, or choose Change if it is another member's.";
        return new ListDoubt(row.Line, text) { Rows = [row.Line] };
    }

    // A match by booking day is weaker than one by value date, so it gets its own message.
    public IEnumerable<ListDoubt> Describe(IEnumerable<SharedRow> rows) =>
        from alike in rows.GroupBy(each => (each.IsDated, isFromPage ? each.Row.Line : 0))
        let text = DepositOverlap.Describe([.. alike], showsKey: !isFromPage) + (isFromPage ? null : Advice)
        select new ListDoubt(alike.First().Row.Line, text) { Rows = [.. alike.Select(each => each.Row.Line)] };

    /// <returns>Remarks, which hold no row.</returns>
    public IEnumerable<(int Line, string Text)> DescribeOld(IEnumerable<SharedRow> rows) =>
        from alike in rows.GroupBy(each => isFromPage ? each.Row.Line : 0)
        select (
            alike.First().Row.Line,
            $"{DepositOverlap.Describe([.. alike], showsKey: !isFromPage)} That is weeks after the row's date, so the "
                + "row counts as a further deposit.");

    public IEnumerable<ListDoubt> DescribeMoved(List<(DepositRowDto Row, Transfer Deposit)> moved, ListLedger ledger) =>
        from alike in moved.GroupBy(each => isFromPage ? each.Row.Line : 0)
        let lines = alike.Select(each => each.Row.Line).ToArray()
        let deposit = alike.First().Deposit
        let text = ExplainMove(deposit, ledger.NameOf($"{deposit.To}")!, lines)
        select new ListDoubt(lines[0], text) { Rows = lines };

    private string ExplainMove(Transfer deposit, string owner, int[] lines) => isFromPage
        ? $"{owner} has received {deposit.Amount} with this date from a download, and no row here accounts for that. "
            + $"If this is another payment, include it. If it is the same and {owner} is right, leave it skipped. If "
            + $"{owner} is wrong, have them or their guardians give it back, and then check this file again."
        : $"this row may be the {deposit.Amount} that {owner} has received as '{deposit.PaymentKey}', which is no "
            + "longer in the list. If that account was wrong, have its deposit reversed before you book this row"
            + $"{RowFilter.Note(". The same applies to lines", lines.Skip(1))}.{Advice}";
}
