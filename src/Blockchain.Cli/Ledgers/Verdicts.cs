using Blockchain.Core.Ledger;
using Blockchain.Hosting.Commands.Settings;
using Blockchain.Infrastructure.Keys;

namespace Blockchain.Cli.Ledgers;

/// <summary>Decides which of the valid sources of <c>verify</c> are also proof.</summary>
internal static class Verdicts
{
    /// <summary>Gives a failure to each valid source that proves nothing, or no payment.</summary>
    /// <param name="bankKey">The hash that the user has named, which every valid source has; null for none.</param>
    public static SourceResult[] Judge(SourceResult[] results, string? bankKey, DataFolders folders)
    {
        // Lazy, so that the data folder is read only for a source that needs it. A key backup only names a bank.
        IEnumerable<string?> trusted = results
            .Where(each => each is { IsForeign: false, Report.Holds: true, Kind: not BackupSource.OfClient })
            .Select(each => each.BankKey).Prepend(bankKey).Concat(KnownBanks.Keys(folders).Select(BankKeyHash.Of));
        return Array.ConvertAll(results, result =>
            result.Report is { Holds: true } && FindObjection(result, trusted) is { } objection
                ? result with { Failure = objection.Reason, FailureCode = objection.Code }
                : result);
    }

    private static Objection? FindObjection(SourceResult result, IEnumerable<string?> trusted) => result switch
    {
        { HasFork: true } => Objection.Forked,
        { IsForeign: true, Receipt: null, Report.Checkpoint: null } => Objection.Unsigned,
        { IsForeign: true } when !trusted.Contains(result.BankKey) => Objection.UnknownBank,
        { Receipt.Outcome: not Outcome.Success } => Objection.Aborted,
        { Checks.Count: > 0, IsInLedger: false } => Objection.NotInLedger,
        _ => null,
    };
}
