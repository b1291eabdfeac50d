using Blockchain.Bank.Contracts;
using Blockchain.Bookkeeping.Lists;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol.Bank;

namespace Blockchain.Bank.Admin;

/// <summary>Copies the ledger's deposits and withdrawals, so that rows can be matched with them away from the event
/// loop.</summary>
internal static class MoneyBooks
{
    public static int CountDeposits(LedgerState ledger) => ledger.KeyedDeposits.Count + ledger.UnkeyedDeposits.Count;

    /// <param name="isWanted">Chooses the deposits and withdrawals.</param>
    public static MoneyBook Of(BankProcess bank, Func<Transfer, bool> isWanted)
    {
        LedgerState ledger = bank.Ledger;

        // The balances that the books began with also have the earlier money of those who are not among them.
        long? first = ledger.Accounts.Min(each => ledger.Bookings.FindOpeningBalance(each.Id));
        first = ledger.KeyedDeposits.Take(1).Concat(ledger.UnkeyedDeposits.Take(1)).Any(each => each.UnixMs < first)
            ? null
            : first;
        ILookup<int, int> payers = ledger.Accounts.Where(each => !each.IsClosed)
            .SelectMany(each => each.Mandate.Allowances.Keys).ToLookup(collector => collector);
        return new MoneyBook(
            CountDeposits(ledger), ValueOf(ledger.Total), DerivedKeys.DateOf(bank.WallMs),
            [
                .. ledger.Accounts.Select(
                    each => new MoneyAccount(each.Name, each.IsClosed, ImportOf(each.Id), payers[each.Id].Count())),
            ],
            EntriesOf(ledger.KeyedDeposits.Concat(ledger.UnkeyedDeposits), each => each.To),
            EntriesOf(ledger.Outflows.Where(each => each.Terms is TransferTerms.Withdrawal), each => each.From));

        DateOnly? ImportOf(int account) =>
            (ledger.Bookings.FindOpeningBalance(account) ?? first) is { } time ? DerivedKeys.DateOf(time) : null;

        MoneyEntry[] EntriesOf(IEnumerable<Transfer> transfers, Func<Transfer, int> account) =>
        [
            .. transfers.Where(isWanted).Select(each => new MoneyEntry(
                $"{each.Id}", ledger.Find(account(each))!.Name, ValueOf(each.Amount),
                ValueOf(ledger.FindReversible(each.Id)?.Remaining ?? each.Amount), ledger.FindValueDate(each.Id),
                DerivedKeys.DateOf(each), each.Memo, each.PaymentKey)),
        ];
    }

    /// <summary>Always with two decimals.</summary>
    public static decimal ValueOf(Money amount) => amount.Minor * 0.01m;
}
