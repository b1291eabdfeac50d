using Blockchain.Bank.Contracts;
using Blockchain.Bank.Service;
using Blockchain.Bank.Store;
using Blockchain.Core.Ledger;
using Blockchain.Infrastructure.Files;
using Microsoft.Extensions.Hosting;

namespace Blockchain.Bank.Failover;

/// <summary>Shows the reported losses at the active bank: in its log, its metrics and <c>admin status</c>. It polls,
/// because the bank that finds a loss is usually a standby.</summary>
public sealed class LossMonitor(ILossTable table, LossReports reports, BankService service) : BackgroundService
{
    private static readonly TimeSpan Period = TimeSpan.FromSeconds(2);

    private readonly Lock _gate = new();
    private volatile IReadOnlyList<LostEntry> _open = [];

    /// <summary>The number of open reports at the last reading.</summary>
    public int Count => _open.Count;

    /// <exception cref="BankBusyException">The reports cannot be read.</exception>
    public Task<LostEntryDto[]> ListAsync(CancellationToken cancel) => DescribeAsync(UseTable(Refresh), cancel);

    /// <returns>The entries that it has cleared.</returns>
    /// <exception cref="BankBusyException">The reports cannot be read or cleared.</exception>
    public async Task<LostEntryDto[]> ClearAsync(CancellationToken cancel)
    {
        IReadOnlyList<LostEntry> open = UseTable(Refresh);
        LostEntryDto[] cleared = await DescribeAsync(open, cancel);
        if (open.Count > 0)
        {
            UseTable(() =>
            {
                table.Clear(open);
                return Refresh();
            });
        }

        service.Log.AdminCommand("clear-losses", LossReports.Summarize(open));
        return cleared;
    }

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        Poll();
        return base.StartAsync(cancellationToken);
    }

    // A poll of a database that hangs must not delay the return to standby.
    public override Task StopAsync(CancellationToken cancellationToken) => base.StopAsync(new CancellationToken(true));

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using PeriodicTimer timer = new(Period, service.Time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            Poll();
        }
    }

    // The client may have resent a transfer, or the operator may have repeated a deposit under its idempotency key.
    private static bool IsRepeated(LostEntry entry, LedgerState ledger) =>
        entry.Canonical is { } bytes && Block.Decode(bytes).Movement is var (transfer, outcome)
        && ((ledger.TryFind(transfer.Id, out _, out Outcome again) && again == outcome)
            || (ledger.FindPaid(transfer.Signer, transfer.PaymentKey) is { } paid
                && (paid.From, paid.To, paid.Amount) == (transfer.From, transfer.To, transfer.Amount)));

    private Task<LostEntryDto[]> DescribeAsync(IReadOnlyList<LostEntry> entries, CancellationToken cancel) =>
        service.ReadAsync(
            bank => entries.Select(
                each => new LostEntryDto(each.Block?.Index, each.Text, IsRepeated(each, bank.Ledger))).ToArray(),
            cancel);

    private IReadOnlyList<LostEntry> UseTable(Func<IReadOnlyList<LostEntry>> use)
    {
        try
        {
            return use();
        }
        catch (Exception fault) when (fault is StoreFaultException or ObjectDisposedException)
        {
            throw service.Failed(fault);
        }
    }

    private void Poll()
    {
        try
        {
            if (table.CountOpen() != Count)
            {
                Refresh();
            }
        }
        catch (Exception fault) when (fault is StoreFaultException or ObjectDisposedException)
        {
            // The bank notices a failed database by itself, and 'admin status' shows any other cause.
        }
    }

    private IReadOnlyList<LostEntry> Refresh()
    {
        lock (_gate)
        {
            IReadOnlyList<LostEntry> open = reports.ReadOpen(table);
            if (open.ExceptBy(_open.Select(entry => entry.Id), entry => entry.Id).ToArray() is [_, ..] added)
            {
                service.Log.EntriesLost(added.Length, LossReports.Summarize(added));
            }

            return _open = open;
        }
    }
}
