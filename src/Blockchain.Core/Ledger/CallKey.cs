namespace Blockchain.Core.Ledger;

/// <summary>An idempotency key that a program made up for one call, because its caller gave none. It protects the
/// retries of that call. The caller does not know it, so it names no bill: the next attempt has another key.</summary>
public static class CallKey
{
    // The Payments package stands alone, and has its own copy.
    private const string Prefix = "call:";
    private const int Digits = 32;

    public static string Of(Guid random) => $"{Prefix}{random:N}";

    /// <summary>Whether an order has no key that its caller chose. The ledger's rules for claims use this.
    /// </summary>
    public static bool IsUnnamed(string? key) => string.IsNullOrEmpty(key)
        || (key.Length == Prefix.Length + Digits && key.StartsWith(Prefix, StringComparison.Ordinal)
            && key.Skip(Prefix.Length).All(char.IsAsciiHexDigit));
}
