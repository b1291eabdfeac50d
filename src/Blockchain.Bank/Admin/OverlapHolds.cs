using Blockchain.Core.Ledger;
using Blockchain.Host.Csv;

namespace Blockchain.Bank.Admin;

/// <summary>Words the questions about rows that may be deposited already.</summary>
internal sealed class OverlapHolds(bool isFromPage)
{
    public RowHold Shared(SharedRow shared) =>
        new(shared.Row.Line, DepositOverlap.Describe(shared, showsKey: !isFromPage));

    public RowHold Reversed(DatedRow row) => new(
        row.Line,
        $"{row.Name} has given back a deposit of {row.Amount} with this date." + (isFromPage
            ? " If it was this payment, leave the row skipped, or choose Change if it is another member's."
            : null));

    public RowHold Moved(int line, Transfer deposit, string owner) => new(line, isFromPage
        ? $"{owner} has received {deposit.Amount} with this date from a download, and no row here accounts for that. "
            + $"If this is another payment, include it. If it is the same and {owner} is right, leave it skipped. If "
            + $"{owner} is wrong, have them or their guardians give it back, and then check this file again."
        : $"this row may be the {deposit.Amount} that {owner} has received as '{deposit.PaymentKey}', which is no "
            + "longer in the list. If that account was wrong, have its deposit reversed before you book this row.");
}
