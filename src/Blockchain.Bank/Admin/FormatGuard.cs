using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;

namespace Blockchain.Bank.Admin;

/// <summary>Keeps the ledger from moving to a format that would lock out a client without the operator knowing.
/// </summary>
internal static class FormatGuard
{
    /// <summary>Refuses the move unless every account's client can read the format, or the operator has confirmed it.
    /// </summary>
    public static void RequireConfirmation(BankProcess bank, byte format, bool isConfirmed)
    {
        if (!isConfirmed && FindObjection(bank, format) is { } objection)
        {
            throw OrderRunner.Conflict("confirmation-required", $"{objection} Nothing was changed.");
        }
    }

    /// <summary>Whom the move would lock out, and what to do; null for nobody.</summary>
    public static string? FindObjection(BankProcess bank, byte format)
    {
        if (bank.Ledger.Format >= format)
        {
            return null;
        }

        (IReadOnlyList<int> ready, string release, string command) = format == Block.MandateFormat
            ? (bank.Policy.Format4Accounts, "0.5.0", "admin upgrade --format 4 --yes")
            : (bank.Policy.UpgradedAccounts, "0.4.0", "admin upgrade --yes");
        int[] older = [.. bank.Ledger.Accounts.Where(each => !each.IsClosed).Select(each => each.Id).Except(ready)];
        return older.Length == 0
            ? null
            : $"this moves the ledger to format {format}, which clients before {release} cannot read. Last seen with "
                + $"an older client: {string.Join(", ", BankStatus.Names(bank, older))}. Upgrade and start those "
                + $"clients first, or have the operator run '{command}', which locks them out until they upgrade.";
    }
}
