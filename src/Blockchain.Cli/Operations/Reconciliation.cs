using Blockchain.Cli.Ledgers;
using Blockchain.Core.Ledger;
using Blockchain.Host.Statements;

namespace Blockchain.Cli.Operations;

/// <summary>How the sum of a ledger's balances compares with the money that the group really has.</summary>
/// <param name="Difference">The total less the amount.</param>
/// <param name="Opening">The sum of the opening balances, which are part of the total but are not entries.</param>
/// <param name="Entries">The latest entries, and earlier ones of exactly the difference; none if there is no
/// difference.</param>
internal sealed record Reconciliation(
    string Command, string Source, bool Equal, string Total, string Amount, string Difference, string Opening,
    long LastBlock, DateTime? LastBlockTime, CashEntry[] Entries, string[] Notes)
{
    private const int LatestEntries = 15;

    public static Reconciliation Of(VerifiedLedger verified, Money amount, Recency recency)
    {
        LedgerState ledger = verified.State;
        Money difference = new(ledger.Total.Minor - amount.Minor);
        Transfer[] all = [.. ledger.KeyedDeposits, .. ledger.UnkeyedDeposits, .. ledger.Outflows];
        Money opening = new(ledger.Total.Minor - all.Sum(each => CashEntry.ChangeOf(each).Minor));
        IEnumerable<CashEntry> entries = all
            .Select(each => CashEntry.Of(each, ledger, recency.Zone, difference)).OrderBy(entry => entry.Block)
            .Where((entry, at) => entry.Matches || at >= all.Length - LatestEntries);
        return new Reconciliation(
            "reconcile", verified.Source.Title, difference == Money.Zero, $"{ledger.Total}", $"{amount}",
            $"{difference}", $"{opening}", verified.Count - 1, recency.LastBlock?.UtcDateTime,
            difference == Money.Zero ? [] : [.. entries], [.. verified.Notes]);
    }
}

/// <summary>A deposit, correction or withdrawal.</summary>
/// <param name="Date">Its value date, or else the day on which it was booked.</param>
/// <param name="Amount">What it adds to the total.</param>
/// <param name="Matches">Whether it is exactly as large as the difference.</param>
internal sealed record CashEntry(
    long Block, DateOnly Date, string Operation, string Name, string Amount, string Key, string Memo, bool Matches)
{
    public static Money ChangeOf(Transfer transfer) =>
        IsDeposit(transfer) ? transfer.Amount : new Money(-transfer.Amount.Minor);

    public static CashEntry Of(Transfer transfer, LedgerState ledger, Zone zone, Money difference)
    {
        ledger.TryFind(transfer.Id, out long block, out _);
        (string operation, int account) =
            IsDeposit(transfer) ? ("DEPOSIT", transfer.To) : (transfer.Operation, transfer.From);
        return new CashEntry(
            block, ledger.FindValueDate(transfer.Id) ?? zone.DayOf(transfer.UnixMs), operation,
            ledger.Find(account)!.Name, $"{ChangeOf(transfer)}", transfer.PaymentKey, transfer.Memo,
            transfer.Amount.Minor == Math.Abs(difference.Minor));
    }

    private static bool IsDeposit(Transfer transfer) => transfer.From == Core.Limits.Bank;
}
