using Blockchain.Bookkeeping.Lists;
using Blockchain.Core;
using Blockchain.Core.Audit;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Core.Protocol.Bank;
using Blockchain.Infrastructure.Text;

namespace Blockchain.Bank.Admin;

/// <summary>What the ledger says about a deposit, on its own or in a list.</summary>
internal sealed record DepositCheck
{
    /// <summary>The operator's time zone can be a day ahead of UTC.</summary>
    public const int MaxDaysAhead = 1;

    /// <summary>The deposit that this one repeats, and its block; null if it is new.</summary>
    public (TransferId Id, long Block)? Repeats { get; private init; }

    /// <summary>Says how much of that deposit has been reversed; null for nothing.</summary>
    public string? Reversal { get; private init; }

    /// <summary>Why it must not be booked, and the problem type; null if it may be.</summary>
    public (string Type, string Message)? Refusal { get; private init; }

    /// <param name="earlier">The keyed deposits whose keys it might resemble.</param>
    /// <param name="isSimilar">Whether an earlier key and this one resemble each other too much.</param>
    public static DepositCheck Of(
        BankProcess bank, OperatorOrder.Deposit order, IEnumerable<Transfer> earlier, Func<string, bool> isSimilar)
    {
        LedgerState ledger = bank.Ledger;
        Transfer transfer = new(order.Id, Limits.Bank, order.Account, order.Amount, order.Memo, 0, order.Key);
        KeyUse use = KeyUse.Of(transfer, ledger);
        if (use is not { First: { } first, Block: { } index })
        {
            return new()
            {
                Refusal = FindLookalike(order, earlier, isSimilar) ?? FindFault(ledger, order)
                    ?? (CheckDate(order.ValueDate, DerivedKeys.DateOf(bank.WallMs)) is { } error
                        ? ("refused", $"{error} Give the day on which the money arrived.")
                        : null),
            };
        }

        DateOnly? date = ledger.FindValueDate(first.Id);
        string conflict = use.IsRetry
            ? $"{order.Key} is already deposited in block {index}; only the date differs: "
                + $"{(date is null ? "none" : $"{date:O}")} was recorded. Do not repeat the same deposit. "
                + "If this is a different deposit, give it a new key. If it comes from another transaction download, "
                + "give that file a new prefix, but first remove the rows that were booked with another date, "
                + "because they would be deposited twice."
            : KeyUse.Of(transfer with { Memo = first.Memo }, ledger).IsRetry
                ? $"{order.Key} is already deposited in block {index}, with the memo \"{first.Memo}\". Use a new key "
                    + "only for a second deposit."
            : $"the idempotency key {order.Key} belongs to another deposit (block {index}: "
                + $"{Wording.With(ledger).Of(first)}, memo \"{first.Memo}\"). Another key would deposit "
                + "this one as well.";
        return use.IsRetry && date == order.ValueDate
            ? new() { Repeats = (first.Id, index), Reversal = DescribeReversal(ledger, first) }
            : new() { Refusal = ("payment-key-used", conflict) };
    }

    /// <summary>Why the ledger does not allow an order of any kind; null if it does.</summary>
    public static (string Type, string Message)? FindFault(LedgerState ledger, OperatorOrder order) =>
        (ledger.Check(order), ledger.Find(order.Account)!) switch
        {
            (LedgerFault.None, _) => null,
            (_, { IsClosed: true } account) => ("refused", $"the account of {account.Name} is closed."),
            var (fault, account) => ("refused", $"{fault.Describe()}; {account.Name} has {account.Balance}."),
        };

    public static string? DescribeReversal(LedgerState ledger, Transfer deposit)
    {
        Money remaining = ledger.FindReversible(deposit.Id)?.Remaining ?? deposit.Amount;
        string part = remaining == Money.Zero ? "all" : $"{new Money(deposit.Amount.Minor - remaining.Minor)}";
        return remaining == deposit.Amount
            ? null
            : $"{part} of this deposit has been reversed since, and repeating it books nothing.";
    }

    // A spreadsheet shows an empty date as 1899-12-30, and a short year can become 0026.
    public static string? CheckDate(DateOnly? date, DateOnly today) =>
        date?.Year < DateTime.UnixEpoch.Year ? $"the year of {date:O} is implausible."
        : date > today.AddDays(MaxDaysAhead) ? $"the date {date:O} is in the future."
        : null;

    // The bank cannot take a deposit back, so a key that was probably retyped needs confirmation, not just a warning.
    private static (string, string)? FindLookalike(
        OperatorOrder.Deposit order, IEnumerable<Transfer> earlier, Func<string, bool> isSimilar)
    {
        string visible = KeyForms.Visible(order.Key);
        if (order.Key.Length == 0 || earlier.FirstOrDefault(each =>
            (each.To, each.Amount) == (order.Account, order.Amount)
                && (KeyForms.Visible(each.PaymentKey) == visible || isSimilar(each.PaymentKey))) is not { } first)
        {
            return null;
        }

        string remedy = KeyForms.Visible(first.PaymentKey) == visible
            ? "a clearly different one"
            : "add --allow-similar";
        return (
            "key-lookalike",
            $"'{order.Key}' seems to be deposited already as '{first.PaymentKey}'. Use that key, or {remedy} to "
                + "deposit again.");
    }
}
