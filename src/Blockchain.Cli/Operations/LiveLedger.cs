using Blockchain.Bank;
using Blockchain.Bank.Store;
using Blockchain.Core.Ledger;
using Blockchain.Core.Protocol;
using Blockchain.Host.Http;

namespace Blockchain.Cli.Operations;

/// <summary>A snapshot of the ledger of the bank in this process. Blocks never change, so it is only a checkpoint.
/// </summary>
internal sealed record LiveLedger(ILedgerStore Store, Checkpoint End, BankPolicy Policy) : ILedgerReader
{
    // A commit waits for a read of the store.
    private const int BlocksAtOnce = 256;

    /// <summary>Called before each page is read. It may throw to end the copy.</summary>
    public Action? BeforePage { get; init; }

    /// <returns>Null while the ledger may lack blocks or is disputed.</returns>
    public static Task<LiveLedger?> TakeAsync(BankHost host, CancellationToken cancel) => host.Service.ReadAsync(
        bank => BankStates.Of(bank) == BankStates.Serving && !bank.IsOutdated && !bank.Policy.AwaitsAllAccounts
            ? new LiveLedger(
                host.Store, host.Service.Sign(bank.DurableCount - 1, bank.Ledger.HashAt(bank.DurableCount - 1)),
                bank.Policy)
            : null,
        cancel);

    /// <summary>Whether this ledger has every block of the one that ends there.</summary>
    public bool Continues(Checkpoint end) =>
        end.Index <= End.Index && Store.Read(end.Index, 1) is [var row] && row.Hash == end.Hash;

    /// <inheritdoc/>
    public IReadOnlyList<StoredRow> Read(long from, int count)
    {
        BeforePage?.Invoke();
        List<StoredRow> rows = [];
        long end = Math.Min(from + count, End.Index + 1);
        for (long next = from; next < end; next += BlocksAtOnce)
        {
            rows.AddRange(Store.Read(next, (int)Math.Min(BlocksAtOnce, end - next)));
        }

        return rows;
    }

    /// <summary>The stored accounts have moved on since the snapshot.</summary>
    public IReadOnlyList<StoredAccount> ReadAccounts() => throw new NotSupportedException();

    /// <inheritdoc/>
    public Checkpoint? ReadCheckpoint() => End;

    /// <inheritdoc/>
    public string? FindFault(long count) => count == End.Index + 1 ? null : $"block {count} is missing";

    /// <summary>The store stays open for the bank.</summary>
    public void Dispose()
    {
    }
}
