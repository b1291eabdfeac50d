using Blockchain.Bank.Store;
using Blockchain.Cli.Ledgers;
using Blockchain.Infrastructure.Errors;
using Blockchain.Infrastructure.Files;

namespace Blockchain.Cli.Operations;

/// <summary>Chooses the advice for a bank with a damaged SQLite ledger. A restore can lose deposits, so it is not
/// advised while the blocks are intact.</summary>
internal static class LedgerDamage
{
    public static string Explain(LedgerFolder folder, IntegrityException damage)
    {
        if (damage.HasRemedy)
        {
            return damage.Message;
        }

        if (File.Exists(folder.Seal) && LedgerSeal.FindFault(folder) is { } change && HasValidBlocks(folder))
        {
            return $"{change}. Every block in it verifies, as after a VACUUM, but it could be an older copy or have "
                + $"other settings. To keep it, move only {folder.Seal} aside, {StorageAdvice.StartRestored}, and "
                + $"check the suspensions in 'blockchain admin status'. {StorageAdvice.RecoveryLimit}";
        }

        return $"{Failures.Explain(damage).Line.TrimEnd('.')}. If the damage cannot be undone, restore the bank. "
            + StorageAdvice.RestoreBank(folder.Path);
    }

    /// <summary>Why a start that will succeed may lack blocks; null if there is no reason to think so.</summary>
    public static string? FindWarning(LedgerFolder folder, bool isRestored)
    {
        if (!LedgerFolder.IsWritten(folder.Database))
        {
            return isRestored && !File.Exists(folder.Key)
                ? $"--restored was given, but {folder.Path} has no ledger, so this starts a new one. Check --data."
                : null;
        }

        return isRestored || File.Exists(folder.Seal) || File.Exists(folder.Log)
            ? null
            : $"{folder.Path} has neither ledger.seal nor ledger.db-wal, so its latest blocks may be missing. To be "
                + $"safe, stop it and {StorageAdvice.StartRestored}. {StorageAdvice.RecoveryLimit}";
    }

    private static bool HasValidBlocks(LedgerFolder folder)
    {
        try
        {
            using SqliteLedger ledger = SqliteLedger.OpenStopped(folder);
            return ledger.FindStructureFault() is null
                && StoredLedgerSource.Audit(new(), ledger, CancellationToken.None) is { Holds: true, Count: > 0 };
        }
        catch (Exception error) when (error is IntegrityException or StoreFaultException)
        {
            return false;
        }
    }
}
