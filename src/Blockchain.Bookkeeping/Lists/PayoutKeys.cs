namespace Blockchain.Bookkeeping.Lists;

/// <summary>The idempotency keys that tie withdrawals to the outgoing rows of downloads. Ledgers keep them, so their
/// form cannot change.</summary>
public static class PayoutKeys
{
    /// <summary>The key for one of the rows with this date and amount, from 1. It is the same in every download.
    /// </summary>
    public static string Of(DateOnly date, decimal amount, int number) =>
        FormattableString.Invariant($"payout-{date:O}-{amount:0.00}-{number}");

    public static bool Is(string key) =>
        key.Split('-') is ["payout", { Length: 4 }, _, _, [.., '.', _, _], [>= '1' and <= '9', ..]];
}
