using Blockchain.Client.Files;
using Blockchain.Client.Links;
using Blockchain.Core.Audit;
using Blockchain.Core.Bytes;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Audit;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Http;

namespace Blockchain.Client.Service;

/// <summary>The audit behind the command `verify`: the own files from the first byte, then the bank's word about
/// them.</summary>
internal static class OwnAudit
{
    private const string Behind = "a prefix of the bank's ledger, which reaches";
    private const string NotCompared = "not compared";

    /// <summary>Audits a chain while its client runs.</summary>
    /// <param name="atMost">Blocks that were stored when the audit began.</param>
    public static async Task<VerifyResult> RunAsync(
        string folder, long atMost, BankCalls bank, CancellationToken cancellationToken)
    {
        ParallelAudit audit = new();
        AuditReport report;
        try
        {
            report = await Task.Run(
                () => ChainAudit.Run(audit, folder, atMost, out _, cancellationToken), cancellationToken)
                .ConfigureAwait(false);
        }
        catch (IntegrityException damage)
        {
            return new VerifyResult(
                0, Hash.Empty, Money.Zero, NotCompared, new VerifyFault(damage.Index, damage.Message));
        }

        if (report.Fault is { } found)
        {
            return new VerifyResult(
                found.Index, report.Head, report.Total, NotCompared, new VerifyFault(found.Index, found.Explanation));
        }

        report = audit.Ledger.History.Truncate(report, report.Count);
        (string comparison, VerifyFault? parted) = await CompareAsync(audit.Ledger, bank, cancellationToken)
            .ConfigureAwait(false);
        return new VerifyResult(report.Count, report.Head, report.Total, comparison, parted)
        {
            Reconciliation = report.Reconciliation,
        };
    }

    /// <summary>A comparison as a person reads it. Scripts match the text in JSON, which therefore differs.</summary>
    public static string Describe(string comparison) =>
        comparison.Replace(Behind, "matches so far; the bank is at block", StringComparison.Ordinal);

    private static async Task<(string Comparison, VerifyFault? Fault)> CompareAsync(
        LedgerAudit own, BankCalls bank, CancellationToken cancellationToken)
    {
        (Checkpoint Checkpoint, Hash Ledger, PublicKey BankKey) word;
        long reach;
        try
        {
            word = WireConvert.ToCheckpoint(
                await bank.Bank.GetCheckpointAsync(cancellationToken).ConfigureAwait(false));
            reach = word.Checkpoint.Index;
            if (reach >= own.Ledger.Count && own.Ledger.Count > 0)
            {
                word = WireConvert.ToCheckpoint(await bank.Bank
                    .GetCheckpointAtAsync(own.Ledger.Count - 1, cancellationToken).ConfigureAwait(false));
            }
        }
        catch (Exception fault) when (BankCalls.IsExpected(fault) && !cancellationToken.IsCancellationRequested)
        {
            return ($"{NotCompared}: {fault.Message}", null);
        }

        (long index, Hash hash) = (word.Checkpoint.Index, word.Checkpoint.Hash);
        if (index >= own.Ledger.Count)
        {
            return ($"{NotCompared}: the bank has signed none of these blocks", null);
        }

        Hash ledger = own.Ledger.LedgerId;
        if (word.Ledger != ledger || !word.Checkpoint.IsSignedBy(own.Ledger.BankKey, ledger, new EcdsaP256()))
        {
            return ("not the bank's",
                new VerifyFault(0, "the bank's checkpoint belongs to another ledger or is not signed by its bank"));
        }

        if (own.Ledger.HashAt(index) != hash)
        {
            return ("parted from the bank's", new VerifyFault(
                index, $"its hash is {own.Ledger.HashAt(index).Short} here and {hash.Short} at the bank, "
                    + "which signed it"));
        }

        if (index < reach)
        {
            return index == own.Ledger.Count - 1
                ? ($"{Behind} {reach}", null)
                : ($"{NotCompared}: the bank did not sign the last of these blocks", null);
        }

        return ($"equal to the bank's checkpoint at {index}", null);
    }
}
