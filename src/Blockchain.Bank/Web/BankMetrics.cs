using System.Diagnostics.Metrics;
using Blockchain.Bank.Admin;
using Blockchain.Bank.Failover;
using Blockchain.Bank.Service;
using Blockchain.Bank.Store;

namespace Blockchain.Bank.Web;

/// <summary>What the bank counts, for monitors.</summary>
internal sealed class BankMetrics
{
    /// <summary>Name of the bank's meter.</summary>
    public const string Meter = "Blockchain.Bank";

    public BankMetrics(
        IMeterFactory meters, BankService service, ILedgerStore store, BackupMonitor backups,
        LossMonitor? losses = null)
    {
        Meter meter = meters.Create(Meter);
        meter.CreateObservableCounter(
            "blockchain_requests_ordered", () => service.Ordered, description: "Requests applied to the ledger.");
        meter.CreateObservableCounter(
            "blockchain_commits", () => service.Commits, description: "Database transactions that were committed.");
        meter.CreateObservableCounter(
            "blockchain_bank_writes", () => service.LinkCounters.Writes, description: "Writes on links to clients.");
        meter.CreateObservableGauge(
            "blockchain_blocks", () => store.Count, description: "Durable blocks of the ledger.");
        meter.CreateObservableGauge(
            "blockchain_members", () => service.Group.Members, description: "Participants in the lock group.");
        meter.CreateObservableGauge(
            "blockchain_followers", () => service.Group.Followers,
            description: "Connected followers outside the lock group.");
        meter.CreateObservableGauge(
            "blockchain_standby_banks", () => store.Standbys, description: "Standby banks.");
        meter.CreateObservableGauge(
            "blockchain_backup_overdue", () => backups.Warning is null ? 0 : 1,
            description: "1 while real books, or a bank with --backup, have no current backup.");
        meter.CreateObservableGauge(
            "blockchain_lost_entries", () => losses?.Count ?? 0,
            description: "Confirmed entries that a failover has lost, until the operator clears them.");
    }
}
