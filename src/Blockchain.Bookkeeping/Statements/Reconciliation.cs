using Blockchain.Core.Ledger;

namespace Blockchain.Bookkeeping.Statements;

/// <summary>How the sum of a ledger's balances compares with the money that the group really has.</summary>
/// <param name="Difference">The total less the amount.</param>
/// <param name="Opening">The sum of the opening balances, which are part of the total but are not entries.</param>
/// <param name="Entries">The latest entries, and earlier ones of exactly the difference; none if there is no
/// difference.</param>
public sealed record Reconciliation(
    string Command, string Source, bool Equal, string Total, string Amount, string Difference, string Opening,
    long LastBlock, DateTime? LastBlockTime, CashEntry[] Entries, string[] Notes)
{
    private const int LatestEntries = 15;

    /// <summary>Leaves the last block's time and the notes to the caller, which knows the source.</summary>
    public static Reconciliation Of(string source, LedgerState ledger, Money amount, Zone zone)
    {
        Money difference = new(ledger.Total.Minor - amount.Minor);
        Transfer[] all = [.. ledger.KeyedDeposits, .. ledger.UnkeyedDeposits, .. ledger.Outflows];
        Money opening = new(ledger.Total.Minor - all.Sum(each => CashEntry.ChangeOf(each).Minor));
        IEnumerable<CashEntry> entries = all
            .OrderBy(each => CashEntry.BlockOf(each, ledger))
            .Where((each, at) => CashEntry.HasSizeOf(each, difference) || at >= all.Length - LatestEntries)
            .Select(each => CashEntry.Of(each, ledger, zone, difference));
        return new Reconciliation(
            "reconcile", source, difference == Money.Zero, $"{ledger.Total}", $"{amount}", $"{difference}",
            $"{opening}", ledger.Count - 1, null, difference == Money.Zero ? [] : [.. entries], []);
    }
}

/// <summary>A deposit, correction or withdrawal.</summary>
/// <param name="Date">Its value date, or else the day on which it was booked.</param>
/// <param name="Amount">What it adds to the total.</param>
/// <param name="Matches">Whether it is exactly as large as the difference.</param>
public sealed record CashEntry(
    long Block, DateOnly Date, string Operation, string Name, string Amount, string Key, string Memo, bool Matches)
{
    public static Money ChangeOf(Transfer transfer) =>
        IsDeposit(transfer) ? transfer.Amount : new Money(-transfer.Amount.Minor);

    public static long BlockOf(Transfer transfer, LedgerState ledger)
    {
        ledger.TryFind(transfer.Id, out long block, out _);
        return block;
    }

    public static bool HasSizeOf(Transfer transfer, Money difference) =>
        transfer.Amount.Minor == Math.Abs(difference.Minor);

    public static CashEntry Of(Transfer transfer, LedgerState ledger, Zone zone, Money difference)
    {
        (string operation, int account) =
            IsDeposit(transfer) ? ("DEPOSIT", transfer.To) : (transfer.Operation, transfer.From);
        return new CashEntry(
            BlockOf(transfer, ledger), ledger.FindValueDate(transfer.Id) ?? zone.DayOf(transfer.UnixMs), operation,
            ledger.Find(account)!.Name, $"{ChangeOf(transfer)}", transfer.PaymentKey, transfer.Memo,
            HasSizeOf(transfer, difference));
    }

    private static bool IsDeposit(Transfer transfer) => transfer.From == Core.Limits.Bank;
}
