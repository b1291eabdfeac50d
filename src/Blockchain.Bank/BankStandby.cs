using Blockchain.Bank.Failover;
using Blockchain.Bank.Postgres;
using Blockchain.Bank.Service;
using Blockchain.Bank.Store;
using Blockchain.Infrastructure;
using Blockchain.Infrastructure.Files;
using Blockchain.Infrastructure.Keys;
using Microsoft.Extensions.Options;

namespace Blockchain.Bank;

/// <summary>A ledger that several banks can reach, taken by this one.</summary>
public sealed record TakenLedger(ILedgerStore Store, BankReplay Replay)
{
    /// <summary>The losses that this process knows of.</summary>
    internal LossReports Losses { get; init; } = new(static _ => { });
}

/// <summary>A bank that waits for the ledger while another one has it. It does not listen, so that clients find the
/// other one, and it replays along, so that it can go on at once.</summary>
public static class BankStandby
{
    // Whoever reads the ledger over the network holds a thread meanwhile. When a bank has taken over, all clients read
    // at once, and the pool adds only one or two threads a second beyond this number: heartbeats would wait that long.
    private const int LeastThreads = 32;

    /// <summary>Waits for the ledger in PostgreSQL that the options name, and takes it.</summary>
    /// <param name="tell">Told what this bank waits for.</param>
    /// <exception cref="OptionsValidationException">The options are wrong.</exception>
    /// <exception cref="StoreFaultException">PostgreSQL refuses this bank, or the key of the ledger is not here.
    /// </exception>
    /// <exception cref="IntegrityException">The stored ledger contradicts itself.</exception>
    public static Task<TakenLedger> TakeAsync(BankOptions options, Action<string> tell, CancellationToken cancel) =>
        TakeAsync(options, new SeenHistory(tell), tell, cancel);

    /// <summary>Takes the ledger and builds a bank on it. If the ledger is lost in between, it stands by again.
    /// </summary>
    public static async Task<(BankHost Host, ILedgerStore Store)> BuildAsync(
        BankOptions options, SeenHistory seen, Action<string> tell, Func<TakenLedger, BankHost> build,
        CancellationToken cancel)
    {
        while (true)
        {
            TakenLedger taken = await TakeAsync(options, seen, tell, cancel);
            try
            {
                await RecoverAsync((PostgresLedgerStore)taken.Store, seen);
                return (build(taken with { Replay = seen.Replay, Losses = seen.Losses }), taken.Store);
            }
            catch (StoreFaultException lost) when (PostgresStandby.IsTransient(lost))
            {
                taken.Store.Dispose();
                tell($"has lost the ledger: {lost.Message}");
                seen.DiscardReplay();
                await Task.Delay(PostgresLedgerStore.Lease, cancel);
            }
            catch
            {
                taken.Store.Dispose();
                throw;
            }
        }
    }

    private static async Task RecoverAsync(PostgresLedgerStore store, SeenHistory seen)
    {
        bool isRolledBack = seen.NeedsTakeover || store.Count < seen.Count;
        seen.TakeOver(store, store.Shared);
        if (isRolledBack)
        {
            // The last holder may still be answering reads.
            await Task.Delay(PostgresLedgerStore.Lease);
        }
    }

    private static async Task<TakenLedger> TakeAsync(
        BankOptions options, SeenHistory seen, Action<string> tell, CancellationToken cancel)
    {
        // Before it waits, and not when it is needed.
        OptionsValidator.Check(options);
        ThreadPool.SetMinThreads(LeastThreads, LeastThreads);
        LedgerFolder folder = new(options.Folder);
        folder.EnsureNoInterruptedRestore();
        FolderOwner.CreateFolder(folder.Path);
        PostgresAddress address = options.Store!;
        address.EnsureRoomToRead();

        // Not --advertise: the banks of one ledger may have one name for their clients.
        string self = $"{Environment.MachineName}:{options.Listen[(options.Listen.LastIndexOf(':') + 1)..]}";
        PostgresStandby standby = new(address, self, Follow, tell)
        {
            IsRolledBack = () => seen.NeedsTakeover,

            // Only at its start. Later, it may be the only one that remembers what a failover loses.
            RequiresSynchronousReplicas = !options.AllowsAsyncReplicas && seen.Count == 0,
        };
        PostgresLedgerStore store = await Task.Run(() => standby.TakeAsync(options.Restored, cancel), cancel);
        (store.Appended, store.PolicyWritten) = (seen.OnAppended, seen.OnPolicyWritten);
        if (store.Count > 0 || (seen.Count == 0 && (options.NewLedger || !File.Exists(folder.Key))))
        {
            return new TakenLedger(store, seen.Replay);
        }

        store.Close();
        throw new StoreFaultException(StorageAdvice.OnePerLine(
            $"{address} holds no blocks, but {folder.Key} belongs to a ledger.",
            "If the ledger is in another database, give that database as --store.",
            $"If the database is lost, run 'blockchain restore' with --store. {StorageAdvice.RecoveryLimit}",
            "Or, since this database now has empty tables, load a dump into a new database, give that as --store, "
                + $"and {StorageAdvice.StartRestored}. The same deposits may be lost.",
            StorageAdvice.NewLedger));

        // A bank that could not go on had better say so before it is needed.
        void Follow(ILedgerReader ledger)
        {
            // A restore that is stored goes on at any bank, so a later takeover must not begin another.
            options.Restored = options.Restored && StoredPolicy.Parse(ledger.ReadPolicy()).Hold is null;
            bool isFirst = seen.Replay.Ledger.Ledger.Count == 0;
            seen.Follow((ISharedLedger)ledger);
            if (isFirst && seen.Replay.Ledger.Ledger.Count > 0)
            {
                using KeyPair keys = BankKeys.LoadOrCreate(folder, isNew: false);
                BankKeys.EnsureFits(folder, keys, seen.Replay.Ledger.Ledger);
            }
        }
    }
}
