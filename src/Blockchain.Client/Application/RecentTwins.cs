using Blockchain.Client.Service;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Client;

namespace Blockchain.Client.Application;

/// <summary>Finds the rows of a list that were just paid under other keys, as when the list has a new name.</summary>
internal static class RecentTwins
{
    private const long DayMs = 86_400_000;

    /// <summary>The lines of the rows to submit that have the accounts and amount of a keyed transfer that is pending
    /// or held, or was paid or claimed in the last day. Each transfer accounts for one row, and the list's own rows
    /// for none.</summary>
    public static Task<HashSet<int>> FindAsync(BatchPlan plan, IClientSession session, long nowMs) =>
        session.ReadAsync(process => Find(plan, process, nowMs));

    private static HashSet<int> Find(BatchPlan plan, ClientProcess process, long nowMs)
    {
        LedgerState ledger = process.Ledger;
        HashSet<string> listed = [.. plan.Items.Select(item => item.Order.Key)];
        Dictionary<(int, int, Money), int> recent = (ledger.Find(process.Id)?.KeyedTransfers ?? [])
            .Where(each => nowMs - each.UnixMs < DayMs && each.Id == (ledger.FindPaid(process.Id, each.PaymentKey)
                ?? ledger.Collections.FindClaim(process.Id, each.PaymentKey)?.Transfer)?.Id)
            .Concat(process.Pending)
            .Concat(process.Held.Where(each => process.HoldOf(each.Id) == HoldState.PaidElsewhere))
            .Where(each => !listed.Contains(each.PaymentKey))
            .CountBy(MoneyOf).ToDictionary();
        return
        [
            .. plan.Submitted.GroupBy(item => MoneyOf(item.Transfer))
                .SelectMany(equal => equal.Take(recent.GetValueOrDefault(equal.Key))).Select(item => item.Line),
        ];
    }

    private static (int, int, Money) MoneyOf(Transfer transfer) => (transfer.From, transfer.To, transfer.Amount);
}
